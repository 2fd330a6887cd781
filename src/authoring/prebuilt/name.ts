import { createHash } from "node:crypto";
import { setupOf } from "../../course/format/cluster-setup/cluster";
import { kindOf } from "../../course/format/cluster-setup/registry";
import { sharesCheckpoint } from "../../course/format/cluster-setup/on-cluster";
import type { Lesson } from "../../course/format/lesson";
import { playground } from "../../course/format/playground/playground";
import { solvedPart } from "../passes/solved-part";

/** Raise it when the same scene gives another state, or one in another form: page and builder then look for new files. */
const FORM = 2;

/** The lesson whose setup the prebuilt checkpoint of this one holds; undefined if it has none. */
export function prebuiltLesson(lesson: Lesson): Lesson | undefined {
    if (!sharesCheckpoint(lesson)) return lesson.ahead && lesson;
    const { cluster, requires } = lesson;
    const { scene, images } = setupOf(cluster!, requires.images);
    return {
        ...playground,
        id: `cluster/${kindOf(cluster!)}`,
        requires: { ...requires, lessons: [], images },
        prepare: scene,
    };
}

/** Names a lesson's prebuilt checkpoint by all that goes into it but the image; undefined if it has none. */
export function preparedName(wanting: Lesson): string | undefined {
    const lesson = prebuiltLesson(wanting);
    if (!lesson) return undefined;
    const { id, version } = lesson;
    const scene = solvedPart({ ...lesson, solution: {}, steps: [] });
    const hash = createHash("sha256").update(JSON.stringify([FORM, id, version, scene]));
    return `${id.replace("/", "-")}-${hash.digest("hex").slice(0, 16)}`;
}
