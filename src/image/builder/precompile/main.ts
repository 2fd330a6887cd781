/**
 * A separate process for the rehearsal: the watched machine runs in the main thread and cannot be shut down, so the
 * process ends with it. Arguments: the image's folder, its chunk table, the folder for the result, its packs.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError, messageOf } from "../../../shared/errors";
import { rehearse } from "./rehearse";
import { RECORD, type Rehearsal } from "./record";
import { writeCode } from "./write-code";

const [folder, table, out, ...packs] = process.argv.slice(2);
if (!folder || !table || !out) throw new Error("usage: main FOLDER TABLE OUT PACK...");
try {
    const { reads, pages } = await rehearse(folder, table, packs, text => console.error(text));
    console.error(`compressing the code of ${pages.length} pages`);
    const record: Rehearsal = { reads, precompiled: await writeCode(out, pages) };
    await writeFile(join(out, RECORD), JSON.stringify(record));
    process.exit(0);
} catch (thrown) {
    console.error(thrown instanceof DrydockError ? `${thrown.message}\n${thrown.advice}` : messageOf(thrown));
    process.exit(1);
}
