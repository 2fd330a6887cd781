/** The folders of `new project --tests`. */
import { dirname, relative, sep } from "node:path";
import { packsOfLesson } from "../authoring/lesson-packs";
import type { SuiteSources } from "../authoring/new/suite-project";
import { folderEntries } from "../classroom/grades/projects/entries";
import { testProject } from "../classroom/verify/test-project";
import type { SuiteReport } from "../course/checks/check";
import { readSelection, select } from "../course/workspace/transfer/incoming";
import { asDrydockError, DrydockError } from "../shared/errors";
import { callerPath } from "../shared/node/caller-path";
import { buildPack } from "./build/on-demand";
import { timeLimitOf } from "./replay-flags";
import { ensurePacks } from "./set-up";

const CACHES = /(^|\/)\.(pytest|mypy|ruff)_cache\//;

/** `without`: folders that may be inside it. */
async function readFolder(folder: string, without: readonly string[] = []): Promise<Map<string, Uint8Array>> {
    const entries = await folderEntries(folder).catch((thrown: unknown) => {
        throw asDrydockError(thrown, "new.no-folder", `There is no folder ${folder}.`, "Check its name.");
    });
    const prefixes = without.map(other => `${relative(folder, other).replaceAll(sep, "/")}/`);
    const own = entries.filter(({ path }) => !CACHES.test(path) && !prefixes.some(prefix => path.startsWith(prefix)));
    return readSelection(await select(own, folder));
}

export async function suiteSources(named: {
    tests: string;
    solution?: string;
    course?: string;
}): Promise<SuiteSources> {
    const folder = callerPath(named.tests);
    const tests = await readFolder(folder);
    const solutionFolder = named.solution === undefined ? dirname(folder) : callerPath(named.solution);
    const solution = await readFolder(solutionFolder, [folder, callerPath(named.course ?? named.tests)]);
    if (solution.size === 0)
        throw new DrydockError(
            "new.no-solution",
            `${solutionFolder} has no solution.`,
            "Name its folder with --solution.",
        );
    return {
        tests,
        solution,
        async run(project) {
            await ensurePacks(packsOfLesson(project));
            console.error(`Running the tests on the solution in ${solutionFolder} ...`);
            let report: SuiteReport | undefined;
            const milliseconds = timeLimitOf("new", undefined) * 60_000;
            const { items } = await testProject(project, solution, {
                buildPack,
                milliseconds,
                onSuiteReport: found => (report = found),
            });
            if (report && !report.obstacle) return report;
            const why = Object.values(items)[0]!.why!;
            throw new DrydockError(
                "new.suite-failed",
                `The tests did not run to their end. ${why}`,
                "Nothing was written.",
            );
        },
    };
}
