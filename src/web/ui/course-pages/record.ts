/** What the student has passed in a course, summed up. */
import type { EarlierResult } from "../../../course/runner/earlier-results";
import { totalHelp, type HelpUsed } from "../../../course/runner/scoring/help";
import { sumPoints } from "../../../course/runner/scoring/score";
import type { CourseOnShow, LessonOnShow } from "./course-list";
import { finishedIn, lessonsOf, passedIn } from "./way";

export interface LessonRecord {
    lesson: LessonOnShow;
    /** Steps. */
    passed: number;
    earned: number;
    possible: number;
    help: HelpUsed;
    /** When the last of its steps was passed; milliseconds since 1970. */
    at: number;
}

export interface CourseRecord {
    /** Lessons in which a step has been passed; parts without one are left out. */
    parts: { id: string; title: string; lessons: LessonRecord[] }[];
    /** Results in lessons that have changed since; the sums leave them out. */
    earlier: { lesson: LessonOnShow; result: EarlierResult }[];
    steps: number;
    allSteps: number;
    finished: number;
    allLessons: number;
    earned: number;
    /** 0 in a course for practice. */
    possible: number;
    /** In the lessons of `parts`. */
    help: HelpUsed;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

export function lessonRecord(lesson: LessonOnShow): LessonRecord {
    const passed = lesson.steps.filter(step => step.passedAt !== undefined);
    return {
        lesson,
        passed: passed.length,
        earned: sumPoints(passed.map(step => step.earned)),
        possible: sum(lesson.steps.map(step => step.points)),
        help: totalHelp(lesson.steps.map(step => step.help)),
        at: Math.max(...passed.map(step => step.passedAt!)),
    };
}

export function recordOf(course: CourseOnShow): CourseRecord {
    const all = lessonsOf(course);
    const parts = course.parts.map(({ id, title, lessons }) => ({
        id,
        title,
        lessons: lessons.filter(lesson => passedIn(lesson) > 0).map(lessonRecord),
    }));
    const begun = parts.flatMap(part => part.lessons);
    return {
        parts: parts.filter(part => part.lessons.length > 0),
        earlier: all.flatMap(lesson => lesson.earlier.map(result => ({ lesson, result }))),
        steps: sum(all.map(passedIn)),
        allSteps: sum(all.map(lesson => lesson.steps.length)),
        finished: finishedIn(all),
        allLessons: all.length,
        earned: course.practice ? 0 : sumPoints(begun.map(one => one.earned)),
        help: totalHelp(begun.map(one => one.help)),
        possible: course.practice ? 0 : sum(all.flatMap(lesson => lesson.steps.map(step => step.points))),
    };
}
