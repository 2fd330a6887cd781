/** One name is wanted for a file and for a folder. No text is lost, whoever asks for it. */
import { describe, expect, test } from "vitest";
import { createWorkspace } from "../../../../src/course/workspace/create-workspace";
import { add, planAddition } from "../../../../src/course/workspace/transfer/add-files";
import { select } from "../../../../src/course/workspace/transfer/incoming";
import { FILE_LIMIT, type Workspace } from "../../../../src/course/workspace/workspace";
import { decodeText, encodeText } from "../../../../src/shared/bytes/bytes";
import { DrydockError, translateError } from "../../../../src/shared/errors";
import { createMemoryStorage } from "../../../../src/shared/storage/memory";
import { FakeGuestFiles } from "./fake-guest-files";

const lesson = "images/flask";

async function open(files: Record<string, string>) {
    const store = createMemoryStorage().workspace;
    for (const [path, text] of Object.entries(files)) await store.put(lesson, path, encodeText(text));
    const workspace = await createWorkspace({ lesson, start: {}, store });
    const stored = async (): Promise<Record<string, string>> => {
        await workspace.idle();
        return Object.fromEntries([...(await store.load(lesson))!].map(([path, bytes]) => [path, decodeText(bytes!)]));
    };
    const notices = (): string[] => workspace.notices.state.map(({ message }) => message);
    return { workspace, stored, notices, guest: new FakeGuestFiles() };
}

async function joined(files: Record<string, string>) {
    const opened = await open(files);
    return { ...opened, leave: await opened.workspace.attach(opened.guest) };
}

const MOVED = 'A file and a folder were both named "app", so one of them is now "app.moved".';

/** The path that is there first, and the one that comes later. */
const BOTH_WAYS = [
    ["app", "app/main.py"],
    ["app/main.py", "app"],
];

describe.each([
    ["without a machine", open],
    ["with a machine", joined],
])("%s", (_name, start) => {
    test.each<[string, string, (workspace: Workspace) => Promise<void>]>([
        ["a new file below a file", '"app" is a file', one => one.create("app/main.py", "file")],
        ["a new folder far below a file", '"app" is a file', one => one.create("app/a/b", "folder")],
        ["a save below a file", '"app" is a file', one => one.write("app/main.py", "new")],
        ["a move below a file", '"app" is a file', one => one.rename("web", "app/web")],
        ["a move of a file below itself", '"app" is a file', one => one.rename("app", "app/main.py")],
        ["a save over a folder", "already exists", one => one.write("web", "new")],
        ["a move over a folder", "already exists", one => one.rename("app", "web")],
    ])("%s is refused, and changes nothing", async (_what, reason, change) => {
        const files = { app: "text", "web/index.html": "page" };
        const { workspace, stored } = await start(files);
        const before = workspace.files.state;
        await expect(change(workspace)).rejects.toMatchObject({
            code: "workspace.exists",
            message: expect.stringContaining(reason) as string,
        });
        expect([await stored(), workspace.files.state]).toEqual([files, before]);
    });

    test.each(BOTH_WAYS)("restoring %s puts %s into the trash", async (first, later) => {
        const { workspace, stored } = await start({ [first]: "first" });
        const { item } = await workspace.trash.remove("app");
        await workspace.write(later, "later");
        const restored = await workspace.trash.restore(item!);
        expect(await stored()).toEqual({ [first]: "first" });
        await workspace.trash.restore(restored.item!);
        expect(await stored()).toEqual({ [later]: "later" });
    });
});

test.each(BOTH_WAYS)("%s is moved aside for a zip with %s", async (first, later) => {
    const { workspace, stored } = await joined({ [first]: "first" });
    const read = async (): Promise<Uint8Array> => encodeText("later");
    const selection = await select(
        [later, "b"].map(path => ({ kind: "file" as const, path, size: 5, read })),
        "a.zip",
    );
    await add(workspace, await planAddition(workspace, selection, { kind: "zip" }), () => undefined);
    expect(await stored()).toEqual({ [`.replaced/1/${first}`]: "first", [later]: "later", b: "later" });
});

test("a store that has both opens with both texts, and says where the file is", async () => {
    const { workspace, guest, stored, notices } = await open({ app: "text", "app/main.py": "code" });
    await workspace.attach(guest);
    const both = { "app.moved": "text", "app/main.py": "code" };
    expect([await stored(), guest.workspace, notices()]).toEqual([both, both, [MOVED]]);
});

describe("a program in the guest", () => {
    test("replaces a file by a folder, and only the new file is reported", async () => {
        const { guest, stored } = await joined({ app: "text" });
        guest.contents.delete("/workspace/app");
        guest.change("/workspace/app/main.py", "code");
        expect(await stored()).toEqual({ "app/main.py": "code" });
    });

    test("replaces a folder by a file that is too large to store", async () => {
        const { workspace, guest } = await joined({ "app/main.py": "code" });
        guest.contents.clear();
        guest.folders.delete("/workspace/app");
        guest.change("/workspace/app", new Uint8Array(FILE_LIMIT + 1));
        await workspace.idle();
        expect(workspace.files.state).toMatchObject([{ path: "app", kind: "file" }]);
    });

    test("has just made a file where a move needs a folder", async () => {
        const { workspace, guest, stored } = await joined({ notes: "mine" });
        guest.contents.set("/workspace/app", encodeText("theirs"));
        const error = await workspace.rename("notes", "app/notes").catch((thrown: unknown) => thrown);
        expect(translateError(error as DrydockError).advice).toContain("is in the way");
        expect(await stored()).toEqual({ notes: "mine", app: "theirs" });
    });
});

describe("a machine that resumes", () => {
    test.each(BOTH_WAYS)("with %s gets %s, which has replaced it since", async (first, later) => {
        const { workspace: before, guest, leave } = await joined({ [first]: "first" });
        leave();
        const { workspace, stored, notices } = await open({ [later]: "later" });
        workspace.changedSince(before.contents());
        await workspace.attach(guest);
        expect([guest.workspace, await stored(), notices()]).toEqual([{ [later]: "later" }, { [later]: "later" }, []]);
    });

    test.each(BOTH_WAYS)("with %s, which the browser never had, keeps it beside %s", async (first, later) => {
        const { workspace, guest, leave, stored, notices } = await joined({});
        leave();
        guest.change(`/workspace/${first}`, "first");
        await workspace.write(later, "later");
        await workspace.attach(guest);
        const both = { [first.replace("app", "app.moved")]: "first", [later]: "later" };
        expect([guest.workspace, await stored(), notices()]).toEqual([both, both, [MOVED]]);
    });
});

test.each([
    ["agent.no-space", true],
    ["agent.denied", false],
])("after %s, a full disk is blamed: %s", async (code, isBlamed) => {
    const { workspace, guest } = await joined({});
    guest.write = () => Promise.reject(new DrydockError(code, "No.", ""));
    const error = await workspace.write("app", "text").catch((thrown: unknown) => thrown);
    expect(translateError(error as DrydockError).advice.includes("disk is full")).toBe(isBlamed);
});
