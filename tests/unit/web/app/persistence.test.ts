// @vitest-environment happy-dom
import { afterEach, expect, test, vi } from "vitest";
import { storageRisk, warnAboutStorage } from "../../../../src/web/app/offline/persistence";
import { Store } from "../../../../src/shared/state/store";
import type { LessonState } from "../../../../src/course/runner/runner";
import { KeptValues } from "../../../../src/shared/storage/saved-values";

afterEach(() => vi.unstubAllGlobals());

const SAFARI = "Apple Computer, Inc.";
const passed = { finished: false, steps: { one: { kind: "passed" as const, results: [], attempts: 1, at: 1 } } };

function browser(persists: boolean, vendor = "Google Inc.") {
    const persist = vi.fn(async () => persists);
    vi.stubGlobal("navigator", { vendor, storage: { persist, persisted: async () => false } });
    const kept = new KeptValues(() => undefined);
    const said: string[] = [];
    /** Opens a lesson, which then gets into this state. */
    const reach = async (state: Pick<LessonState, "finished" | "steps">): Promise<void> => {
        const lesson = new Store<typeof state>({ finished: false, steps: {} });
        warnAboutStorage(lesson, { kept, notices: { say: text => void said.push(text) }, backUp: () => undefined });
        lesson.set(state);
        await new Promise(resolve => setTimeout(resolve));
    };
    return { persist, said, reach };
}

test("a refusal to persist is mentioned once, when a lesson is finished", async () => {
    const { said, reach } = browser(false);
    await reach(passed);
    expect(said).toEqual([]);
    await reach({ ...passed, finished: true });
    await reach({ ...passed, finished: true });
    expect(said).toEqual([expect.stringContaining("when the disk is nearly full")]);
});

test("Safari's seven days are mentioned at the first passed step", async () => {
    const { said, reach } = browser(false, SAFARI);
    await reach(passed);
    expect(said).toEqual([expect.stringContaining("seven days")]);
});

test("a browser that persists gives no cause for a warning", async () => {
    const { said, reach, persist } = browser(true);
    await reach({ ...passed, finished: true });
    expect([persist.mock.calls.length, said]).toEqual([1, []]);
});

test("opening the dialog does not make Firefox prompt", async () => {
    const { persist } = browser(true);
    expect(await storageRisk({ ask: false })).toBeDefined();
    expect(persist).not.toHaveBeenCalled();
});
