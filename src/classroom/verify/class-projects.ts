/** Tests the projects of a class, several at a time, and flags those that resemble each other. */
import { createHash } from "node:crypto";
import { mkdir, readFile, rename } from "node:fs/promises";
import { join } from "node:path";
import pLimit from "p-limit";
import * as v from "valibot";
import { hasPublicSolution, PUBLIC_SOLUTION } from "../../course/project/public-solution";
import { needsReview, type RubricRun } from "../../course/project/results";
import { isSubmitted } from "../../course/project/submitted-files";
import { messageOf } from "../../shared/errors";
import { writeOutput } from "../../shared/node/caller-path";
import { english } from "../../shared/i18n/translate";
import type { GradedStudent } from "../grades/grades";
import { submittedEvidence, untestable } from "../grades/marking/assessment";
import { isOutdated, mustRun, runRecordSchema, type Conditions, type RunRecord } from "../grades/marking/runs";
import { likenessOf, resembling, similarityFlags } from "../grades/marking/similarity";
import { pointsOf, type Mark } from "../grades/marks";
import { digestOfFiles } from "../grades/projects/read-projects";
import { indexBy } from "../grades/roster/index-by";
import { fullName } from "../grades/students";
import { flagSentence } from "../hand-in/copy-flags";
import type { SourceCatalog, SourceLesson } from "./catalog";

/** One submission. A team's has a mark for each member. */
export interface ClassProject {
    lesson: SourceLesson;
    members: { student: GradedStudent; mark: Mark }[];
    files(): Promise<Map<string, Uint8Array>>;
}

export interface ProjectOptions {
    /** For the results of each run, so that an interrupted one resumes. */
    folder: string;
    /** Test only these, whatever was found before; the others keep their earlier results. */
    only: readonly GradedStudent[] | undefined;
    jobs: number;
    /** Called once before the first machine starts. */
    prepare(lessons: readonly SourceLesson[]): Promise<void>;
    conditionsOf(lesson: SourceLesson): Promise<Conditions>;
    test(lesson: SourceLesson, files: Map<string, Uint8Array>): Promise<RubricRun>;
    say: (line: string) => void;
}

/** Those of a board's export have the server's results. */
export function projectsOf(students: readonly GradedStudent[], catalog: SourceCatalog): ClassProject[] {
    const all = students.flatMap(student =>
        [...student.marks.values()]
            .filter(mark => mark.lesson.project && !mark.arrivals)
            .map(mark => ({ student, mark })),
    );
    return [
        ...indexBy(all, ({ mark }) => [
            JSON.stringify([mark.submission.path, mark.submission.at, mark.handedAs]),
        ]).values(),
    ].map(members => {
        const { submission, handedAs } = members[0]!.mark;
        const files = async (): Promise<Map<string, Uint8Array>> =>
            new Map(
                [...(await submission.open()).lessons.find(({ id }) => id === handedAs)!.files].filter(([path]) =>
                    isSubmitted(path),
                ),
            );
        return { lesson: catalog.find(handedAs)!, members, files };
    });
}

export async function flagSimilar(projects: readonly ClassProject[]): Promise<void> {
    for (const [id, own] of indexBy(projects, ({ lesson }) => [lesson.id])) {
        const lesson = own[0]!.lesson.withSeed("");
        const compared = [];
        for (const project of own) {
            const { members } = project;
            const teams = [project, ...members.flatMap(({ student }) => student.groups)];
            compared.push({ members, teams, ...likenessOf(await project.files(), lesson) });
        }
        for (const one of compared) {
            const others = resembling(one, compared).flatMap(({ members }) => members);
            const names = others.map(({ student }) => fullName(student));
            for (const { student, mark } of one.members) {
                const flags = similarityFlags(mark.lesson, names, one.hasReference);
                mark.evidence.flags = [...mark.evidence.flags, ...flags];
                student.flags.push(...flags.map(flag => flagSentence(flag.kind, flag.others, id)));
            }
        }
    }
}

function takeResults({ members }: ClassProject, run: RubricRun): void {
    for (const { mark } of members) {
        mark.run = run;
        Object.assign(mark.evidence, submittedEvidence(mark.lesson, run, mark.submission.at));
    }
}

function addNotes({ members }: ClassProject, notes: readonly string[]): void {
    for (const { student } of members) student.notes.push(...notes.filter(note => !student.notes.includes(note)));
}

const savedSchema = v.pipe(v.string(), v.parseJson(), runRecordSchema);

/** `key`: of the project. Release 1.2 used the digest of its files. */
const pathOf = (folder: string, key: string, files: string): string =>
    join(folder, `${createHash("sha256").update(key).update(files).digest("hex")}.json`);

async function readRecord(path: string): Promise<RunRecord | undefined> {
    const saved = v.safeParse(savedSchema, await readFile(path, "utf8").catch(() => undefined));
    return saved.success ? saved.output : undefined;
}

const OUTDATED = "These results are from before a change of the tests, or of where images and packages come from.";

/** Sets the results of the students' marks. One that needs review runs again next time, unless staff have marked it. */
export async function testProjects(projects: readonly ClassProject[], options: ProjectOptions): Promise<void> {
    const { folder, only, say } = options;
    const lessons = [...new Set(projects.map(({ lesson }) => lesson))];
    for (const { id } of lessons.filter(hasPublicSolution)) say(`${id}: ${PUBLIC_SOLUTION}`);
    const conditions = new Map<SourceLesson, Conditions>();
    const readConditions = async (): Promise<void> => {
        for (const lesson of lessons) conditions.set(lesson, await options.conditionsOf(lesson));
    };
    await readConditions();
    const due: { project: ClassProject; path: string }[] = [];
    for (const project of projects) {
        const { lesson, members } = project;
        const { mark } = members[0]!;
        const unreadable = mark.submission.project?.unreadable;
        if (unreadable !== undefined) {
            takeResults(project, untestable(lesson, unreadable));
            continue;
        }
        const files = digestOfFiles(await project.files());
        const path = pathOf(folder, lesson.id, files);
        const saved = (await readRecord(path)) ?? (await readRecord(pathOf(folder, lesson.digest(), files)));
        const now = conditions.get(lesson);
        const isChosen = only?.some(student => members.some(member => member.student === student));
        if (saved) takeResults(project, { items: saved.items, notes: saved.notes });
        const isHeld = saved !== undefined && needsReview(saved) && pointsOf(mark).label === "held: needs review";
        if (isChosen !== false && mustRun(saved, now, { isRequested: isChosen ?? isHeld, isSettled: false }))
            due.push({ project, path });
        else if (saved) addNotes(project, isOutdated(saved, now) ? [...saved.notes, OUTDATED] : saved.notes);
    }
    if (due.length === 0) return;
    await mkdir(folder, { recursive: true });
    await options.prepare([...new Set(due.map(({ project }) => project.lesson))]);
    await readConditions(); // that may have built packs
    say(
        `Testing ${english("{count} {count, plural, one {submission} other {submissions}}", { count: due.length })}, ${options.jobs} at a time.`,
    );
    const inTurn = pLimit(options.jobs);
    let done = 0;
    await Promise.all(
        due.map(({ project, path }, index) =>
            inTurn(async () => {
                const began = performance.now();
                const { lesson, members } = project;
                const run = await options
                    .test(lesson, await project.files())
                    .catch((thrown: unknown) => untestable(lesson, messageOf(thrown)));
                const record: RunRecord = { ...run, conditions: conditions.get(lesson) };
                await rename(await writeOutput(`${path}.${index}.new`, JSON.stringify(record)), path);
                takeResults(project, run);
                addNotes(project, run.notes);
                const { points, possible, label } = pointsOf(members[0]!.mark);
                const seconds = Math.round((performance.now() - began) / 1000);
                say(
                    `[${++done}/${due.length}] ${members.map(({ student }) => student.name).join(", ")}: ${points} of ${possible}, ${label} (${seconds} s)`,
                );
            }),
        ),
    );
}
