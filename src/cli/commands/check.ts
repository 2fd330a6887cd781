/** `check FOLDER`: a project's tests on a student's own files. */
import { parseArgs } from "node:util";
import { packsOfLesson } from "../../authoring/lesson-packs";
import { folderEntries } from "../../classroom/grades/projects/entries";
import { testProject } from "../../classroom/verify/test-project";
import { readSelection, select } from "../../course/workspace/transfer/incoming";
import { readFrozen } from "../../image/headless/frozen/folder";
import { withFrozenCourses } from "../../image/headless/frozen/scope";
import { asDrydockError } from "../../shared/errors";
import { callerPath } from "../../shared/node/caller-path";
import { usage } from "../../shared/node/usage";
import { english } from "../../shared/i18n/translate";
import { buildPack } from "../build/on-demand";
import { onItem, reportRun, resultFlags, resultHelp } from "../check-results";
import type { Command } from "../command";
import { findProject } from "../find-project";
import { openRelays } from "../internet";
import { mirrorFlags, mirrorHelp, mirrorSettings, openMirror } from "../mirror";
import { timeLimitOf } from "../replay-flags";
import { ensurePacks } from "../set-up";

export const check: Command = {
    name: "check",
    summary: "run a project's tests on the files in a folder",
    help: `npm run drydock -- check FOLDER --project ADDRESS [--mirror] [--internet] [--time-limit MINUTES] [--json]
npm run drydock -- check FOLDER --project ID --course FOLDER|FILE [--mirror] [--internet] [--time-limit MINUTES] [--json]

Copies the folder's files into a fresh VM, and runs the project's tests there, as "Run all tests" does in the page. Nothing is
submitted, and the folder is not changed. Exits with status 0 if every test passes, and otherwise with 1.

  --project ADDRESS     the address of the project's page, in quotes
  --project ID          or its id, such as projects/shelf, with --course
  --course FOLDER|FILE  the course's folder or .drydock file. An author's own folder has the hidden items too
${resultHelp}

${mirrorHelp}`,

    async run(argv) {
        const text = { type: "string" } as const;
        const { values, positionals } = parseArgs({
            args: argv,
            allowPositionals: true,
            options: { project: text, course: text, ...resultFlags, ...mirrorFlags },
        });
        const [folder] = positionals;
        if (folder === undefined || positionals.length > 1 || values.project === undefined)
            throw usage("check", "name one folder, and the project with --project");
        const milliseconds = timeLimitOf("check", values["time-limit"]) * 60_000;
        const mirrored = mirrorSettings("check", values);
        const { lesson, course } = await findProject(values.project, values.course);
        const entries = await folderEntries(callerPath(folder)).catch((thrown: unknown) => {
            throw asDrydockError(
                thrown,
                "check.no-folder",
                `There is no folder ${folder}.`,
                "Name the one with your project's files.",
            );
        });
        const selection = await select(entries, folder);
        if (selection.links.length > 0)
            console.error(
                `Left out: ${english("{count} {count, plural, one {link} other {links}}", { count: selection.links.length })}, such as ${selection.links[0]!}.`,
            );
        const files = await readSelection(selection);

        await ensurePacks(packsOfLesson(lesson));
        const mirror = await openMirror(mirrored);
        const relays = await openRelays(mirrored);
        const run = await withFrozenCourses(course ? [await readFrozen(course)] : [], () =>
            testProject(lesson, files, { mirror, relays, buildPack, milliseconds, onItem }),
        ).finally(() => mirror?.close());
        return reportRun(lesson, run, values);
    },
};
