/**
 * What a student did in one VM during a challenge, in enough detail to do it again. The transcript is not enough: it has
 * no saved files, no input to programs, and no command that is still running.
 */
import * as v from "valibot";
import { isPath } from "../../course/workspace/saved-files";
import { SEED } from "./origin";

/** Events in one recording. */
export const EVENT_LIMIT = 10_000;

export const seedSchema = v.pipe(v.string(), v.regex(SEED));
export const pathSchema = v.pipe(v.string(), v.check<string>(isPath));
export const contentSchema = v.union([v.string(), v.object({ base64: v.pipe(v.string(), v.base64()) })]);

const whole = (least: number, most: number) => v.pipe(v.number(), v.integer(), v.minValue(least), v.maxValue(most));
const terminal = whole(0, 1_000_000);
const typed = v.pipe(v.string(), v.maxLength(1 << 20));

/** A word that names an object by an id or a generated name, both of which differ in another VM. */
const referenceSchema = v.object({
    word: v.pipe(v.string(), v.regex(/^\w{1,64}$/)),
    /** Identifies the object by what is the same in every VM; see references.ts. */
    object: v.string(),
});

/** Milliseconds since 1970. */
const at = v.pipe(v.number(), v.finite());

/** Set if the browser's seed is not the recording's, as in an imported checkpoint. */
const seed = v.optional(seedSchema);

const eventSchema = v.variant("kind", [
    v.object({
        kind: v.literal("command"),
        at,
        terminal,
        text: typed,
        references: v.optional(v.pipe(v.array(referenceSchema), v.maxLength(100))),
        size: v.optional(v.object({ columns: whole(1, 2_000), rows: whole(1, 2_000) })),
    }),
    /** Typed while a command ran. */
    v.object({ kind: v.literal("input"), at, terminal, text: typed }),
    v.object({ kind: v.literal("exit"), at, terminal, code: v.number() }),
    v.object({ kind: v.literal("close"), at, terminal }),
    v.object({ kind: v.literal("write"), at, path: pathSchema, content: contentSchema }),
    v.object({ kind: v.literal("folder"), at, path: pathSchema }),
    v.object({ kind: v.literal("rename"), at, path: pathSchema, to: pathSchema }),
    v.object({ kind: v.literal("remove"), at, path: pathSchema }),
    v.object({ kind: v.literal("answer"), at, question: v.string(), text: v.string() }),
    /** `step` "" is the lesson's own setup. `keepFiles`: an earlier VM had it, so it left the workspace alone. */
    v.object({ kind: v.literal("setup"), at, step: v.string(), keepFiles: v.boolean(), seed }),
    /** The student pressed Check. */
    v.object({ kind: v.literal("check"), at, step: v.string(), seed }),
    /** Its checks passed, for the first time or again. */
    v.object({ kind: v.literal("passed"), at, step: v.string(), seed }),
]);

export const recordingSchema = v.object({
    /** The seed with which the VM was set up. */
    seed: seedSchema,
    /** The lesson's. */
    version: v.number(),
    events: v.pipe(v.array(eventSchema), v.maxLength(EVENT_LIMIT)),
    /** Events are missing, so a replay that fails proves nothing. */
    incomplete: v.optional(v.literal(true)),
});

export type Recording = v.InferOutput<typeof recordingSchema>;
export type RecordedEvent = Recording["events"][number];
export type Reference = v.InferOutput<typeof referenceSchema>;

export const passesIn = ({ events }: Recording): Extract<RecordedEvent, { kind: "passed" }>[] =>
    events.filter(event => event.kind === "passed");
