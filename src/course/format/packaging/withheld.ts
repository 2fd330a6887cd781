/** The file that stands in a published lesson in place of its solution. */
import * as v from "valibot";
import type { Withheld } from "../lesson";

export const WITHHELD_FILE = "withheld.json";

const withheldSchema = v.pipe(
    v.string(),
    v.parseJson(),
    v.object({ format: v.literal(1), files: v.boolean(), compose: v.boolean(), indexes: v.array(v.string()) }),
);

export const writeWithheld = (withheld: Withheld): string => JSON.stringify({ format: 1, ...withheld });

/** If the file is damaged or newer, the page prepares for anything but package indexes, which it loads on demand. */
export function readWithheld(text: string | undefined): Withheld | undefined {
    if (text === undefined) return undefined;
    const read = v.safeParse(withheldSchema, text);
    const { files, compose, indexes } = read.success ? read.output : { files: true, compose: true, indexes: [] };
    return { files, compose, indexes };
}
