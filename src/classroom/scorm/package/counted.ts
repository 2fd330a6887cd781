/** Which lessons of a site a SCORM package grades. */
import { suggestion } from "../../../shared/text/closest";
import { DrydockError } from "../../../shared/errors";
import { inCourse } from "../../../course/format/lesson-address";
import type { CourseIndex } from "../../../course/format/packaging/packed-course";
import { MOST_STEPS } from "../suspend-data";

export interface SiteCourse {
    /** undefined: Drydock's own. */
    id: string | undefined;
    index: CourseIndex;
}

export interface Counted {
    title: string;
    /** Ids within the page. */
    lessons: string[];
    /** The fragment at which the page opens. */
    start: string;
}

/**
 * `only`: ids of parts and lessons; all if there is none. The instructor's courses count if the site has any, otherwise
 * Drydock's own. Throws "scorm.unknown-lesson" or "scorm.too-many-steps".
 */
export function countedLessons(courses: readonly SiteCourse[], only: readonly string[]): Counted {
    const theirs = courses.filter(({ id }) => id !== undefined);
    const preferred = [...theirs, ...courses.filter(({ id }) => id === undefined)];
    const groups = preferred.flatMap(({ id: course, index }) =>
        index.parts.flatMap(part =>
            [part, ...part.lessons.map(lesson => ({ ...lesson, lessons: [lesson] }))].map(({ id, title, lessons }) => ({
                names: [id, inCourse(course, id)],
                title,
                lessons: lessons.map(lesson => ({ id: inCourse(course, lesson.id), steps: lesson.steps.length })),
            })),
        ),
    );
    const named = (name: string): (typeof groups)[number] => {
        const group = groups.find(({ names }) => names.includes(name));
        if (group) return group;
        const known = groups.map(({ names }) => names[0]!);
        throw new DrydockError(
            "scorm.unknown-lesson",
            `The site has no part or lesson "${name}".`,
            suggestion(name, known),
        );
    };
    const whole = ({ id: course, index }: SiteCourse) => ({
        title: index.course?.title ?? course ?? "Drydock",
        lessons: index.parts.flatMap(part =>
            part.lessons.map(({ id, steps }) => ({ id: inCourse(course, id), steps: steps.length })),
        ),
    });
    const chosen = only.length > 0 ? only.map(named) : (theirs.length > 0 ? theirs : courses).map(whole);
    const lessons = new Map(chosen.flatMap(group => group.lessons.map(({ id, steps }) => [id, steps] as const)));
    const steps = [...lessons.values()].reduce((sum, count) => sum + count, 0);
    if (steps > MOST_STEPS)
        throw new DrydockError(
            "scorm.too-many-steps",
            `These lessons have ${steps} steps, but SCORM 1.2 has room for the results of ${MOST_STEPS}.`,
            "Make one package for each part, with --scorm-only.",
        );
    const marked = courses
        .flatMap(({ id: course, index }) =>
            index.parts.flatMap(part => part.lessons.map(one => ({ ...one, id: inCourse(course, one.id) }))),
        )
        .find(({ id, project, steps }) => lessons.has(id) && (project ?? steps.some(({ manual }) => manual)));
    if (marked)
        throw new DrydockError(
            "scorm.needs-staff",
            `Staff mark ${marked.id}, and a SCORM package has no way to get their marks.`,
            "Name the other lessons with --scorm-only, or use a class server.",
        );
    const [first] = lessons.keys();
    if (first === undefined)
        throw new DrydockError(
            "scorm.unknown-lesson",
            "There is no lesson to grade.",
            "Run `drydock lint` on the course.",
        );
    return {
        title: chosen.map(({ title }) => title).join(", "),
        lessons: [...lessons.keys()],
        start: lessons.size === 1 ? `#/${first}` : `#/${/^@[^/]+\//.exec(first)?.[0] ?? ""}course`,
    };
}
