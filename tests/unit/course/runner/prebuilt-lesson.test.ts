import { expect, test } from "vitest";
import { takePrepared } from "../../../../src/course/runner/prebuilt-lesson";
import { LESSON_SCENE } from "../../../../src/course/runner/lesson-setups";
import { treeOf } from "../../../../src/course/format/file-tree";
import { createMemoryStorage } from "../../../../src/shared/storage/memory";
import { createWorkspace } from "../../../../src/course/workspace/create-workspace";
import { FakeGuestFiles } from "../workspace/fake-guest-files";

const lesson = {
    start: treeOf(
        new Map([
            ["app.py", "start"],
            ["notes.txt", "start"],
        ]),
    ),
    prepare: { run: ["make log"], files: [{ path: "shop.conf", content: "scene" }], hidden: false },
};
const open = (storage = createMemoryStorage()) =>
    createWorkspace({ lesson: "images/shop", start: lesson.start, store: storage.workspace });

/** A machine as the set-up leaves it. */
async function prepared(): Promise<FakeGuestFiles> {
    const guest = new FakeGuestFiles();
    const workspace = await open();
    const leave = await workspace.attach(guest);
    await workspace.write("shop.conf", "scene");
    guest.change("/workspace/visits.log", "made by a command");
    guest.change("/workspace/app.py", "made by a command");
    leave();
    return guest;
}
const engine = (scenesSet: Record<string, boolean>) => ({ state: { lesson, scenesSet } });

test("a student who is new to the lesson gets the files as the scene left them", async () => {
    const guest = await prepared();
    const workspace = await open();
    takePrepared({ workspace, engine: engine({}) });
    await workspace.attach(guest);
    const files = {
        "app.py": "made by a command",
        "notes.txt": "start",
        "shop.conf": "scene",
        "visits.log": "made by a command",
    };
    expect(guest.workspace).toEqual(files);
    expect(workspace.files.state.map(({ path }) => path)).toEqual(Object.keys(files));
});

test("what a student has changed or removed before stays so", async () => {
    const storage = createMemoryStorage();
    const before = await open(storage);
    await before.write("app.py", "mine");
    await before.write("visits.log", "mine");
    await before.remove("notes.txt");
    await before.idle();
    const guest = await prepared();
    const workspace = await open(storage);
    takePrepared({ workspace, engine: engine({ [LESSON_SCENE]: true }) });
    await workspace.attach(guest);
    expect(guest.workspace).toEqual({ "app.py": "mine", "visits.log": "mine" }); // the scene's shop.conf was removed too
    expect(new TextDecoder().decode(await workspace.read("app.py"))).toBe("mine");
});
