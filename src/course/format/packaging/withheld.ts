/** The file that stands in a published lesson in place of its solution. */
import * as v from "valibot";
import type { Withheld } from "../lesson";

export const WITHHELD_FILE = "withheld.json";

const withheldSchema = v.pipe(
    v.string(),
    v.parseJson(),
    v.object({
        format: v.literal(1),
        files: v.boolean(),
        compose: v.boolean(),
        indexes: v.array(v.string()),
        hiddenItems: v.exactOptional(v.array(v.object({ id: v.string(), points: v.number() }))),
    }),
);

export const writeWithheld = (withheld: Withheld): string => JSON.stringify({ format: 1, ...withheld });

/** If the file is damaged or newer, the page prepares for anything but package indexes, which it loads on demand. */
export function readWithheld(text: string | undefined): Withheld | undefined {
    if (text === undefined) return undefined;
    const read = v.safeParse(withheldSchema, text);
    if (!read.success) return { files: true, compose: true, indexes: [] };
    const { format: _format, ...withheld } = read.output;
    return withheld;
}
