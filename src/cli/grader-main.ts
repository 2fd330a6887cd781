/** The command line of the folder that `grader` writes, bundled into its grader.mjs. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { untestable } from "../classroom/grades/marking/assessment";
import { folderEntries } from "../classroom/grades/projects/entries";
import { findProject } from "../classroom/grades/projects/project-files";
import { parseProject, PROJECT_FILE } from "../classroom/platforms/stored-project";
import { testProject } from "../classroom/verify/test-project";
import { filesOf } from "../course/format/file-tree";
import { readFrozen } from "../image/headless/frozen/folder";
import { withFrozenCourses } from "../image/headless/frozen/scope";
import { messageOf } from "../shared/errors";
import { callerPath } from "../shared/node/caller-path";
import { usage } from "../shared/node/usage";
import { onItem, reportRun, resultFlags, resultHelp } from "./check-results";
import type { Command } from "./command";
import { printCommandAs } from "./command-name";
import { dispatch } from "./dispatch";
import { timeLimitOf } from "./replay-flags";

const here = import.meta.dirname;
process.env.DRYDOCK_CACHE = here;

const grade: Command = {
    name: "grade",
    summary: "run the project's tests",
    help: `./grade FOLDER [--time-limit MINUTES] [--json] [--gradescope FILE] [--prairielearn FILE]

Runs the project's tests on the submission in the folder. Exits with status 0 if every test passes, and otherwise with 1.

${resultHelp}`,

    async run(args) {
        const { values, positionals } = parseArgs({ args, allowPositionals: true, options: resultFlags });
        if (positionals.length !== 1) throw usage("grade", "name the submission's folder");
        const milliseconds = timeLimitOf("grade", values["time-limit"]) * 60_000;
        const lesson = parseProject(await readFile(join(here, PROJECT_FILE), "utf8"));
        const wanted = {
            isProject: () => true,
            paths: [...filesOf(lesson.start).keys(), ...filesOf(lesson.solution).keys()],
        };
        const frozen = await readFrozen({ folder: here, shown: here });
        const test = async () => {
            const { files, notes } = await findProject(await folderEntries(callerPath(positionals[0]!)), wanted);
            const run = await withFrozenCourses([frozen], () => testProject(lesson, files, { milliseconds, onItem }));
            return { ...run, notes: [...notes, ...run.notes] };
        };
        // a platform must get a result in any case
        return reportRun(
            lesson,
            await test().catch((thrown: unknown) => untestable(lesson, messageOf(thrown))),
            values,
        );
    },
};

printCommandAs("sh");
process.exitCode = await dispatch({ grade: async () => grade }, ["grade", ...process.argv.slice(2)]);
