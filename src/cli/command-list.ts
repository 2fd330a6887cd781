import { isCheckout } from "../shared/node/project";
import type { Command } from "./command";
import type { Commands } from "./dispatch";

/** The tests and the benchmark live in tests/. Loading them by path keeps src free of imports from there. */
async function fromTests(path: string, name: string): Promise<Command> {
    const module = (await import(new URL(`../../tests/${path}`, import.meta.url).href)) as Record<string, Command>;
    return module[name]!;
}

export const commands: Commands = {
    start: async () => (await import("./commands/start")).start,
    status: async () => (await import("./commands/status")).status,
    test: () => fromTests("suites/command.ts", "test"),
    bundle: async () => (await import("./commands/bundle/bundle")).bundle,
    image: async () => (await import("./commands/image/image")).image,
    exec: async () => (await import("./commands/exec")).exec,
    new: async () => (await import("./commands/new")).create,
    lint: async () => (await import("./commands/lint")).lint,
    translate: async () => (await import("./commands/translate")).translate,
    import: async () => (await import("./commands/import")).importLessons,
    docs: async () => (await import("./commands/docs")).docs,
    course: async () => (await import("./commands/course")).course,
    link: async () => (await import("./commands/link")).link,
    sources: async () => (await import("./commands/sources")).sources,
    solve: async () => (await import("./commands/solve")).solve,
    preview: async () => (await import("./commands/preview")).preview,
    "try-check": async () => (await import("./commands/try-check")).tryCheck,
    check: async () => (await import("./commands/check")).check,
    grader: async () => (await import("./commands/grader")).grader,
    grades: async () => (await import("./commands/grades")).grades,
    bench: () => fromTests("bench/command.ts", "bench"),
    page: async () => (await import("./commands/page")).page,
    serve: async () => (await import("./commands/serve")).serve,
    site: async () => (await import("./commands/site/site")).site,
    class: async () => (await import("./commands/class/class")).classCommand,
};

// an installed package has no tests/, and comes with its page
if (!isCheckout) for (const name of ["test", "bench", "page"]) delete commands[name];
