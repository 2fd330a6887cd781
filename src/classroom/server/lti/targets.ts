/** What a link in an LMS can lead to. A link never names a class, so it also works in a copy of its course. */
import { isExamLesson } from "../../../course/format/lesson-address";
import { sumPoints } from "../../../course/runner/scoring/score";
import type { Classroom } from "../classroom";
import { examsOf } from "../exams/exam-list";

export interface Target {
    /** "lesson:images/flask", "part:images" or "exam:ID". */
    id: string;
    kind: "lesson" | "part" | "exam";
    title: string;
    /** Its heading in the picker. */
    group: string;
    lessons: string[];
    /** Students must not see its marks yet. */
    isWithheld?: boolean;
}

/** The exams, then each part followed by its lessons. */
export function targetsOf({ db, catalog }: Classroom): Target[] {
    const targets = examsOf(db).map(({ id, title, lessons, released }): Target => ({
        id: `exam:${id}`,
        kind: "exam",
        title,
        group: "Exams",
        lessons,
        isWithheld: !released,
    }));
    let part: Target | undefined;
    for (const lesson of catalog.lessons.filter(({ id }) => !isExamLesson(id))) {
        const group = `${lesson.course}: ${lesson.part}`;
        const id = `part:${lesson.id.slice(0, lesson.id.lastIndexOf("/"))}`;
        if (part?.id !== id) targets.push((part = { id, kind: "part", title: lesson.part, group, lessons: [] }));
        part.lessons.push(lesson.id);
        targets.push({ id: `lesson:${lesson.id}`, kind: "lesson", title: lesson.title, group, lessons: [lesson.id] });
    }
    return targets;
}

export const pointsOf = ({ catalog }: Classroom, lessons: readonly string[]): number =>
    sumPoints(lessons.flatMap(id => catalog.lesson(id)?.steps ?? []).map(step => step.points));

/** A link's custom parameters. Its URL says nothing, since some platforms sign any URL that a student asks for. */
export const parametersOf = ({ id, kind, title }: Target): Record<string, string> => ({
    drydock: id,
    ...(kind === "exam" && { drydock_exam: title }),
});

/** A copied course has exams of its own, which are found by their title. */
export function findTarget(room: Classroom, parameters: Record<string, unknown>): Target | undefined {
    const targets = targetsOf(room);
    const namesakes = targets.filter(({ kind, title }) => kind === "exam" && title === parameters.drydock_exam);
    return targets.find(({ id }) => id === parameters.drydock) ?? (namesakes.length === 1 ? namesakes[0] : undefined);
}
