/** What a search in a terminal has found. */
export interface Found {
    /** Number of the selected match, from 1 at the top; 0 if there is none, or if there are too many to count. */
    at: number;
    /** Number of matches. */
    of: number;
}
