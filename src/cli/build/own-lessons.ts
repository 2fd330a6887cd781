import { ownCourse } from "../../authoring/course-folder";
import { lessonsOf } from "../../authoring/lesson-packs";
import type { Lesson } from "../../course/format/lesson";
import { clusterPlaygrounds } from "../../course/format/playground/playground";

/** All that gets packs and prebuilt checkpoints: the lessons of Drydock's own course, and the playgrounds with a cluster. */
export const ownLessons = async (): Promise<Lesson[]> => [...lessonsOf(await ownCourse()), ...clusterPlaygrounds];
