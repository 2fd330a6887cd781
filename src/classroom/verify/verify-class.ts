/** Verifies the challenges of a class, several at a time. */
import pLimit from "p-limit";
import type { GradedStudent } from "../grades/grades";
import { pointsOf, type Mark } from "../grades/marks";
import { readFrozen } from "../../image/headless/frozen/folder";
import { withFrozenCourses } from "../../image/headless/frozen/scope";
import type { SourceCatalog, SourceLesson } from "./catalog";
import type { VerdictFile } from "./verdict-file";
import { verify, type VerifyOptions } from "./verify";

export interface ClassOptions extends VerifyOptions {
    catalog: SourceCatalog;
    earlier: VerdictFile;
    /** Replay only these, whatever was found before; the others keep their earlier verdicts. */
    only: readonly GradedStudent[] | undefined;
    jobs: number;
    /** Called once before the first VM starts, with the lessons that will run. */
    prepare(lessons: readonly SourceLesson[]): Promise<void>;
    say: (line: string) => void;
}

/** Sets the verdicts of the students' marks. */
export async function verifyClass(students: readonly GradedStudent[], options: ClassOptions): Promise<void> {
    const { catalog, earlier, only, say } = options;
    const due: { student: GradedStudent; mark: Mark; lesson: SourceLesson; key: string }[] = [];
    for (const student of students)
        for (const mark of student.marks.values()) {
            if (!mark.lesson.challenge) continue;
            const lesson = catalog.find(mark.handedAs)!;
            const key = `${mark.submission.digest} ${mark.handedAs} ${lesson.digest()}`;
            const known = Object.keys(mark.progress.passed).length === 0 ? {} : earlier.get(key);
            if (known) mark.verdicts = known;
            const isOpen = !known || Object.values(known).some(({ status }) => status === "not-verified");
            if (only ? only.includes(student) : isOpen) due.push({ student, mark, lesson, key });
        }
    if (due.length === 0) return;
    await options.prepare([...new Set(due.map(({ lesson }) => lesson))]);
    say(`Replaying ${due.length} ${due.length === 1 ? "challenge" : "challenges"}. Each takes a few minutes.`);
    const inTurn = pLimit(options.jobs);
    let done = 0;
    await Promise.all(
        due.map(({ student, mark, lesson, key }) =>
            inTurn(async () => {
                const began = performance.now();
                const { lessons, seed } = await mark.submission.open();
                const handed = lessons.find(({ id }) => id === mark.handedAs)!;
                mark.verdicts = await withFrozenCourses([await readFrozen(lesson.course)], () =>
                    verify({ handed, seed, progress: mark.progress, withSeed: lesson.withSeed }, options),
                );
                earlier.set(key, mark.verdicts);
                const { points, possible, label } = pointsOf(mark);
                const seconds = Math.round((performance.now() - began) / 1000);
                say(
                    `[${++done}/${due.length}] ${student.name}, ${lesson.id}: ${points} of ${possible}, ${label} (${seconds} s)`,
                );
            }),
        ),
    );
}
