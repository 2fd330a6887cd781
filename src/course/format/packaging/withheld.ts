/** The file that stands in a published lesson in place of its solution. */
import * as v from "valibot";
import type { FileContent } from "../file-tree";
import type { Problem, Withheld } from "../lesson";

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

/** A published lesson may lack its solution, and the parser then misses it and what it refers to. No check is lost. */
export function comesFromWithholding({ file, code }: Problem, sources: ReadonlyMap<string, FileContent>): boolean {
    const folder = file.split("/", 3).join("/");
    if (!sources.has(`${folder}/${WITHHELD_FILE}`) || sources.has(`${folder}/solve.sh`)) return false;
    return file === `${folder}/solve.sh` || code === "lesson.unused-observation" || code === "lesson.dead-link";
}
