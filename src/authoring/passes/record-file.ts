/** A JSON file of records by name, which people commit. */
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import * as v from "valibot";
import { DrydockError } from "../../shared/errors";

/** undefined if there is no file. Throws "passes.unreadable". */
export function readRecords<S extends v.GenericSchema>(file: string, schema: S): v.InferOutput<S> | undefined {
    if (!existsSync(file)) return undefined;
    try {
        // editors on Windows add a byte order mark
        return v.parse(schema, JSON.parse(readFileSync(file, "utf8").replace(/^\uFEFF/, "")));
    } catch (thrown) {
        throw new DrydockError(
            "passes.unreadable",
            `${file} cannot be read. It is damaged, or a newer Drydock wrote it.`,
            "Restore it from version control. Or delete it: then everything is run again.",
            { cause: thrown },
        );
    }
}

/** In the order of their names, and in one step: an interruption must not lose the earlier records. */
export function writeRecords(file: string, format: number, field: string, records: Record<string, unknown>): void {
    const sorted = Object.entries(records).sort(([one], [other]) => (one < other ? -1 : 1));
    const part = `${file}.${process.pid}.part`;
    writeFileSync(part, `${JSON.stringify({ format, [field]: Object.fromEntries(sorted) }, undefined, 4)}\n`);
    renameSync(part, file);
}
