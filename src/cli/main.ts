/** The command line. */
import { isCheckout } from "../host/project";
import type { Command } from "./command";
import { printCommandAs, typedCommand } from "./command-name";
import { dispatch, type Commands } from "./dispatch";

/** The tests and the benchmark live in tests/. Loading them by path keeps src free of imports from there. */
async function fromTests(path: string, name: string): Promise<Command> {
    const module = (await import(new URL(`../../tests/${path}`, import.meta.url).href)) as Record<string, Command>;
    return module[name]!;
}

const commands: Commands = {
    start: async () => (await import("./start")).start,
    status: async () => (await import("./status")).status,
    test: () => fromTests("suites/command.ts", "test"),
    bundle: async () => (await import("./bundle")).bundle,
    image: async () => (await import("./image")).image,
    exec: async () => (await import("./exec")).exec,
    new: async () => (await import("./new")).create,
    lint: async () => (await import("./lint")).lint,
    import: async () => (await import("./import")).importLessons,
    docs: async () => (await import("./docs")).docs,
    course: async () => (await import("./course")).course,
    sources: async () => (await import("./sources")).sources,
    solve: async () => (await import("./solve")).solve,
    preview: async () => (await import("./preview")).preview,
    "try-check": async () => (await import("./try-check")).tryCheck,
    grades: async () => (await import("./grades")).grades,
    bench: () => fromTests("bench/command.ts", "bench"),
    page: async () => (await import("./page")).page,
    serve: async () => (await import("./serve")).serve,
    site: async () => (await import("./site")).site,
    class: async () => (await import("./class")).classCommand,
};

// an installed package has no tests/, and comes with its page
if (!isCheckout) for (const name of ["test", "bench", "page"]) delete commands[name];

printCommandAs(typedCommand());
// bootstrap.mjs handles --version, before it installs anything
process.exitCode = await dispatch(commands, process.argv.slice(2), [
    "`npm run drydock -- --version` prints the version.",
]);
