// @vitest-environment happy-dom
import { flushSync } from "svelte";
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import type { WorkspaceChange } from "../../../../../src/course/workspace/workspace";
import { makeLesson, makeStep, makeWorkbench, type Made } from "../fakes";

const text = async ({ workspace }: Made, path: string) => new TextDecoder().decode(await workspace.read(path));

describe("editor", () => {
    let made: Made;
    let outside: (change: WorkspaceChange) => void = () => undefined;
    beforeEach(async () => {
        vi.useFakeTimers();
        made = await makeWorkbench(makeLesson([makeStep("one")], { "app.py": "start\n", "lib/a.py": "a\n" }));
        const { workspace } = made;
        const changes = workspace.changes.bind(workspace);
        workspace.changes = listener => ((outside = listener), changes(listener));
        onTestFinished(made.workbench.start());
        await made.workbench.editor.show("app.py");
    });
    afterEach(() => vi.useRealTimers());

    test("saves after a pause in typing", async () => {
        const file = made.workbench.editor.active!;
        made.workbench.editor.edited(file, "typed\n");
        expect(file.dirty).toBe(true);
        // A started workbench has timers that repeat, so running all of them may never end.
        await vi.advanceTimersByTimeAsync(500);
        expect(await text(made, "app.py")).toBe("start\n");
        await vi.advanceTimersByTimeAsync(500);
        expect(await text(made, "app.py")).toBe("typed\n");
        expect(file.dirty).toBe(false);
    });

    test("a text that cannot be saved keeps the page from being loaded anew", async () => {
        const { workbench, workspace } = made;
        const file = workbench.editor.active!;
        workbench.editor.edited(file, "typed\n");
        const write = vi.spyOn(workspace, "write").mockRejectedValue(new Error("the disk is full"));
        await expect(workbench.saveOrStay()).rejects.toMatchObject({ code: "editor.unsaved" });
        expect(file.text).toBe("typed\n");
        write.mockRestore();
        await workbench.saveOrStay();
        expect(await text(made, "app.py")).toBe("typed\n");
    });

    test("an offered text waits for the student, and its giver learns what they chose", async () => {
        const { editor } = made.workbench;
        editor.edited(editor.active!, "mine\n");
        expect(await editor.offer("new.py", "new\n", "New")).toBe(true);
        const offers: boolean[] = [];
        for (const accepted of [false, true]) {
            const offered = editor.offer("app.py", "theirs\n", "Theirs").then(taken => void offers.push(taken));
            await vi.waitFor(() => expect(editor.proposal?.path).toBe("app.py"));
            expect(offers).toHaveLength(accepted ? 1 : 0);
            await editor.settle(accepted);
            await offered;
        }
        expect(offers).toEqual([false, true]);
        expect(await text(made, "app.py")).toBe("theirs\n");
    });

    test("a change in the guest appears when nothing is unsaved", async () => {
        const file = made.workbench.editor.active!;
        await made.workspace.write("app.py", "theirs\n");
        outside({ kind: "changed", path: "app.py", by: "guest" });
        await vi.waitFor(() => expect(file.text).toBe("theirs\n"));
        expect(file.conflict).toBeUndefined();
    });

    test("a change in the guest to a file with unsaved text asks the student", async () => {
        const { editor } = made.workbench;
        const file = editor.active!;
        editor.edited(file, "mine\n");
        await made.workspace.write("app.py", "theirs\n");
        outside({ kind: "changed", path: "app.py", by: "guest" });
        await vi.waitFor(() => expect(file.conflict).toEqual({ kind: "changed", text: "theirs\n" }));
        expect(file.text).toBe("mine\n");
        await editor.resolve(file, "mine");
        expect(await text(made, "app.py")).toBe("mine\n");
        expect(file.dirty).toBe(false);
    });

    test("a file deleted in the guest closes, or asks when it has unsaved text", async () => {
        const { editor } = made.workbench;
        const file = editor.active!;
        editor.edited(file, "mine\n");
        await made.workspace.remove("app.py");
        outside({ kind: "removed", path: "app.py", by: "guest" });
        await vi.waitFor(() => expect(file.conflict?.kind).toBe("removed"));
        await editor.resolve(file, "theirs");
        expect(editor.open).toEqual([]);
    });

    test("a deleted folder comes back with Undo", async () => {
        const { editor, notices } = made.workbench;
        await editor.remove("lib");
        await expect(made.workspace.read("lib/a.py")).rejects.toThrow();
        notices.list.find(notice => notice.action?.label === "Undo")!.action!.run();
        await vi.waitFor(async () => expect(await text(made, "lib/a.py")).toBe("a\n"));
    });

    test("a reset waits for the student's choice between two versions", async () => {
        const { editor, notices } = made.workbench;
        const file = editor.active!;
        editor.edited(file, "mine\n");
        await made.workspace.write("app.py", "theirs\n");
        outside({ kind: "changed", path: "app.py", by: "guest" });
        await vi.waitFor(() => expect(file.conflict).toBeDefined());
        expect(await made.workbench.resetFiles()).toBe(false);
        expect(file.text).toBe("mine\n");
        expect(notices.list.at(-1)?.text).toContain("app.py has two versions");
    });

    test("a text that the lesson replaces goes to the trash", async () => {
        const { editor } = made.workbench;
        editor.edited(editor.active!, "mine\n");
        await editor.propose("app.py", "solution\n");
        await editor.settle(true);
        expect(editor.trash!.items).toMatchObject([{ reason: "replaced", paths: ["app.py"] }]);
        await editor.trash!.restore(editor.trash!.items[0]!.id);
        expect(await text(made, "app.py")).toBe("mine\n");
    });

    test("a rename follows in the tab", async () => {
        const { editor } = made.workbench;
        await editor.rename("app.py", "main.py");
        expect(editor.active?.path).toBe("main.py");
        flushSync();
        expect(await text(made, "main.py")).toBe("start\n");
    });

    test("a line of a file that is not open yet waits until the file is on show", async () => {
        const { editor } = made.workbench;
        await editor.show("lib/a.py", { line: 3 });
        expect(editor.active?.takeLine()).toBe(3);
        expect(editor.active?.takeLine()).toBeUndefined();
    });

    test("what is not text is refused with a sentence", async () => {
        const { editor, notices } = made.workbench;
        await made.workspace.write("image.bin", new Uint8Array([0xff, 0x00, 0xfe]));
        await editor.show("image.bin");
        expect(editor.active?.path).toBe("app.py");
        expect(notices.list.at(-1)?.text).toBe("image.bin is not text.");
    });

    test("a text of the lesson's own is replaced without asking", async () => {
        const prose = "```python save=app.py\nsaved\n```";
        const lesson = makeLesson([makeStep("one", { prose })], { "app.py": "start\n" }, { "app.py": "solved\n" });
        const { workbench, workspace } = await makeWorkbench(lesson);
        const { editor } = workbench;
        for (const next of ["saved\n", "solved\n", "the student's\n"]) {
            await editor.propose("app.py", next);
            expect(editor.proposal).toBeUndefined();
            expect(new TextDecoder().decode(await workspace.read("app.py"))).toBe(next);
        }
        await editor.propose("app.py", "saved\n");
        expect(editor.proposal).toMatchObject({ before: "the student's\n" });
    });
});
