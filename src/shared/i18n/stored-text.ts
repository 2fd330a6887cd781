/** Reads a message that the browser has stored beside its English. */
import * as v from "valibot";
import type { Translatable } from "./message";
import { inEnglish } from "./translate";

/** Levels of messages inside messages. A check's deepest has about half as many. */
const NESTING_LIMIT = 16;

function textSchema(levels: number): v.GenericSchema<Translatable> {
    if (levels === 0) return v.string();
    const inner = textSchema(levels - 1);
    return v.union([
        v.string(),
        v.strictObject({
            id: v.string(),
            values: v.exactOptional(v.record(v.string(), v.union([v.number(), v.boolean(), inner]))),
            context: v.exactOptional(v.string()),
        }),
        v.strictObject({ items: v.array(inner), type: v.picklist(["and", "or", "commas"]) }),
        v.strictObject({ sentences: v.array(inner) }),
        v.strictObject({ authored: v.string() }),
    ]);
}

const schema = textSchema(NESTING_LIMIT);

/** `stored` if it is a message that says `english`; otherwise `english` itself. Never throws. */
export function storedText(stored: unknown, english: string): Translatable {
    if (!v.is(schema, stored)) return english;
    try {
        return inEnglish(stored) === english ? stored : english;
    } catch {
        return english; // its syntax is broken, or it lacks a value
    }
}
