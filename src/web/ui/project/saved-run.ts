/** The last run of a project's tests, as this browser keeps it. */
import * as v from "valibot";
import { itemResultSchema, rubricRunSchema, type ShownItem, type ShownRun } from "../../../course/project/results";
import { storedText } from "../../../shared/i18n/stored-text";

export type SavedRun = ShownRun & { version: number; at: number };

const schema = v.pipe(
    v.string(),
    v.parseJson(),
    v.object({
        version: v.number(),
        at: v.number(),
        ...rubricRunSchema.entries,
        items: v.record(
            v.string(),
            v.pipe(
                v.object({ ...itemResultSchema.entries, text: v.optional(v.unknown()) }),
                v.transform(({ text, ...item }): ShownItem =>
                    item.why === undefined ? item : { ...item, text: storedText(text, item.why) },
                ),
            ),
        ),
        noteTexts: v.fallback(v.optional(v.array(v.unknown()), []), []),
    }),
);

/** Throws if the run is damaged. A damaged message only gives way to its English. */
export function parseSavedRun(text: string): SavedRun {
    const { noteTexts, ...run } = v.parse(schema, text);
    return { ...run, noteTexts: run.notes.map((note, index) => storedText(noteTexts[index], note)) };
}
