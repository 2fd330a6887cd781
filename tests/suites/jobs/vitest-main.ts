/**
 * The process in which Vitest runs. Its argument is a folder with `request.json`. It appends a line to `results.jsonl` for each
 * test file that finishes, so a run that is stopped keeps what it has proved.
 */
import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { startVitest, type Reporter } from "vitest/node";

export interface VitestRequest {
    projects: string[];
    /** Absolute paths, here and below. */
    files: string[];
    related: string[] | undefined;
}

export interface FileResult {
    path: string;
    seconds: number;
    /** Outside its tests: it did not load, or a hook threw. */
    errors: string[];
    tests: { name: string; state: string; errors: string[] }[];
}

/** The last line of a run that was not stopped. */
export interface RunResult {
    unhandled: string[];
}

const folder = process.argv[2]!;
const { projects, files, related } = JSON.parse(readFileSync(join(folder, "request.json"), "utf8")) as VitestRequest;

const write = (result: FileResult | RunResult): void =>
    appendFileSync(join(folder, "results.jsonl"), `${JSON.stringify(result)}\n`);

const textsOf = (errors: readonly { message: string; stack?: string }[] = []): string[] =>
    errors.map(({ message, stack }) => (stack?.includes(message) ? stack : message));

const reporter: Reporter = {
    onTestModuleEnd(module) {
        const { environmentSetupDuration, setupDuration, collectDuration, duration } = module.diagnostic();
        write({
            path: module.moduleId,
            seconds: (environmentSetupDuration + setupDuration + collectDuration + duration) / 1000,
            errors: [module, ...module.children.allSuites()].flatMap(suite => textsOf(suite.errors())),
            tests: [...module.children.allTests()].map(test => {
                const { state, errors } = test.result();
                return { name: test.fullName, state, errors: textsOf(errors) };
            }),
        });
    },
    onTestRunEnd: (_modules, errors) => write({ unhandled: textsOf(errors) }),
};

const vitest = await startVitest("test", files, {
    run: true,
    project: projects,
    ...(related && { related, passWithNoTests: true }),
    // a missing snapshot fails instead of being written into the tree
    update: "none",
    reporters: ["default", reporter],
});
await vitest.exit();
