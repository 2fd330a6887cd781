import { renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "vitest";
import { followChanges } from "../../../src/authoring/folder-changes";
import { until } from "../../../src/shared/async/abort";
import { onDisk } from "./on-disk";

test("written, replaced and removed files are noticed; an end stops the look", async () => {
    const folder = onDisk("changing");
    const stop = new AbortController();
    let calls = 0;
    const following = followChanges([folder], () => calls++, stop.signal, 5);
    const call = (number: number) =>
        until(() => (calls >= number ? true : undefined), { every: 5, timeout: 20_000, what: `Call ${number}` });
    const file = join(folder, "note.txt");
    // the first look may come after the first writing, so write until it is noticed
    await until(() => (writeFileSync(file, `${Math.random()}`), calls > 0 ? true : undefined), {
        every: 50,
        timeout: 20_000,
        what: "The first call",
    });
    let before = calls;
    writeFileSync(`${file}.new`, "replaced by an editor");
    renameSync(`${file}.new`, file);
    await call(before + 1);
    before = calls;
    rmSync(file);
    await call(before + 1);
    stop.abort();
    await following;
});
