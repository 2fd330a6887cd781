// @vitest-environment happy-dom
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { createWorkspace } from "../../../../../src/course/workspace/create-workspace";
import { encodeText } from "../../../../../src/shared/bytes/bytes";
import { DrydockError } from "../../../../../src/shared/errors";
import { createMemoryStorage } from "../../../../../src/shared/storage/memory";
import type { WorkspaceStore } from "../../../../../src/shared/storage/stores";
import { unsavedTexts } from "../../../../../src/shared/storage/unsaved-texts";
import { Notices } from "../../../../../src/web/ui/common/notices.svelte";
import { Editor } from "../../../../../src/web/ui/editor/editor.svelte";

const lesson = "images/flask";

function browser() {
    const values = new Map<string, string>();
    const local = {
        getItem: (key: string) => values.get(key) ?? null,
        setItem: (key: string, text: string) => void values.set(key, text),
        removeItem: (key: string) => void values.delete(key),
    };
    const store: WorkspaceStore = {
        ...createMemoryStorage().workspace,
        unsaved: key => unsavedTexts(() => local, key),
    };
    return { store, local };
}

async function load(store: WorkspaceStore) {
    const workspace = await createWorkspace({ lesson, start: { "app.py": { file: { contents: "start" } } }, store });
    const editor = new Editor(workspace, new Notices(), () => false, vi.fn());
    const stop = editor.start();
    onTestFinished(stop);
    await editor.show("app.py");
    await workspace.idle();
    const stored = async () => new TextDecoder().decode((await store.load(lesson))!.get("app.py"));
    return { workspace, editor, file: editor.active!, stored, stop };
}

/** The page goes without any event, before its autosave. */
async function typeAndCrash(store: WorkspaceStore, text: string): Promise<void> {
    const { editor, file, stop } = await load(store);
    vi.useFakeTimers();
    editor.edited(file, text);
    vi.useRealTimers();
    stop();
}

const asksBeforeLeaving = () => !dispatchEvent(new Event("beforeunload", { cancelable: true }));

afterEach(() => vi.restoreAllMocks());

test("the next page saves what was typed", async () => {
    const { store } = browser();
    await typeAndCrash(store, "typed");
    const { file, stored } = await load(store);
    await expect.poll(stored).toBe("typed");
    expect(file.text).toBe("typed");
    await expect.poll(() => store.unsaved!(lesson)!.read()).toEqual([]);
});

test.each([
    ["changed", encodeText("from another computer")],
    ["removed", undefined],
])("if the file was %s meanwhile, the student decides, however often they reload", async (kind, bytes) => {
    const { store } = browser();
    await typeAndCrash(store, "typed");
    await (bytes ? store.put(lesson, "app.py", bytes) : store.remove(lesson, "app.py"));
    await load(store);
    const { editor, file, stored } = await load(store);
    expect(file).toMatchObject({ text: "typed", conflict: { kind } });
    expect((await store.load(lesson))!.get("app.py")).toEqual(bytes);
    await editor.resolve(file, "mine");
    expect(await stored()).toBe("typed");
});

test("the browser asks before leaving only if the text is stored nowhere", async () => {
    const { store, local } = browser();
    const { editor, file } = await load(store);
    editor.edited(file, "typed");
    expect(asksBeforeLeaving()).toBe(false);

    vi.spyOn(console, "warn").mockImplementation(() => undefined);
    vi.spyOn(local, "setItem").mockImplementation(() => {
        throw new DOMException("Full.", "QuotaExceededError");
    });
    editor.edited(file, "typed more");
    expect(asksBeforeLeaving()).toBe(true);
    await editor.saveAll();
    expect(asksBeforeLeaving()).toBe(false);

    vi.spyOn(store, "put").mockRejectedValue(new DrydockError("storage.full", "Full.", ""));
    editor.edited(file, "and more");
    await editor.saveAll();
    expect(asksBeforeLeaving()).toBe(true);
});
