// @vitest-environment happy-dom
import { expect, onTestFinished, test, vi } from "vitest";
import { handOver, handOverVm } from "../../../../../src/web/app/tabs/hand-over";
import { DrydockError } from "../../../../../src/shared/errors";
import { createEngine } from "../../../../../src/course/runner/lesson-runner";
import { createMemoryStorage } from "../../../../../src/shared/storage/memory";
import { Notices } from "../../../../../src/web/ui/common/notices.svelte";
import { Editor } from "../../../../../src/web/ui/editor/editor.svelte";
import { createWorkspace } from "../../../../../src/course/workspace/create-workspace";
import { fails, makeLesson, makeStep } from "../../ui/fakes";

async function tab() {
    const lesson = makeLesson([makeStep("one")], { "app.py": "start\n" });
    const storage = createMemoryStorage();
    const workspace = await createWorkspace({ lesson: lesson.id, start: lesson.start, store: storage.workspace });
    const engine = await createEngine({ lesson, progress: storage.progress, check: fails });
    const editor = new Editor(
        workspace,
        new Notices(),
        () => false,
        () => undefined,
    );
    onTestFinished(editor.start());
    await editor.show("app.py");
    const kept = async () => new TextDecoder().decode((await storage.workspace.load(lesson.id))?.get("app.py"));
    return { lesson, storage, workspace, engine, editor, kept };
}

test("what was typed and opened last is stored when it resolves", async () => {
    const { lesson, storage, kept, ...parts } = await tab();
    parts.editor.edited(parts.editor.active!, "typed\n");
    parts.engine.showHint("one");
    await handOver(parts, parts.editor);
    expect(await kept()).toBe("typed\n");
    expect(await storage.progress.load(lesson.id)).toMatchObject({ hintsShown: { one: 1 } });
});

test("a text that waits for the student's decision is named", async () => {
    const { kept, ...parts } = await tab();
    const file = parts.editor.active!;
    parts.editor.edited(file, "typed\n");
    file.conflict = { kind: "changed", text: "from the machine\n" };
    await expect(handOver(parts, parts.editor)).rejects.toMatchObject({
        code: "lesson.unsaved",
        message: expect.stringContaining("app.py"),
    });
    expect(await kept()).toBe("start\n");
});

test("so is a storage that accepts nothing", async () => {
    const { storage, ...parts } = await tab();
    const full = new DrydockError("storage.full", "The browser's storage is full.", "Free space.");
    vi.spyOn(storage.workspace, "put").mockRejectedValue(full);
    parts.editor.edited(parts.editor.active!, "typed\n");
    await expect(handOver(parts, parts.editor)).rejects.toMatchObject({
        code: "lesson.unsaved",
        message: expect.stringContaining("storage is full"),
        cause: full,
    });
});

test("a lesson whose containers could not be saved is not handed over", async () => {
    const keeper = { flush: vi.fn(async () => undefined), unsaved: ["a/left"] };
    await handOverVm("a/other", false, keeper);
    await expect(handOverVm("a/left", false, keeper)).rejects.toMatchObject({ code: "lesson.unsaved" });
    await expect(handOverVm("a/shown", true, keeper)).rejects.toMatchObject({ code: "lesson.unsaved" });
    keeper.flush.mockImplementation(async () => void (keeper.unsaved = []));
    await handOverVm("a/shown", true, keeper);
});
