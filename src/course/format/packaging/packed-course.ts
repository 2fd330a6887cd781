/**
 * Lessons as the page gets them: an index of all, and a file for each lesson, fetched when it is opened. A lesson's
 * address follows from its id, so opening one needs no index.
 */
import * as v from "valibot";
import { CLUSTER_KINDS } from "../../../shared/domain/cluster-kinds";
import { termsSchema } from "../glossary/terms";
import { scoringSchema } from "../schema/course-schema";
import { USUAL_MEMORY } from "../schema/schema";

const name = v.object({ id: v.string(), title: v.string() });

/** Increased when an older page could no longer read the file. */
const format = v.literal(1);
const indexFormat = v.literal(2);

/** What `packCourse` writes: a course that was packed under another name is packed again. */
export const PACKED_FORMAT = `${indexFormat.literal}.${format.literal}`;

const lessonSchema = v.object({
    id: v.string(),
    title: v.string(),
    summary: v.string(),
    version: v.number(),
    minutes: v.number(),
    challenge: v.optional(v.boolean()),
    project: v.exactOptional(v.literal(true)),
    /** What the student will be able to do. */
    objectives: v.array(v.string()),
    /** Ids of lessons that come before it. */
    needs: v.array(v.string()),
    /** Container images that it requires. */
    images: v.optional(v.array(v.string()), []),
    /** MB that its machine needs, at least. */
    memory: v.optional(v.number(), USUAL_MEMORY),
    cluster: v.optional(v.picklist(CLUSTER_KINDS)),
    /** In order. */
    steps: v.array(
        v.object({
            id: v.string(),
            title: v.string(),
            points: v.number(),
            manual: v.exactOptional(v.literal(true)),
            /** The ids of the questions of a step that staff mark. */
            written: v.exactOptional(v.array(v.string())),
        }),
    ),
});

const indexSchema = v.object({
    format: indexFormat,
    course: v.optional(
        v.object({
            title: v.string(),
            summary: v.string(),
            language: v.string(),
            practice: v.boolean(),
            scoring: v.optional(scoringSchema),
        }),
    ),
    /** The languages that some of it is translated into. */
    translations: v.optional(v.array(v.string())),
    /** The course has a glossary. */
    glossary: v.optional(v.boolean()),
    parts: v.array(
        v.object({
            id: v.string(),
            title: v.string(),
            summary: v.string(),
            cheatSheet: v.optional(v.array(v.object({ command: v.string(), does: v.string() }))),
            lessons: v.array(lessonSchema),
        }),
    ),
    /** Apart from the parts' lessons, so that nothing that lists or marks those counts them. */
    drills: v.optional(v.array(v.object({ ...lessonSchema.entries, part: name }))),
});

const packedSchema = v.object({
    format,
    id: v.string(),
    part: name,
    /** The part lets images stand in for others. */
    standIns: v.optional(v.boolean(), false),
    /** Rules of its course; none if the course has no course.yaml. */
    rules: v.optional(
        v.object({
            language: v.string(),
            gate: v.boolean(),
            practice: v.boolean(),
            scoring: v.optional(scoringSchema),
        }),
    ),
    /** The lessons before and after this one in the course. */
    previous: v.optional(name),
    next: v.optional(name),
    /** The terms of the glossary that the lesson links to. */
    terms: v.optional(termsSchema),
    /** The languages that it is translated into, and their right answers to its typed questions. */
    translations: v.optional(v.array(v.string())),
    alternatives: v.optional(v.record(v.string(), v.array(v.string()))),
    /** By path in the lesson's folder; text, or bytes in base64. Pictures and handouts are separate files. */
    files: v.record(v.string(), v.union([v.string(), v.object({ base64: v.string() })])),
});

export type CourseIndex = v.InferOutput<typeof indexSchema>;
export type IndexedLesson = CourseIndex["parts"][number]["lessons"][number];
export type IndexedDrill = NonNullable<CourseIndex["drills"]>[number];
export type PackedLesson = v.InferOutput<typeof packedSchema>;
export type LessonName = v.InferOutput<typeof name>;

/** These throw a ValiError for anything else, or for another format. */
export const readIndex = (value: unknown): CourseIndex => v.parse(indexSchema, value);
export const readPacked = (value: unknown): PackedLesson => v.parse(packedSchema, value);
