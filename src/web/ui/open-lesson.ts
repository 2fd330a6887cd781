import type { Engine } from "../../course/runner/runner";
import type { Transcript } from "../../course/runner/transcript";
import type { Scenes } from "../../course/runner/lesson-setups";
import type { LessonName } from "../../course/format/packaging/packed-course";
import type { Workspace } from "../../course/workspace/workspace";

/**
 * An open lesson, as the interface needs it. A lesson that the student has left stays as it is until they come back.
 */
export interface OpenLesson {
    /** Knows the lesson itself. */
    readonly engine: Engine;
    readonly workspace: Workspace;
    readonly scenes: Scenes;
    readonly transcript: Transcript;
    /** The part of the course that the lesson is in; undefined: the playground. */
    readonly part: LessonName | undefined;
    /** Its neighbours in the course. */
    readonly previous: LessonName | undefined;
    readonly next: LessonName | undefined;
}
