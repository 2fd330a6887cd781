/** What a class marks a lesson by. Students always get the current lesson, which may have been revised since. */
import * as v from "valibot";
import { scoringSchema } from "../../course/format/schema/course-schema";

const revisionSchema = v.object({ version: v.number(), steps: v.array(v.string()) });

/** A form of the lesson that the class's students were given after its outline was pinned. `steps`: their ids. */
export type Revision = v.InferOutput<typeof revisionSchema>;

export const outlineSchema = v.object({
    id: v.string(),
    title: v.string(),
    version: v.number(),
    challenge: v.boolean(),
    project: v.optional(v.literal(true)),
    steps: v.array(
        v.object({
            id: v.string(),
            title: v.string(),
            points: v.pipe(v.number(), v.minValue(0)),
            manual: v.optional(v.literal(true)),
            written: v.optional(v.array(v.string())),
        }),
    ),
    scoring: v.optional(scoringSchema),
    /** Oldest first. Left out if the lesson has only ever had this version and these steps. */
    revisions: v.optional(v.array(revisionSchema)),
});

export type Outline = v.InferOutput<typeof outlineSchema>;
