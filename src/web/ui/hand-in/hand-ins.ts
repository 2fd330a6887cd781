import type { HandedLesson } from "../../../classroom/hand-in/hand-in";

export interface CollectedWork {
    lessons: HandedLesson[];
    /** Passed steps of challenges that this browser has no recording of, as "lesson: step". */
    unrecorded: string[];
}

/** What "Hand in" needs from the page. */
export interface HandIns {
    readonly seed: string;
    /** Saves what is in the editor, and gathers the work in these lessons. Rejects with a DrydockError. */
    collect(lessons: readonly string[]): Promise<CollectedWork>;
}
