/** Tests the projects of a class, several at a time, and flags those that resemble each other. */
import { createHash } from "node:crypto";
import { mkdir, readFile, rename } from "node:fs/promises";
import { join } from "node:path";
import pLimit from "p-limit";
import * as v from "valibot";
import { filesOf } from "../../course/format/file-tree";
import { needsReview, rubricRunSchema, type RubricRun } from "../../course/project/results";
import { isSubmitted } from "../../course/project/submitted-files";
import { messageOf } from "../../shared/errors";
import { writeOutput } from "../../shared/node/caller-path";
import { english } from "../../shared/i18n/translate";
import type { GradedStudent } from "../grades/grades";
import { submittedEvidence, untestable } from "../grades/marking/assessment";
import { areSimilar, fingerprintOf, type Fingerprint } from "../grades/marking/similarity";
import { pointsOf, type Mark } from "../grades/marks";
import { digestOfFiles } from "../grades/projects/read-projects";
import { indexBy } from "../grades/roster/index-by";
import { fullName } from "../grades/students";
import { flagSentence, OTHERS_LIMIT } from "../hand-in/copy-flags";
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
    const fingerprints = new Map<ClassProject, Fingerprint>();
    for (const [id, own] of indexBy(projects, ({ lesson }) => [lesson.id])) {
        const starter = filesOf(own[0]!.lesson.withSeed("").start);
        for (const project of own) fingerprints.set(project, fingerprintOf(await project.files(), starter));
        for (const project of own) {
            const groups = project.members.flatMap(({ student }) => student.groups);
            const others = own
                .filter(other => other !== project && areSimilar(fingerprints.get(project)!, fingerprints.get(other)!))
                .flatMap(({ members }) =>
                    members.filter(({ student }) => !student.groups.some(group => groups.includes(group))),
                )
                .slice(0, OTHERS_LIMIT)
                .map(({ student }) => fullName(student));
            for (const { student, mark } of others.length > 0 ? project.members : []) {
                mark.evidence.flags = [
                    ...mark.evidence.flags,
                    { kind: "similar", steps: mark.lesson.steps.map(step => step.id), others },
                ];
                student.flags.push(flagSentence("similar", others, id));
            }
        }
    }
}

function takeRun({ members }: ClassProject, run: RubricRun): void {
    for (const { mark, student } of members) {
        mark.run = run;
        Object.assign(mark.evidence, submittedEvidence(mark.lesson, run, mark.submission.at));
        student.notes.push(...run.notes.filter(note => !student.notes.includes(note)));
    }
}

const savedSchema = v.pipe(v.string(), v.parseJson(), rubricRunSchema);

/** Sets the results of the students' marks. One that needs review runs again next time, unless staff have marked it. */
export async function testProjects(projects: readonly ClassProject[], options: ProjectOptions): Promise<void> {
    const { folder, only, say } = options;
    const due: { project: ClassProject; path: string }[] = [];
    for (const project of projects) {
        const { lesson, members } = project;
        const { mark } = members[0]!;
        const unreadable = mark.submission.project?.unreadable;
        if (unreadable !== undefined) {
            takeRun(project, untestable(lesson, unreadable));
            continue;
        }
        const key = createHash("sha256")
            .update(lesson.digest())
            .update(digestOfFiles(await project.files()))
            .digest("hex");
        const path = join(folder, `${key}.json`);
        const saved = v.safeParse(savedSchema, await readFile(path, "utf8").catch(() => undefined));
        if (saved.success) takeRun(project, saved.output);
        const isOpen = !saved.success || (needsReview(saved.output) && pointsOf(mark).label === "held: needs review");
        if (only ? members.some(({ student }) => only.includes(student)) : isOpen) due.push({ project, path });
    }
    if (due.length === 0) return;
    await mkdir(folder, { recursive: true });
    await options.prepare([...new Set(due.map(({ project }) => project.lesson))]);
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
                await rename(await writeOutput(`${path}.${index}.new`, JSON.stringify(run)), path);
                takeRun(project, run);
                const { points, possible, label } = pointsOf(members[0]!.mark);
                const seconds = Math.round((performance.now() - began) / 1000);
                say(
                    `[${++done}/${due.length}] ${members.map(({ student }) => student.name).join(", ")}: ${points} of ${possible}, ${label} (${seconds} s)`,
                );
            }),
        ),
    );
}
