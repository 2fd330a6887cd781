/** What each job depends on, what has changed of that, and its recorded pass. */
import { dirname } from "node:path";
import { packsOfLesson } from "../../../src/authoring/lesson-packs";
import { differences, narrowed, usedIn, VM, type Inputs, type Used } from "../../../src/authoring/passes/inputs";
import { declaredBy } from "../../../src/authoring/passes/lesson-inputs";
import { makePass, originOfRun, standingOf, type Standing } from "../../../src/authoring/passes/pass";
import type { PassRecords } from "../../../src/authoring/passes/records";
import { followedPart, solvedPart } from "../../../src/authoring/passes/solved-part";
import { usedBy } from "../../../src/authoring/passes/used";
import { packNamed } from "../../../src/image/builder/packs/list";
import type { Lesson } from "../../../src/course/format/lesson";
import { playgroundOf } from "../../../src/course/format/playground/playground";
import { hasPassed, type Job, type Subject } from "../job";
import type { Finished } from "../run-jobs";
import type { Project } from "../selection/project";
import { inBrowser, type TestFile } from "../selection/test-files";
import { declaredByTest, hashOfContent, possibleIn, TestInputs } from "./test-inputs";
import { readTestPasses, recordTestPass, TEST_PASSES } from "./test-passes";

/** By the path of a test file or the id of a lesson. */
export type AllInputs = Record<string, Inputs>;

const keyOf = (subject: Subject): string => (subject.kind === "test" ? subject.file.path : subject.lesson.id);

const typedIn = (lesson: Lesson): string => solvedPart(lesson) + followedPart(lesson);

export class Evidence {
    readonly #inputs = new Map<string, Inputs>();
    readonly #tests: TestInputs;
    #tree: Inputs | undefined;

    /** `earlier`: the inputs at the revision that --changed compares with. */
    constructor(
        private readonly project: Pick<Project, "files" | "tests" | "lessons">,
        private readonly lessons: PassRecords,
        private readonly earlier?: AllInputs,
        private readonly file = TEST_PASSES,
    ) {
        this.#tests = new TestInputs(project.files, lessons.code);
    }

    allInputs(): AllInputs {
        const { tests, lessons } = this.project;
        const subjects: Subject[] = [
            ...tests.filter(({ project }) => project !== "unit").map(file => ({ kind: "test", file }) as const),
            ...lessons.map(lesson => ({ kind: "lesson", lesson, ranIn: "vm" }) as const),
        ];
        return Object.fromEntries(subjects.map(subject => [keyOf(subject), this.#inputsOf(subject)]));
    }

    standingOf({ name, subject }: Job): Standing {
        if (subject?.kind !== "lesson")
            return standingOf(name, readTestPasses(this.file)[name], this.#inputsOf(subject));
        const { chosen } = subject.lesson;
        return chosen ? this.lessons.standingOf(chosen, subject.ranIn) : { kind: "none", why: "it has mistakes" };
    }

    /** The names of its inputs that differ from the earlier revision's. */
    changesOf(job: Job): string[] {
        const { subject } = job;
        if (!subject || !this.earlier) return [];
        const used = this.#likelyUse(job, subject);
        return differences(narrowed(this.earlier[keyOf(subject)] ?? {}, used), narrowed(this.#inputsOf(subject), used));
    }

    /** Call it before the job runs, so that an edit during the run does not get into its record. */
    async recorder({ name, subject, partial }: Job): Promise<(finished: Finished) => Promise<void>> {
        if (subject?.kind === "lesson") {
            const { chosen } = subject.lesson;
            const record = chosen && (await this.lessons.recorder(chosen));
            return async ({ ranIn, seconds, touched, ...outcome }) => {
                if (!hasPassed(outcome) || !ranIn) record?.(undefined);
                else if (!partial) record?.({ ranIn, seconds, used: await usedBy(touched) });
            };
        }
        const [inputs, origin] = [this.#inputsOf(subject), await originOfRun(dirname(this.file))];
        return async finished => {
            if (!hasPassed(finished)) return recordTestPass(this.file, name, undefined);
            if (partial || finished.passed === 0) return;
            const used = subject ? await this.#tracedUse(subject.file, finished) : [];
            recordTestPass(this.file, name, makePass(name, origin, finished.seconds, narrowed(inputs, used)));
        };
    }

    /** Tools and unit tests read too much of the project to tell parts apart. */
    #inputsOf(subject: Subject | undefined): Inputs {
        if (!subject) return (this.#tree ??= { "the project's files": hashOfContent(this.project.files) });
        const inputs = this.#inputs.get(keyOf(subject)) ?? this.#read(subject);
        this.#inputs.set(keyOf(subject), inputs);
        return inputs;
    }

    #read(subject: Subject): Inputs {
        if (subject.kind === "test") return { ...this.lessons.image, ...this.#tests.of(subject.file) };
        const { chosen } = subject.lesson;
        return chosen ? this.lessons.inputsOf(chosen) : { "the lesson": "unreadable" };
    }

    #prebuiltOf({ prebuilt = [] }: TestFile): Lesson[] {
        const named = (id: string) => this.project.lessons.find(one => one.id === id)?.chosen?.lesson;
        return prebuilt.flatMap(id => playgroundOf(id) ?? named(id) ?? []);
    }

    /** All that it could use, also through the lessons that it opens. A cluster starts on a base without the core. */
    #possibleUse(file: TestFile): Used {
        const prebuilt = this.#prebuiltOf(file);
        const declared = [VM, ...declaredByTest(file, prebuilt)];
        if (prebuilt.some(({ cluster }) => cluster)) return [...declared, ...possibleIn(file.uses, "")];
        const text = this.#tests.textOf(file);
        const opened = this.project.lessons.flatMap(({ id, chosen }) =>
            chosen && text.includes(id) ? chosen.lesson : [],
        );
        return [...declared, ...possibleIn(file.uses, [text, ...opened.map(typedIn)].join("\n"))];
    }

    /** Only headless guests leave a trace. */
    async #tracedUse(file: TestFile, { touched }: Finished): Promise<Used> {
        const isTraced = !inBrowser(file.project) && touched.some(({ kind }) => kind === "guest");
        const known = isTraced ? declaredByTest(file, this.#prebuiltOf(file)) : this.#possibleUse(file);
        return [...known, ...(await usedBy(touched))];
    }

    /** What its last recorded run used, stale or not. Without one, all that it could use. */
    #likelyUse(job: Job, subject: Subject): Used {
        if (subject.kind === "test") {
            const standing = this.standingOf(job);
            return standing.kind === "none" ? this.#possibleUse(subject.file) : usedIn(standing.pass.inputs);
        }
        const { chosen } = subject.lesson;
        if (!chosen) return [];
        const { lesson } = chosen;
        const standing = this.lessons.standingOf(chosen, "native");
        const indexes = packsOfLesson(lesson).filter(name => packNamed(name).index);
        const content =
            standing.kind === "none"
                ? possibleIn(indexes, lesson.cluster ? "" : typedIn(lesson))
                : usedIn(standing.pass.inputs).filter(name => name !== VM);
        return [...content, ...declaredBy(lesson), ...(subject.ranIn === "vm" ? [VM] : [])];
    }
}
