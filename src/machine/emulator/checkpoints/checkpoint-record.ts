/** The small file that makes a point: it is written last, so a point that can be read has all that it needs. */
import * as v from "valibot";
import { decodeText, encodeText, type Bytes } from "../../../shared/bytes/bytes";
import type { Unreadable } from "../../checkpoints";
import { seal, unseal } from "./sealed";

/** In version 1, which has no such field, `image` is an image id. From version 2 on it is a base id. */
export const RECORD_VERSION = 2;

const newer = v.object({ version: v.pipe(v.number(), v.gtValue(RECORD_VERSION)) });

const count = v.pipe(v.number(), v.integer(), v.minValue(0));

/** Names of files; an imported record may have been written by anyone. */
const plainName = v.pipe(v.string(), v.regex(/^[0-9a-z-]+(\.pages)?$/));

const schema = v.object({
    version: v.optional(v.picklist([1, RECORD_VERSION]), 1),
    id: plainName,
    /** By the clock of that moment, which may have been wrong. */
    at: v.number(),
    /** Counts the points of this browser; missing in older ones. */
    order: v.optional(count, 0),
    lesson: v.string(),
    step: v.string(),
    reason: v.picklist(["latest", "step", "named"]),
    name: v.optional(v.string()),
    /** Keep this name: an open tab of release 318b8ed deletes every record without it. */
    image: v.string(),
    memory: count,
    onSnapshot: v.boolean(),
    packs: v.array(v.object({ name: plainName, first: count, pages: count })),
});

export type PointRecord = v.InferOutput<typeof schema>;

export const writeRecord = (record: PointRecord): Promise<Bytes> => seal([encodeText(JSON.stringify(record))]);

export async function readRecord(file: Bytes): Promise<PointRecord | Unreadable> {
    const text = await unseal(file);
    if (!text) return "damaged";
    let value: unknown;
    try {
        value = JSON.parse(decodeText(text));
    } catch {
        return "damaged";
    }
    if (v.is(newer, value)) return "newer";
    const result = v.safeParse(schema, value);
    return result.success ? result.output : "damaged";
}
