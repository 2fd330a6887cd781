/** Tells an instructor how the course differs from what the class marks by, and what accepting that would do. */
import { english } from "../../../shared/i18n/translate";
import type { CourseChange } from "../../api/course-routes";
import { markLesson } from "../../grades/marking/mark";
import type { Classroom } from "../classroom";
import { overridesOf } from "../data/overrides";
import { assignments } from "../data/settings";
import { evidenceOf } from "../evidence";
import { examWith } from "../exams/exam-list";
import { linksOf } from "../lti/data/course";
import { revisionOf } from "../secrets";
import { carriedDecisions } from "./carried-decisions";
import {
    costOfHelp,
    lessonTarget,
    markingOf,
    maximumOf,
    outlineOf,
    partTarget,
    type CatalogLesson,
} from "./course-outline";
import { linkedTargets } from "./picked-targets";
import { studentsIn } from "./pins";

const maximumEffect = (from: number, to: number): string =>
    from === to ? `The maximum stays ${from}.` : `The maximum changes from ${from} to ${to}.`;

/** `targets`: those through which the change would reach the LMS. */
function lmsEffects({ db }: Classroom, targets: readonly string[]): string[] {
    const links = linksOf(db).filter(({ target }) => targets.includes(target));
    if (links.length > 0)
        return [`The LMS gets the new marks for ${links.map(({ title }) => `"${title}"`).join(", ")}.`];
    const picked = linkedTargets(db);
    return targets.some(target => picked.has(target)) ? ["This also applies to LMS links that nobody has opened."] : [];
}

function lessonDifferences(pinned: CatalogLesson, current: CatalogLesson): string[] {
    const stepIn = ({ steps }: CatalogLesson, id: string) => steps.find(step => step.id === id);
    return [
        pinned.version !== current.version &&
            `Students now get version ${current.version}. The class marks by version ${pinned.version}.`,
        ...pinned.steps.map(({ id, title, points }) => {
            const now = stepIn(current, id)?.points;
            if (now === undefined)
                return `The step "${title}" (${english("{count} {count, plural, one {point} other {points}}", { count: points })}) was removed.`;
            return (
                now !== points &&
                `The step "${title}" is now worth ${english("{count} {count, plural, one {point} other {points}}", { count: now })} instead of ${points}.`
            );
        }),
        ...current.steps.map(
            ({ id, title, points }) =>
                !stepIn(pinned, id) &&
                `The step "${title}" (${english("{count} {count, plural, one {point} other {points}}", { count: points })}) is new.`,
        ),
        costOfHelp(pinned.scoring) !== costOfHelp(current.scoring) && "The cost of help has changed.",
        pinned.challenge !== current.challenge && `It is ${current.challenge ? "now" : "no longer"} a challenge.`,
    ].filter(sentence => sentence !== false);
}

function pointEffects({ db }: Classroom, pinned: CatalogLesson, current: CatalogLesson | undefined): string[] {
    const pointsIn = (lesson: CatalogLesson, student: number): number => {
        const evidence = evidenceOf(db, student, lesson);
        const decisions = { ...evidence.decisions, ...carriedDecisions(db, student, pinned, lesson) };
        // as if unverified passes were accepted, since a held mark has no points to compare
        const accepted = Object.keys(evidence.received);
        return markLesson(lesson, { ...evidence, decisions, accepted }, { late: "count" }).points;
    };
    const students = studentsIn(db, pinned.id);
    const changes = students.map(student => (current ? pointsIn(current, student) : 0) - pointsIn(pinned, student));
    const removed = pinned.steps.filter(({ id }) => current?.steps.every(step => step.id !== id));
    const overridden = students
        .flatMap(student => overridesOf(db, student))
        .filter(({ lesson, step }) => lesson === pinned.id && removed.some(({ id }) => id === step)).length;
    const [lower, higher] = [changes.filter(by => by < 0).length, changes.filter(by => by > 0).length];
    return [
        lower > 0 &&
            `${english("{count} {count, plural, one {student} other {students}}", { count: lower })} will have fewer points.`,
        higher > 0 &&
            `${english("{count} {count, plural, one {student} other {students}}", { count: higher })} will have more points.`,
        lower + higher === 0 && "No student's points change.",
        overridden > 0 &&
            `${english("{count} {count, plural, one {override} other {overrides}}", { count: overridden })} of removed steps will no longer apply.`,
    ].filter(sentence => sentence !== false);
}

function lessonChange(room: Classroom, pinned: CatalogLesson): CourseChange {
    const { db, catalog } = room;
    const current = catalog.current(pinned.id);
    const exam = examWith(db, pinned.id);
    const part = partTarget(pinned);
    const targets = [
        ...(current ? [lessonTarget(pinned.id)] : []),
        ...(catalog.outline.parts[part]?.includes(pinned.id) ? [part] : []),
        ...(exam ? [`exam:${exam.id}`] : []),
    ];
    const isAssigned = assignments(db).some(({ lesson }) => lesson === pinned.id);
    const effects = current
        ? [
              maximumEffect(maximumOf([pinned]), maximumOf([current])),
              ...(pinned.version === current.version ? [] : [`Only work in version ${current.version} will count.`]),
          ]
        : [`It leaves the board${isAssigned ? ", the assignments" : ""} and the exports. The work in it stays stored.`];
    return {
        id: lessonTarget(pinned.id),
        title: pinned.title,
        differences: current
            ? lessonDifferences(pinned, current)
            : ["The course no longer has this lesson, so students cannot open it."],
        effects: [...effects, ...pointEffects(room, pinned, current), ...lmsEffects(room, targets)],
        revision: revisionOf(JSON.stringify([markingOf(pinned), current && markingOf(current)])),
    };
}

function partChange(room: Classroom, id: string, pinnedIds: readonly string[]): CourseChange {
    const { catalog } = room;
    const currentIds = outlineOf(catalog.currentLessons).parts[id] ?? [];
    const lessonsFor = (ids: readonly string[]): CatalogLesson[] => ids.map(one => catalog.lesson(one)!);
    const [pinned, current] = [lessonsFor(pinnedIds), lessonsFor(currentIds)];
    const only = (some: CatalogLesson[], others: CatalogLesson[], what: string): string[] =>
        some
            .filter(lesson => !others.includes(lesson))
            .map(
                lesson =>
                    `The lesson "${lesson.title}" (${english("{count} {count, plural, one {point} other {points}}", { count: maximumOf([lesson]) })}) ${what}.`,
            );
    return {
        id,
        title: `LMS links to the part ${(current[0] ?? pinned[0]!).part}`,
        differences: [...only(current, pinned, "is new"), ...only(pinned, current, "was removed")],
        effects: [maximumEffect(maximumOf(pinned), maximumOf(current)), ...lmsEffects(room, [id])],
        revision: revisionOf(JSON.stringify([pinnedIds, currentIds])),
    };
}

/** undefined unless `target` is among the catalog's `changedTargets`. */
export function describeChange(room: Classroom, target: string): CourseChange | undefined {
    const { catalog } = room;
    if (!catalog.changedTargets.includes(target)) return undefined;
    const lesson = catalog.lessons.find(({ id }) => lessonTarget(id) === target);
    return lesson ? lessonChange(room, lesson) : partChange(room, target, catalog.outline.parts[target]!);
}
