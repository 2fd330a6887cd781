/** Which lessons and playgrounds `--only` publishes. */
import { basename } from "node:path";
import { DrydockError } from "../shared/errors";
import { suggestion } from "../shared/text/closest";
import { checkKinds } from "../course/checks/registry";
import { checkpointStem } from "../course/format/cluster-setup/checkpoint-stem";
import { kindOf } from "../course/format/cluster-setup/registry";
import type { Lesson } from "../course/format/lesson";
import { inCourse } from "../course/format/lesson-address";
import { parseCourse } from "../course/format/parse/parse";
import { clusterPlaygrounds, playgroundOf } from "../course/format/playground/playground";
import { ownCourse, readCourses, type CourseFolder } from "./course-folder";

/** By ids, so that it also decides on a lesson that is written while its course is served. */
export type IsSelected = (course: string, part: string, lesson: string) => boolean;

export interface Selection {
    isSelected: IsSelected;
    /** The published lessons of Drydock's own course, and the playgrounds with a cluster. */
    own: Lesson[];
    /** The rest of those. */
    leftOut: Lesson[];
    /** The published lessons of the other courses, with their ids within the page. */
    others: Lesson[];
    warnings: string[];
}

type Course = Pick<CourseFolder, "about" | "files"> & Partial<Pick<CourseFolder, "folder">>;

const namesOf = (course: string, part: string, lesson: string): string[] => [
    course,
    `@${course}`,
    ...[part, lesson].flatMap(id => [id, inCourse(course, id)]),
];

/** Rejects as `readCourses` does, and as `select` throws. */
export const readSelection = async (folders: readonly string[], only: readonly string[]): Promise<Selection> =>
    select(await ownCourse(), folders.length > 0 ? await readCourses(folders) : [], only);

/**
 * `asked`: ids of courses, parts, lessons and playgrounds; none selects everything. The name of a course's folder
 * stands for its id. One of `others` that none of them refers to is published whole. Throws "course.bad-selection".
 */
export function select(own: Course, others: readonly Course[], asked: readonly string[]): Selection {
    const all = [own, ...others].flatMap(({ about: { id: course }, files }) =>
        parseCourse(files, checkKinds).course.parts.flatMap(({ id: part, lessons }) =>
            lessons.map(lesson => ({ course, part, lesson, names: namesOf(course, part, lesson.id) })),
        ),
    );
    const only = asked.map(name =>
        playgroundOf(name) || all.some(({ names }) => names.includes(name)) ? name : withCourseId(name, others),
    );
    const named = only.filter(name => !playgroundOf(name)).map(name => courseWith(name, all));
    const limited = only.length > 0 ? [own.about.id, ...named] : [];
    const isSelected: IsSelected = (course, part, lesson) =>
        !limited.includes(course) || namesOf(course, part, lesson).some(name => only.includes(name));
    const chosen = all.filter(({ course, part, lesson }) => isSelected(course, part, lesson.id));
    if (only.length > 0 && chosen.length === 0)
        throw badSelection("--only names no lesson.", "Add a course, a part or a lesson.");

    const kinds = chosen.flatMap(({ lesson: { cluster } }) => (cluster ? kindOf(cluster) : []));
    const playgrounds = clusterPlaygrounds.filter(
        ({ id, cluster }) => only.length === 0 || only.includes(id) || kinds.includes(kindOf(cluster!)),
    );
    const ownOf = (entries: typeof all): Lesson[] =>
        entries.filter(({ course }) => course === own.about.id).map(({ lesson }) => lesson);
    const published = [...ownOf(chosen), ...playgrounds];
    return {
        isSelected,
        own: published,
        leftOut: [...ownOf(all), ...clusterPlaygrounds].filter(lesson => !published.includes(lesson)),
        others: chosen
            .filter(({ course }) => course !== own.about.id)
            .map(({ course, lesson }) => ({ ...lesson, id: inCourse(course, lesson.id) })),
        warnings: chosen.flatMap(({ course, lesson }) =>
            all
                .filter(one => one.course === course && !chosen.includes(one))
                .filter(one => lesson.requires.lessons.includes(one.lesson.id))
                .map(one => `Note: ${lesson.id} builds on ${one.lesson.id}, which --only leaves out.`),
        ),
    };
}

/** A new course's id has a random ending, which nobody should have to type. */
function withCourseId(name: string, courses: readonly Course[]): string {
    const [, first, rest = ""] = /^@([^/]+)(\/.*)?$/.exec(name) ?? [name, name];
    const [course, ...more] = courses.filter(({ folder }) => folder !== undefined && basename(folder) === first);
    return course && more.length === 0 ? `@${course.about.id}${rest}` : name;
}

function courseWith(name: string, all: readonly { course: string; names: string[] }[]): string {
    const courses = [...new Set(all.filter(({ names }) => names.includes(name)).map(({ course }) => course))];
    if (courses.length === 1) return courses[0]!;
    if (courses.length > 1) {
        const choices = courses.map(course => (course === name ? `@${course}` : inCourse(course, name)));
        throw badSelection(`Several courses have "${name}".`, `Write ${choices.join(" or ")}.`);
    }
    const known = new Set([...all.flatMap(({ names }) => names), ...clusterPlaygrounds.map(({ id }) => id)]);
    const alike = [...known].filter(one => ["@", "/"].every(sign => one.includes(sign) === name.includes(sign)));
    throw badSelection(`There is no course, part or lesson "${name}".`, suggestion(name, alike));
}

const badSelection = (message: string, advice: string): DrydockError =>
    new DrydockError("course.bad-selection", message, advice);

/** The stems of the prebuilt checkpoints from which only left-out lessons start. */
export function unusedCheckpoints({ own, leftOut }: Pick<Selection, "own" | "leftOut">): string[] {
    const used = own.map(checkpointStem);
    return leftOut.flatMap(lesson => checkpointStem(lesson) ?? []).filter(stem => !used.includes(stem));
}
