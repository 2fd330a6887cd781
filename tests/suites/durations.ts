/** How long each job took when it was last recorded. The queue orders by it, so a stale figure costs only time. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as v from "valibot";
import { DrydockError } from "../../src/shared/errors";

const FILE = join(import.meta.dirname, "durations.json");

/** Seconds by job name. Throws "test.unreadable-durations". */
export function readDurations(file = FILE): Record<string, number> {
    if (!existsSync(file)) return {};
    try {
        return v.parse(v.record(v.string(), v.number()), JSON.parse(readFileSync(file, "utf8")));
    } catch (thrown) {
        throw new DrydockError(
            "test.unreadable-durations",
            `${file} cannot be read.`,
            "Restore it from version control, or delete it.",
            { cause: thrown },
        );
    }
}

export function recordDuration(job: string, seconds: number, file = FILE): void {
    const entries = Object.entries({ ...readDurations(file), [job]: seconds });
    entries.sort(([one], [other]) => (one < other ? -1 : 1));
    writeFileSync(file, `${JSON.stringify(Object.fromEntries(entries), undefined, 4)}\n`);
}
