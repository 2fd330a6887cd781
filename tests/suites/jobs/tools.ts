/** The jobs that are neither test files nor lessons. Their `seconds` are guesses, used until a duration is recorded. */
import { join } from "node:path";
import { cacheFolder } from "../../../src/shared/node/cache";
import { runConformance } from "../conformance";
import type { Job } from "../job";
import { npmProgram, runCheck, script } from "../program";
import { listFiles } from "../selection/files";
import { readText, type Project } from "../selection/project";
import type { SuiteName } from "../suites";
import { checkOnce, fileKeys } from "./check-cache";
import { goPrograms, runGoTests } from "./go";
import { runLinter } from "./image-linters/linters";
import { SETUP } from "./set-up";

export interface Tool {
    job: Job & { suite: SuiteName };
    /** False if there are changes to compare with, and none of them can affect the job. */
    affected: boolean;
}

export const TSC = "tsc";

const CODE = /\.([cm]?[jt]s|tsx|svelte)$/;

/** A job that gives `command` those of `paths` that have not passed it yet. `typed`: see `fileKeys`. */
const styleJob = (
    name: string,
    seconds: number,
    command: string[],
    paths: readonly string[],
    { typed }: { typed: boolean },
): Tool["job"] => ({
    suite: "style",
    name,
    seconds,
    run: context =>
        checkOnce(
            join(cacheFolder(), "style", name),
            paths,
            () => fileKeys(listFiles(), readText, typed),
            due => runCheck(name, [...command, ...due], context),
        ),
});

/** With `changes`, the formatter and the linters read only the files that those can affect. */
export function toolJobs({ files: all, shellScripts, imageSources, changes }: Project): Tool[] {
    const some = changes?.everything === false ? changes : undefined;
    const changed = (pattern: RegExp): boolean => some?.paths.some(path => pattern.test(path)) ?? true;
    const reaches = (path: string): boolean => some?.reach(path) ?? true;
    const check = (suite: SuiteName, name: string, seconds: number, command: string[]): Tool["job"] => ({
        suite,
        name,
        seconds,
        run: context => runCheck(name, command, context),
    });

    const code = changed(/\.(ts|svelte|m?js)$|^(src|tests)\/.*\.json$/);
    const formatted = some?.existing ?? all;
    const linted = some?.sources ?? all.filter(path => CODE.test(path));
    const scripts = shellScripts.filter(path => some?.paths.includes(path) ?? true);
    const svelteCheck = ["--tsconfig", "src/web/app/tsconfig.json", "--fail-on-warnings", "--output", "human"];
    const prettier = [npmProgram("prettier"), "--check", "--ignore-unknown", "--log-level=warn"];
    const eslint = [npmProgram("eslint"), "--max-warnings=0", "--no-warn-ignored"];
    return [
        { job: check("types", TSC, 60, [npmProgram("tsc"), "-b"]), affected: code },
        { job: check("types", "svelte-check", 60, [npmProgram("svelte-check"), ...svelteCheck]), affected: code },
        {
            job: styleJob("prettier", 30, prettier, formatted, { typed: false }),
            affected: !some || formatted.length > 0,
        },
        // ESLint reads the declarations that tsc writes
        {
            job: { ...styleJob("eslint", 150, eslint, linted, { typed: true }), after: [TSC] },
            affected: !some || linted.length > 0,
        },
        {
            job: { ...check("style", "shellcheck", 5, ["shellcheck", ...scripts]), needs: { shellcheck: true } },
            affected: scripts.length > 0,
        },
        ...[...imageSources].map(([linter, files]): Tool => ({
            job: {
                suite: "style",
                name: linter.name,
                seconds: 5,
                needs: { debian: [linter.debian] },
                run: context => runLinter(linter, files, context),
            },
            affected: files.length > 0 && [...files, "tests/suites/jobs/image-linters"].some(reaches),
        })),
        ...Object.entries(goPrograms).map(([program, folder]): Tool => ({
            job: {
                suite: "agent",
                name: `go test ${program}`,
                seconds: 45,
                needs: { go: true },
                run: context => runGoTests(program, context),
            },
            affected: reaches(folder),
        })),
        {
            job: { suite: "conformance", name: "conformance", seconds: 45, needs: { go: true }, run: runConformance },
            affected: reaches("tests/suites/conformance.ts"),
        },
        {
            // it reads the image if there is one, so it must not run while that is replaced
            job: { ...check("lint", "lint", 10, script("src/cli/main.ts", "lint")), after: [SETUP] },
            affected: reaches("src/cli/commands/lint.ts"),
        },
    ];
}
