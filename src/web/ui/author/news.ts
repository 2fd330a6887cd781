import type { Problem } from "../../../course/format/lesson";

/** What the page tells the lesson's author. */
export interface AuthorNews {
    /** Mistakes in what was saved last. */
    problems: readonly Problem[];
    /** Start files or a scene have changed; the machine has the old ones. */
    reload: boolean;
    /** The command `preview` is running. */
    connected: boolean;
}
