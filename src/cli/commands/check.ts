/** `check FOLDER`: a project's tests on a student's own files. */
import { readFile } from "node:fs/promises";
import { parseArgs } from "node:util";
import { packsOfLesson } from "../../authoring/lesson-packs";
import { folderEntries } from "../../classroom/grades/projects/entries";
import { lessonInPackage, readCatalog } from "../../classroom/verify/catalog";
import { testProject } from "../../classroom/verify/test-project";
import { checkKinds } from "../../course/checks/registry";
import type { Lesson, Step } from "../../course/format/lesson";
import { lessonPath } from "../../course/format/lesson-address";
import { readPacked } from "../../course/format/packaging/packed-course";
import { unpackLesson } from "../../course/format/packaging/unpack-lesson";
import { STATUS_WORDS, type RubricRun } from "../../course/project/results";
import { testedItems } from "../../course/project/run-rubric";
import { sumPoints } from "../../course/runner/scoring/score";
import { readSelection, select } from "../../course/workspace/transfer/incoming";
import { readFrozen, type CoursePlace } from "../../image/headless/frozen/folder";
import { withFrozenCourses } from "../../image/headless/frozen/scope";
import { asDrydockError, DrydockError } from "../../shared/errors";
import { callerPath } from "../../shared/node/caller-path";
import { usage } from "../../shared/node/usage";
import { english } from "../../shared/i18n/translate";
import { buildPack } from "../build/on-demand";
import type { Command } from "../command";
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
  --time-limit MINUTES  for all tests together (default 30)
  --json                print {points, possible, items, notes}; with --internet also internet: {hosts}

${mirrorHelp}`,

    async run(argv) {
        const text = { type: "string" } as const;
        const { values, positionals } = parseArgs({
            args: argv,
            allowPositionals: true,
            options: { project: text, course: text, "time-limit": text, json: { type: "boolean" }, ...mirrorFlags },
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
        const onItem = (item: Step): void => console.error(`Testing: ${(item.revealed ?? item).title}`);
        const run = await withFrozenCourses(course ? [await readFrozen(course)] : [], () =>
            testProject(lesson, files, { mirror, relays, buildPack, milliseconds, onItem }),
        ).finally(() => mirror?.close());
        return report(lesson, run, values.json === true);
    },
};

async function findProject(
    named: string,
    course: string | undefined,
): Promise<{ lesson: Lesson; course?: CoursePlace }> {
    const noProject = (cause?: unknown): DrydockError =>
        new DrydockError(
            "check.no-project",
            `There is no project at ${named}.`,
            "Copy the command from the project's page, or give its id and --course.",
            { cause },
        );
    const find = async (): Promise<{ lesson: Lesson | undefined; course?: CoursePlace }> => {
        if (course?.endsWith(".drydock")) {
            const content = new Uint8Array(await readFile(callerPath(course)));
            return { lesson: (await lessonInPackage(content, named))?.withSeed("") };
        }
        if (course !== undefined) {
            const found = (await readCatalog([course])).find(named);
            return found ? { lesson: found.withSeed(""), course: found.course } : { lesson: undefined };
        }
        const id = /#\/((@[a-z0-9-]+\/)?[a-z0-9-]+\/[a-z0-9-]+)/.exec(named.replace("%40", "@"))?.[1];
        if (id === undefined) throw noProject();
        const response = await fetch(new URL(lessonPath(id), named), { signal: AbortSignal.timeout(60_000) });
        return { lesson: unpackLesson(readPacked(await response.json()), checkKinds, "") };
    };
    const { lesson, ...rest } = await find().catch((thrown: unknown) =>
        Promise.reject(thrown instanceof DrydockError ? thrown : noProject(thrown)),
    );
    if (!lesson?.project) throw noProject();
    return { lesson, ...rest };
}

/** Returns the exit status. */
function report(lesson: Lesson, run: RubricRun, isJson: boolean): number {
    const tested = testedItems(lesson);
    const passed = tested.filter(({ id }) => run.items[id]!.status === "passed");
    const [points, possible, all] = [passed, tested, lesson.steps].map(items =>
        sumPoints(items.map(item => item.points)),
    );
    const lines = tested.flatMap(({ id, title }) => {
        const { status, why, log, title: own = title } = run.items[id]!;
        return [
            `${own}: ${STATUS_WORDS[status]}${why ? `. ${why}` : ""}`,
            ...(log ? [log.trimEnd().replace(/^/gm, "    ")] : []),
        ];
    });
    const rest = all === possible ? "" : ` The other ${sumPoints([all!, -possible!])} are decided when it is marked.`;
    console.log(
        isJson
            ? JSON.stringify({ points, possible, ...run })
            : [...lines, ...run.notes, "", `${points} of ${possible} tested points.${rest}`].join("\n"),
    );
    return passed.length === tested.length ? 0 : 1;
}
