/** What the pages outside a lesson show, and what can be done there. */
import type { ClusterKind } from "../../../shared/domain/cluster-kinds";
import type { Readable } from "../../../shared/state/store";
import type { Translatable } from "../../../shared/i18n/message";
import type { FirstAnswers } from "../../../course/practice/questions";
import type { EarlierResult } from "../../../course/runner/earlier-results";
import type { StepScore } from "../../../course/runner/scoring/score";
import type { Term } from "../../../course/format/glossary/terms";
import type { Lesson } from "../../../course/format/lesson";
import type { IndexedDrill } from "../../../course/format/packaging/packed-course";
import type { RecapCommand } from "../../../course/format/recap/schema";
import type { HandIns } from "../hand-in/hand-ins";

export interface StepOnShow extends StepScore {
    id: string;
    title: string;
    points: number;
    /** Milliseconds since 1970; undefined until passed. */
    passedAt: number | undefined;
}

export interface LessonOnShow {
    /** Within the page. */
    id: string;
    title: string;
    summary: string;
    minutes: number;
    challenge?: boolean | undefined;
    project?: true | undefined;
    cluster?: ClusterKind | undefined;
    /** MB of its VM. */
    memory?: number;
    objectives: string[];
    /** Ids of the lessons that come before it. */
    needs: string[];
    steps: StepOnShow[];
    finished: boolean;
    /** Results in its other versions. */
    earlier: readonly EarlierResult[];
    /** From which the review learns what the student got wrong. */
    progress?: FirstAnswers;
}

export interface PartOnShow {
    id: string;
    title: string;
    summary: string;
    cheatSheet?: RecapCommand[] | undefined;
    lessons: LessonOnShow[];
}

export interface CourseOnShow {
    /** undefined: the page's own course. */
    id: string | undefined;
    title: string;
    summary: string;
    language: string;
    /** No points are shown or counted. */
    practice: boolean;
    /** It has a glossary. */
    glossary?: boolean | undefined;
    parts: PartOnShow[];
    /** With their ids within the page. */
    drills?: readonly IndexedDrill[] | undefined;
    /** From a file that the student opened; it can be removed. */
    kept: boolean;
}

export interface Trouble {
    message: Translatable;
    advice: Translatable;
}

export interface CourseListState {
    loading: boolean;
    courses: readonly CourseOnShow[];
    /** Id of the lesson that was open last in this browser. */
    last: string | undefined;
    /** A course that has just been opened or removed. */
    told: Translatable;
    /** Courses that could not be loaded, or a file that could not be opened. */
    troubles: readonly Trouble[];
}

/** What the glossary page and the handouts show. Ids are those within the page; what fails rejects with a `DrydockError`. */
export interface CourseTexts {
    glossary(course: string | undefined): Promise<Term[]>;
    lesson(id: string): Promise<Lesson>;
    /** The address of a picture of a lesson that has been loaded. */
    picture(lesson: string, path: string): string;
}

export interface CourseList extends Readable<CourseListState> {
    readonly content?: CourseTexts | undefined;
    readonly handIns?: HandIns | undefined;
    /** Ids of the playgrounds with a cluster that the site has; all if undefined. */
    readonly playgrounds?: readonly string[] | undefined;
    /** Loads all courses and how far the student is; never rejects. Call it when the page is shown. */
    load(): Promise<void>;
    /** Opens a packed course and keeps it. Never rejects; `troubles` says what is wrong with the file. */
    open(file: Blob): Promise<void>;
    /** Removes a course that was opened from a file; never rejects. */
    remove(id: string): Promise<void>;
}
