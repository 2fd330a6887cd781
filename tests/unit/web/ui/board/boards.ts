import type { Board } from "../../../../../src/classroom/api/feed";
import type { BoardLesson, BoardStudent, Result, StepResult } from "../../../../../src/classroom/api/model";

export const NOW = Date.UTC(2027, 0, 11, 9);

export const lesson: BoardLesson = {
    id: "basics/ports",
    title: "Ports",
    course: "Docker",
    part: "Basics",
    version: 1,
    challenge: false,
    steps: [
        { id: "port", title: "Find the port", points: 2 },
        { id: "stop", title: "Stop the server", points: 1 },
    ],
};

/** `step`: where they have been for `minutes`; offline without it. */
export const student = (id: number, name: string, step?: string, minutes = 0): BoardStudent => ({
    id,
    name,
    entry: null,
    joinedAt: NOW,
    hand: null,
    presence: {
        online: step !== undefined,
        place: step ? { lesson: lesson.id, step, since: NOW - minutes * 60_000 } : null,
    },
});

export const step = (more: Partial<StepResult> = {}): StepResult => ({
    earned: 0,
    help: { hints: 0, solutionsShown: 0, solutionsApplied: 0, wrongGuesses: 0 },
    failedChecks: 0,
    ...more,
});

export const passed = (more: Partial<StepResult> = {}): StepResult =>
    step({ earned: 1, pass: { at: NOW, receivedAt: NOW, lateness: "on-time" }, ...more });

export const failed = (times: number, code: string, message = code, describes = "the container runs"): StepResult =>
    step({ failedChecks: times, lastFailure: { code, describes, message, at: NOW } });

export const result = (id: number, steps: Result["steps"], predictions: Result["predictions"] = {}): Result => ({
    student: id,
    lesson: lesson.id,
    earned: Object.values(steps).reduce((sum, one) => sum + one.earned, 0),
    possible: 3,
    lateness: "on-time",
    steps,
    predictions,
});

export const boardOf = (students: BoardStudent[], results: Result[] = []): Board => ({
    settings: {
        about: { protocol: 1, id: "class", title: "Docker", joining: "name" },
        joinCode: "7K2QM-9XWTB",
        addresses: [],
        assignments: [],
        roster: [],
        problem: null,
    },
    lessons: [lesson, { ...lesson, id: "basics/unused", title: "Unused" }],
    students,
    results,
    reports: [],
});
