/** What a student is asked when a course file has the id of a course that this browser knows. */
export interface SameIdQuestion {
    /** Of the course in the file. */
    title: string;
    /** The courses that it could update. One without a title was removed, and has left progress behind. */
    earlier: { id: string; title: string | undefined }[];
    /** A free id, under which it starts without progress. */
    separate: string;
}
