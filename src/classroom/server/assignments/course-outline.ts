/** The lessons and parts that a class marks by, and how they follow a course that changes. */
import { isExamLesson } from "../../../course/format/lesson-address";
import type { Scoring } from "../../../course/format/schema/course-schema";
import { sumPoints } from "../../../course/runner/scoring/score";
import type { BoardLesson } from "../../api/model";
import type { Revision } from "../../outline/outline";

export interface CatalogLesson extends BoardLesson {
    scoring?: Scoring;
    /** Within the page, for a lesson of a remix: its id names the part that it came from. */
    partId?: string;
    /** See `Outline`. */
    revisions?: Revision[];
}

export interface CourseOutline {
    lessons: CatalogLesson[];
    /** The ids of each part's lessons, by `partTarget`. */
    parts: Record<string, string[]>;
}

/** Ids as in a `Target`. */
export const lessonTarget = (lesson: string): string => `lesson:${lesson}`;
export const partTarget = ({ id, partId }: Pick<CatalogLesson, "id" | "partId">): string =>
    `part:${partId ?? id.slice(0, id.lastIndexOf("/"))}`;

export const maximumOf = (lessons: readonly CatalogLesson[]): number =>
    sumPoints(lessons.flatMap(({ steps }) => steps.map(({ points }) => points)));

export function outlineOf(lessons: readonly CatalogLesson[]): CourseOutline {
    const parts: CourseOutline["parts"] = {};
    for (const lesson of lessons) if (!isExamLesson(lesson.id)) (parts[partTarget(lesson)] ??= []).push(lesson.id);
    return { lessons: [...lessons], parts };
}

export const haveSameIds = (one: readonly string[], other: readonly string[]): boolean =>
    one.length === other.length && one.every(id => other.includes(id));

export const costOfHelp = (scoring: Scoring | undefined): string =>
    [scoring?.hint ?? 0, scoring?.solution ?? 0, scoring?.wrongGuess ?? 0].join();

/** Equal for two lessons that give the same marks. Titles and the order of the steps do not matter. */
export const markingOf = ({ version, challenge, project, steps, scoring }: CatalogLesson): string =>
    JSON.stringify([
        version,
        project ? "project" : challenge,
        steps.map(({ id, points, manual }) => `${id}=${points}${manual ? " by hand" : ""}`).sort(),
        costOfHelp(scoring),
    ]);

const revisionOf = ({ version, steps }: CatalogLesson): Revision => ({ version, steps: steps.map(({ id }) => id) });

/** The marking of `pinned` with the titles of `current`, whose work counts from now on too. */
function keepMarking(pinned: CatalogLesson, current: CatalogLesson): CatalogLesson {
    const { revisions = [], partId: _moved, ...kept } = pinned;
    if (markingOf(pinned) === markingOf(current)) return { ...current, ...(revisions.length > 0 && { revisions }) };
    const revision = revisionOf(current);
    const isKnown = [revisionOf(pinned), ...revisions].some(
        ({ version, steps }) => version === revision.version && haveSameIds(steps, revision.steps),
    );
    return {
        ...kept,
        ...(revisions.length > 0 && { revisions }),
        ...(current.partId !== undefined && { partId: current.partId }),
        title: current.title,
        course: current.course,
        part: current.part,
        steps: pinned.steps.map(step => ({
            ...step,
            title: current.steps.find(({ id }) => id === step.id)?.title ?? step.title,
        })),
        ...(!isKnown && { revisions: [...revisions, revision] }),
    };
}

/**
 * The outline for the `current` lessons. Targets that are in use keep what they had in `before`, and so do the lessons
 * of such a part, unless the instructor has accepted their change.
 */
export function nextOutline(
    before: CourseOutline,
    current: readonly CatalogLesson[],
    inUse: ReadonlySet<string>,
    isAccepted: (target: string) => boolean,
): CourseOutline {
    const { lessons, parts } = outlineOf(current);
    for (const [part, ids] of Object.entries(before.parts))
        if (inUse.has(part) && !isAccepted(part) && !haveSameIds(ids, parts[part] ?? [])) parts[part] = ids;
    const inUsedParts = new Set(Object.entries(parts).flatMap(([part, ids]) => (inUse.has(part) ? ids : [])));

    let previous = -1;
    for (const lesson of before.lessons) {
        const target = lessonTarget(lesson.id);
        const isPinned = (inUse.has(target) || inUsedParts.has(lesson.id)) && !isAccepted(target);
        const at = lessons.findIndex(({ id }) => id === lesson.id);
        if (at >= 0) previous = at;
        // a removed lesson keeps its place, so that the columns of an export stay in order
        if (isPinned && at < 0) lessons.splice(++previous, 0, lesson);
        else if (isPinned) lessons[at] = keepMarking(lesson, lessons[at]!);
    }

    const known = new Set(lessons.map(({ id }) => id));
    const remaining = Object.entries(parts).map(([part, ids]) => [part, ids.filter(id => known.has(id))] as const);
    return { lessons, parts: Object.fromEntries(remaining.filter(([, ids]) => ids.length > 0)) };
}

/** The targets that the class marks otherwise than a new class would: parts first. */
export function changedTargets(outline: CourseOutline, current: readonly CatalogLesson[]): string[] {
    const { parts } = outlineOf(current);
    const markings = new Map(current.map(lesson => [lesson.id, markingOf(lesson)]));
    return [
        ...Object.entries(outline.parts).flatMap(([part, ids]) => (haveSameIds(ids, parts[part] ?? []) ? [] : part)),
        ...outline.lessons.flatMap(one => (markings.get(one.id) === markingOf(one) ? [] : lessonTarget(one.id))),
    ];
}
