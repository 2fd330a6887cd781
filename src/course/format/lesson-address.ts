/**
 * Where a page finds its courses, and what its first script must know about them. Small, because it is loaded before
 * everything else.
 */
import { CLUSTER_KINDS, type ClusterKind } from "../../shared/domain/cluster-kinds";
import type { LessonCluster } from "./cluster-setup/cluster";

/** What a lesson needs from its machine, if that differs from the usual machine; {} for most. */
export interface MachineNeeds {
    /** MB. */
    memory?: number;
    /** Name of the state that was prepared for the lesson. */
    prepared?: string;
    /** The VM runs this cluster, and belongs to one lesson. Known only once that lesson is loaded. */
    cluster?: LessonCluster;
    /** Real images may have taken the names of the catalogue's, which lessons count on. */
    realImages?: true;
}

/**
 * What the page's first script knows about the page's own course, so that it can start the right machine before
 * anything is fetched.
 */
export interface CourseStart {
    /** Id of the lesson for an address that names none; undefined in an empty course. */
    first: string | undefined;
    /** Lessons that need a different machine. */
    machines: Readonly<Record<string, MachineNeeds>>;
}

/**
 * A lesson's id within the page, where several courses may have a lesson "images/flask": as it is for the page's own
 * course (undefined), "@my-course/images/flask" for another one. Addresses, progress and files go by it.
 */
export const inCourse = (course: string | undefined, id: string): string =>
    course === undefined ? id : `@${course}/${id}`;

/**
 * The id of the playground: the same machine, editor and terminals without a lesson's text, for exercises of the student's own.
 * It is kept like a lesson, and no lesson can have this id, because theirs name a part.
 */
export const PLAYGROUND = "playground";

/** It has the form of a lesson's id, which addresses, backups and class servers accept. */
export const playgroundId = (kind: ClusterKind): string => `${PLAYGROUND}/${kind}`;

export const isPlayground = (id: string): boolean =>
    id === PLAYGROUND || CLUSTER_KINDS.some(kind => kind !== "hosts" && id === playgroundId(kind));

/** The course of a lesson's id within the page; undefined for the page's own. */
export const courseOf = (lesson: string): string | undefined => /^@([^/]+)\//.exec(lesson)?.[1];

/** No course.yaml can have two hyphens in a row in its id. */
const EXAM_SUFFIX = "--exam";

/** A course's id within an exam. Work in a copy that was previewed, imported or once public has other ids, and does not count. */
export const examCourseId = (course: string): string => course + EXAM_SUFFIX;

export const isExamCourse = (course: string | undefined): boolean => course?.endsWith(EXAM_SUFFIX) ?? false;

export const isExamLesson = (lesson: string): boolean => isExamCourse(courseOf(lesson));

/** One browser can hold several imported courses with the same id. From the second on, each has a number: "lab--2". */
export const copyId = (course: string, number: number): string => (number === 1 ? course : `${course}--${number}`);

const COPY_NUMBER = /--(\d+)(?=\/|$)/;

/** The id of a course, or of a lesson within the page, as its author knows it. */
export const withoutCopyNumber = (id: string): string => id.replace(COPY_NUMBER, "");

/** Tells copies with the same title apart: "Docker basics (2)". */
export function withCopyNumber(title: string, course: string): string {
    const number = COPY_NUMBER.exec(course)?.[1];
    return number === undefined ? title : `${title} (${number})`;
}

export const hasOwnCourse = ({ first }: CourseStart): boolean => first !== undefined && courseOf(first) === undefined;

/** A course's frozen projects answer in its own lessons and in the playgrounds, never in another course. */
export const usesFrozenOf = (lesson: string, course: string): boolean =>
    isPlayground(lesson) || courseOf(lesson) === course;

/** Stands for the lesson in the search texts of the glossary, whose steps are the terms. */
export const GLOSSARY = "glossary";

export const isGlossary = (id: string): boolean => id === inCourse(courseOf(id), GLOSSARY);

/** Addresses below the page. */
export const INDEX_PATH = "lessons/index.json";
/** What the search looks through: `SearchText[]`. */
export const SEARCH_PATH = "lessons/search.json";
export const searchPath = (course: string | undefined): string => `${folderOf(course)}/search.json`;
/** The whole glossary: `Term[]`. A course without one has no such file. */
export const glossaryPath = (course: string | undefined): string => `${folderOf(course)}/glossary.json`;
export const indexPath = (course: string | undefined): string => `${folderOf(course)}/index.json`;
/** `id`: within the page. */
export const lessonPath = (id: string): string => `${pathOf(id)}.json`;
/** A picture or a handout of a lesson; `path` as `publishedName` gives it. */
export const picturePath = (id: string, path: string): string => `${pathOf(id)}/${path}`;

const folderOf = (course: string | undefined): string => (course === undefined ? "lessons" : `courses/${course}`);

function pathOf(id: string): string {
    const course = courseOf(id);
    return `${folderOf(course)}/${course === undefined ? id : id.slice(course.length + 2)}`;
}
