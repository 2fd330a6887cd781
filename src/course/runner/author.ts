/** What the page of a preview and the author's command line say to each other, through the server. */
import type { ExpectationResult } from "../checks/check";
import type { Expectation, Problem } from "../format/lesson";
import type { Seen } from "./seen";

/** Of one lesson as it is on disk now. */
export interface AuthorState {
    /** Mistakes in the lesson's files and in those of its course, as the linter tells them. */
    problems: Problem[];
    /** The lesson can be shown in spite of them. */
    readable: boolean;
}

/** Checks to try in the page's machine: those of a step, or others. */
export interface TryRequest {
    id: string;
    /** The page's lesson if left out. */
    lesson?: string;
    /** The step that the student is at if left out. */
    step?: string;
    /** Which of the step's checks, from 1; all if left out. */
    check?: number;
    expect?: Expectation[];
}

/** A check with everything that it saw. */
export interface Tried {
    result: ExpectationResult;
    seen: Seen[];
}

export type TryAnswer = { tried: Tried[] } | { /** Why nothing was tried, and what to do. */ problem: string };
