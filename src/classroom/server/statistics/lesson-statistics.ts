import { setImmediate as nextTurn } from "node:timers/promises";
import { removerOf } from "../../api/name-remover";
import type { LessonStatistics, StepStatistics, Times } from "../../api/statistics";
import type { CatalogLesson } from "../catalog";
import type { Classroom } from "../classroom";
import { allStudents, type Student } from "../data/students";
import { lessonWords } from "./lesson-words";
import { commonFailures, commonWrongAnswers, failedTests } from "./mistakes";
import { hasFinished, workOf, type StudentWork } from "./student-work";
import { variantStatistics } from "./variants";

const sum = (values: readonly number[]): number => values.reduce((all, value) => all + value, 0);

/** Quartiles are interpolated as in a spreadsheet's QUARTILE.INC. */
function timesOf(milliseconds: readonly number[]): Times {
    const sorted = milliseconds.filter(time => time > 0).sort((one, other) => one - other);
    if (sorted.length === 0) return null;
    const seconds = (share: number): number => {
        const place = share * (sorted.length - 1);
        const [below, above] = [sorted[Math.floor(place)]!, sorted[Math.ceil(place)]!];
        return Math.round((below + (above - below) * (place % 1)) / 1_000);
    };
    return {
        students: sorted.length,
        lowerQuartile: seconds(0.25),
        median: seconds(0.5),
        upperQuartile: seconds(0.75),
    };
}

export async function lessonStatistics(
    room: Classroom,
    lesson: CatalogLesson,
    students: readonly Student[],
): Promise<LessonStatistics> {
    await room.stepTimes.flush();
    const written = await room.catalog.example(lesson.id);
    const names = [...allStudents(room.db), ...(room.roster?.choices ?? [])].map(({ name }) => name);
    const withoutNames = removerOf(names, lessonWords(written));
    const begun: StudentWork[] = [];
    for (const student of students) {
        const work = workOf(room.db, student, lesson);
        if (work) begun.push(work);
        await nextTurn(); // live terminals pass through this process
    }

    const steps = lesson.steps.map(({ id, title }, index): StepStatistics => {
        const work = begun.map(({ steps }) => steps[index]!);
        const passed = work.filter(({ isPassed }) => isPassed);
        const questions = written?.steps.find(step => step.id === id)?.questions ?? [];
        return {
            id,
            title: work.find(({ test }) => test?.title)?.test?.title ?? title,
            reached: work.filter(({ isReached }) => isReached).length,
            passed: passed.length,
            time: timesOf(passed.map(({ milliseconds }) => milliseconds)),
            usedHints: work.filter(({ help }) => help.hints > 0).length,
            hints: sum(work.map(({ help }) => help.hints)),
            sawSolution: work.filter(({ help }) => help.solutionsShown > 0).length,
            failures: lesson.project
                ? failedTests(work.map(({ test }) => test))
                : commonFailures(
                      questions,
                      work.map(({ failures }) => failures),
                      withoutNames,
                  ),
            wrongAnswers: commonWrongAnswers(
                questions,
                work.map(({ wrong }) => wrong),
                withoutNames,
            ),
        };
    });
    const finished = begun.filter(hasFinished);
    return {
        students: students.length,
        began: begun.length,
        finished: finished.length,
        estimate: written?.minutes ?? null,
        time: timesOf(finished.map(({ steps }) => sum(steps.map(({ milliseconds }) => milliseconds)))),
        steps,
        variants: variantStatistics(
            written?.variants ?? {},
            lesson.steps.map(({ title }) => title),
            begun,
        ),
    };
}
