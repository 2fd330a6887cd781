export interface LessonAddress {
    /** Its id within the page. */
    lesson: string;
    step: string | undefined;
}
/** `course` undefined: the page's own. */
export type PageAddress =
    | {
          page: "start";
      }
    | {
          page: "course";
          course: string | undefined;
      }
    /** What the student has passed in a course. */
    | {
          page: "record";
          course: string | undefined;
      };
/** The page that lists the courses. */
export declare const START_ADDRESS = "#/";
/**
 * "#/images/flask", or "#/images/flask/build" for one of its steps; "#/@my-course/images/flask" in another course;
 * "#/playground", "#/playground/swarm".
 */
export declare const addressOf: (lesson: string, step?: string) => string;
/** "#/course" and "#/record"; "#/@my-course/course" for another course. */
export declare const addressOfPage: (page: "course" | "record", course: string | undefined) => string;
/** undefined if the hash names no lesson. */
export declare function parseAddress(hash: string): LessonAddress | undefined;
/** undefined if the hash names none of these pages. */
export declare function parsePageAddress(hash: string): PageAddress | undefined;
