/** What a link in an LMS can lead to. A link never names a class, so it also works in a copy of its course. */
import { isExamLesson } from "../../../course/format/lesson-address";
import { hasPublicSolution } from "../../../course/project/public-solution";
import { sumPoints } from "../../../course/runner/scoring/score";
import { lessonTarget, partTarget } from "../assignments/course-outline";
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
    /** The course no longer has any of its lessons. Its links keep their marks, but it cannot be opened or picked. */
    isRemoved?: boolean;
    /** It is, or has, one of Drydock's own projects. */
    isSolutionPublic?: boolean;
}

/** The exams, then each part followed by its lessons, as the class marks them. */
export function targetsOf({ db, catalog }: Classroom): Target[] {
    const targets = examsOf(db).map(({ id, title, lessons, released }): Target => ({
        id: `exam:${id}`,
        kind: "exam",
        title,
        group: "Exams",
        lessons,
        isWithheld: !released,
    }));
    const { lessons, parts } = catalog.outline;
    const isRemoved = (ids: readonly string[]): boolean => !ids.some(id => catalog.current(id));
    const ownProjects = new Set(lessons.filter(hasPublicSolution).map(({ id }) => id));
    const listed = new Set<string>();
    for (const lesson of lessons.filter(one => !isExamLesson(one.id))) {
        const { id, title, course, part } = lesson;
        const add = (target: Pick<Target, "id" | "kind" | "title" | "lessons">): void =>
            void targets.push({
                ...target,
                group: `${course}: ${part}`,
                isRemoved: isRemoved(target.lessons),
                isSolutionPublic: target.lessons.some(one => ownProjects.has(one)),
            });
        const ofPart = parts[partTarget(lesson)];
        if (ofPart && !listed.has(partTarget(lesson)))
            add({ id: partTarget(lesson), kind: "part", title: part, lessons: ofPart });
        listed.add(partTarget(lesson));
        add({ id: lessonTarget(id), kind: "lesson", title, lessons: [id] });
    }
    return targets;
}

/** Those that a link can open. */
export const openTargets = (room: Classroom): Target[] => targetsOf(room).filter(target => !target.isRemoved);

export const pointsOf = ({ catalog }: Classroom, lessons: readonly string[]): number =>
    sumPoints(lessons.flatMap(id => catalog.lesson(id)?.steps ?? []).map(step => step.points));

/** A link's custom parameters. Its URL says nothing, since some platforms sign any URL that a student asks for. */
export const parametersOf = ({ id, kind, title }: Target): Record<string, string> => ({
    drydock: id,
    ...(kind === "exam" && { drydock_exam: title }),
});

/** A copied course has exams of its own, which are found by their title. */
export function findTarget(room: Classroom, parameters: Record<string, unknown>): Target | undefined {
    const targets = openTargets(room);
    const namesakes = targets.filter(({ kind, title }) => kind === "exam" && title === parameters.drydock_exam);
    return targets.find(({ id }) => id === parameters.drydock) ?? (namesakes.length === 1 ? namesakes[0] : undefined);
}
