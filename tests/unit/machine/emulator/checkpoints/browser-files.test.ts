/** On fake-indexeddb; Chromium's private files are used in tests/e2e. */
import "fake-indexeddb/auto";
import { deleteDB } from "idb";
import { expect, test, vi } from "vitest";
import { openDatabaseFiles } from "../../../../../src/machine/emulator/checkpoints/browser-files";

test("files in the browser's database", async () => {
    const files = await openDatabaseFiles("test");
    await files.write("one", Uint8Array.of(1, 2, 3));
    await files.write("two", Uint8Array.of(4));
    await files.write("one", Uint8Array.of(5, 6));
    expect(await files.list()).toEqual(new Map([["one", 2], ["two", 1]])); // prettier-ignore
    expect(await files.read("one")).toEqual(Uint8Array.of(5, 6));
    await files.remove("one");
    await files.remove("one");
    expect(await files.read("one")).toBeUndefined();
    expect(await files.list()).toEqual(new Map([["two", 1]]));
});

test("the database is open only while it is used", async () => {
    const files = await openDatabaseFiles("brief");
    await files.write("one", Uint8Array.of(1));
    const blocked = vi.fn();
    await deleteDB("brief", { blocked });
    expect(blocked).not.toHaveBeenCalled();
});
