import { describe, expect, test, vi } from "vitest";
import { createWorkspace } from "../../../../src/course/workspace/create-workspace";
import { TRASH_LIMITS, type Loss } from "../../../../src/course/workspace/trash/trash";
import { FILE_LIMIT } from "../../../../src/course/workspace/workspace";
import { encodeText } from "../../../../src/shared/bytes/bytes";
import { DrydockError } from "../../../../src/shared/errors";
import { createMemoryStorage } from "../../../../src/shared/storage/memory";
import { FakeGuestFiles } from "./fake-guest-files";

const lesson = "images/flask";
const start = { "app.py": { file: { contents: "start" } } };

/** A page load. `guest` null: the machine has not started. */
async function open(storage = createMemoryStorage(), guest: FakeGuestFiles | null = new FakeGuestFiles()) {
    const workspace = await createWorkspace({ lesson, start, store: storage.workspace });
    if (guest) await workspace.attach(guest);
    const paths = () => workspace.files.state.map(({ path }) => path);
    const newest = () => workspace.trash.items.state[0]!.id;
    return { workspace, trash: workspace.trash, storage, guest: guest!, paths, newest };
}

async function withProject() {
    const page = await open();
    await page.workspace.write("app.py", "mine");
    await page.workspace.write("bin/tool", "binary", { executable: true });
    await page.workspace.create("bin/empty", "folder");
    page.guest.change("/workspace/bin/large", new Uint8Array(FILE_LIMIT + 1));
    await expect.poll(page.paths).toEqual(PROJECT);
    return page;
}
const PROJECT = ["app.py", "bin", "bin/empty", "bin/large", "bin/tool"];

describe.each(["deletion", "reset"])("a %s", way => {
    const change = ({ trash }: Awaited<ReturnType<typeof open>>) =>
        way === "reset" ? trash.reset() : trash.remove("bin");

    test("leaves no folder and no large file", async () => {
        const page = await withProject();
        await change(page);
        expect(page.paths()).toEqual(["app.py"]);
        expect((await page.guest.list("/workspace", { recursive: true })).map(({ path }) => path)).toEqual(["app.py"]);
    });

    test("is undone after a reload in a fresh machine, with modes, empty folders and large files", async () => {
        const first = await withProject();
        await change(first);
        const { trash, guest, paths, newest } = await open(first.storage);
        await trash.restore(newest());
        expect(paths()).toEqual(PROJECT);
        expect(guest.text("/workspace/app.py")).toBe("mine");
        expect(guest.modes.get("/workspace/bin/tool")).toBe(0o755);
        expect(guest.contents.get("/workspace/bin/large")).toHaveLength(FILE_LIMIT + 1);
        expect(guest.folders).toContain("/workspace/bin/empty");
    });

    test("with a large file is not undone in part while there is no machine", async () => {
        const first = await withProject();
        await change(first);
        const { trash, paths, newest } = await open(first.storage, null);
        await expect(trash.restore(newest())).rejects.toMatchObject({ code: "workspace.needs-machine" });
        expect(paths()).toEqual(["app.py"]);
    });
});

test("empty folders and executable bits survive a reload, and a deletion before the machine is there", async () => {
    const first = await open(undefined, null);
    await first.workspace.write("bin/tool", "binary", { executable: true });
    await first.workspace.create("bin/empty", "folder");
    await (await open(first.storage, null)).trash.remove("bin");
    const third = await open(first.storage, null);
    await third.trash.restore(third.newest());
    const { guest } = await open(first.storage);
    expect(guest.modes.get("/workspace/bin/tool")).toBe(0o755);
    expect(guest.folders).toContain("/workspace/bin/empty");
});

test("a checkpoint from before a deletion brings back no folder, but keeps what the trash has no copy of", async () => {
    const { workspace, guest, storage } = await withProject();
    await workspace.write("docs/a.txt", "a");
    const again = await open(storage, null);
    await again.trash.reset();
    again.workspace.changedSince(workspace.contents());
    await again.workspace.attach(guest);
    expect(again.paths()).toEqual(["app.py", "bin", "bin/large"]);
});

test("a second reset does not cost the files from before the first", async () => {
    const { workspace, trash, guest } = await open();
    await workspace.write("app.py", "mine");
    const { item } = await trash.reset();
    expect((await trash.reset()).item).toBeUndefined();
    await workspace.write("app.py", "second try");
    await trash.reset();
    await trash.restore(item!);
    expect(guest.workspace).toEqual({ "app.py": "mine" });
});

test("restoring keeps newer files, and what it overwrites can be restored too", async () => {
    const { workspace, trash, guest, newest } = await open();
    await workspace.rename("app.py", "main.py");
    const { item } = await trash.reset();
    await workspace.write("main.py/inner", "a folder in the way");
    await workspace.write("later.txt", "later");
    await trash.restore(item!);
    expect(guest.workspace).toEqual({ "main.py": "start", "later.txt": "later" });
    await trash.restore(newest());
    expect(guest.workspace).toEqual({
        "app.py": "start",
        "main.py/inner": "a folder in the way",
        "later.txt": "later",
    });
});

test("a reset does not rewrite what is unchanged, which a container may have mounted", async () => {
    const { workspace, trash, guest } = await open();
    await workspace.write("extra", "x");
    guest.writes.length = 0;
    await trash.reset();
    expect(guest.writes).toEqual([]);
});

test("the files from before an earlier release's last reset are offered", async () => {
    const storage = createMemoryStorage();
    await storage.workspace.put(`${lesson}~before-reset`, "app.py", encodeText("old work"));
    const { trash, guest, newest } = await open(storage);
    expect(trash.items.state).toMatchObject([{ reason: "reset", files: 1, paths: ["app.py"] }]);
    await trash.restore(newest());
    expect(guest.workspace).toEqual({ "app.py": "old work" });
});

describe("limits", () => {
    test("what has no room is named beforehand, and No changes nothing", async () => {
        const { trash, guest, paths } = await withProject();
        guest.change("/workspace/bin/huge", new Uint8Array(TRASH_LIMITS.itemBytes + 1));
        const confirm = vi.fn(async (_: Loss) => false);
        await expect(trash.remove("bin", { confirm })).rejects.toMatchObject({ name: "AbortError" });
        expect(confirm.mock.calls).toEqual([[{ kind: "limit", paths: ["bin/huge"] }]]);
        expect(paths()).toContain("bin/huge");
        expect(trash.items.state).toEqual([]);
        await trash.restore((await trash.remove("bin", { confirm: async () => true })).item!);
        expect(paths()).toEqual(PROJECT);
    });

    test("in a full storage, files are deleted only with consent", async () => {
        const { trash, storage, paths } = await open();
        const error = new DrydockError("storage.full", "Full.", "");
        storage.workspace.put = () => Promise.reject(error);
        await expect(trash.remove("app.py")).rejects.toBe(error);
        expect(paths()).toEqual(["app.py"]);
        const confirm = vi.fn(async (_: Loss) => true);
        expect((await trash.remove("app.py", { confirm })).item).toBeUndefined();
        expect(confirm.mock.calls).toEqual([[{ kind: "storage", error }]]);
        expect(paths()).toEqual([]);
    });

    test("the oldest items are dropped from the store", async () => {
        const { workspace, trash, storage } = await open();
        for (let index = 0; index <= TRASH_LIMITS.items; index++) {
            await workspace.write(`${index}`, "x");
            await trash.remove(`${index}`);
        }
        const items = (await open(storage)).trash.items.state;
        expect([items.length, items.at(-1)!.paths]).toEqual([TRASH_LIMITS.items, ["1"]]);
        expect((await storage.lessons()).filter(key => key.includes("~trash-"))).toHaveLength(TRASH_LIMITS.items);
    });

    test.each([
        ["cut short", '{"format":1,"entries":[{"kind":"file","path":"a","size":9}],"added":[]}\nabc'],
        ["outside the workspace", '{"format":1,"entries":[{"kind":"folder","path":"../a"}],"added":[]}\n'],
        ["newer", '{"format":2,"entries":[],"added":[]}\n'],
    ])("an archive that is %s is refused", async (_, text) => {
        const { trash, storage, paths } = await open();
        const { item } = await trash.remove("app.py");
        await storage.workspace.put(`${lesson}~${item}`, "archive", encodeText(text));
        await expect(trash.restore(item!)).rejects.toMatchObject({ code: "workspace.archive-unreadable" });
        expect(paths()).toEqual([]);
    });
});

test("for a recording, a restore names what a replay would lack and leaves it out", async () => {
    const { trash, guest, paths } = await withProject();
    const { item } = await trash.remove("bin");
    guest.modes.clear();
    const { leftOut } = await trash.restore(item!, { recordable: true });
    expect(leftOut.sort()).toEqual(["bin/large", "bin/tool"]);
    expect(paths()).toEqual(["app.py", "bin", "bin/empty", "bin/tool"]);
    expect(guest.modes.size).toBe(0);
});
