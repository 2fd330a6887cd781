import { expect, test, vi } from "vitest";
import { saveAgain } from "../../../../../src/web/app/lesson/save-again";
import { createEngine } from "../../../../../src/course/runner/lesson-runner";
import { createMemoryStorage } from "../../../../../src/shared/storage/memory";
import { createWorkspace } from "../../../../../src/course/workspace/create-workspace";
import { makeLesson, makeStep, passes } from "../../ui/fakes";

const lesson = makeLesson([makeStep("write"), makeStep("build")], { "app.py": "first" });

async function afterClearing() {
    const storage = createMemoryStorage();
    const engine = await createEngine({ lesson, progress: storage.progress, check: passes });
    const workspace = await createWorkspace({ lesson: lesson.id, start: lesson.start, store: storage.workspace });
    await engine.check("write");
    await workspace.write("mine.txt", "mine");
    await Promise.all([engine.idle(), workspace.idle()]);
    await Promise.all([storage.progress.clear(lesson.id), storage.workspace.clear(lesson.id)]);
    const keeper = { keepAgain: vi.fn() };
    const told: string[] = [];
    const parts = { lessons: [{ engine, workspace }], keeper, tell: ({ message }: Error) => void told.push(message) };
    return { storage, workspace, keeper, told, parts };
}

test("files, progress and machine are stored again, and the student is told", async () => {
    const { storage, workspace, keeper, told, parts } = await afterClearing();
    await saveAgain({ ...parts, storage });
    await workspace.idle();
    expect([...(await storage.workspace.load(lesson.id))!.keys()].sort()).toEqual(["app.py", "mine.txt"]);
    expect(await storage.progress.load(lesson.id)).toMatchObject({ passed: { write: { attempts: 1 } } });
    expect(keeper.keepAgain).toHaveBeenCalledOnce();
    expect(told).toEqual(["The browser has removed everything that this site had stored."]);
});

test("a database that was only closed is left as it is", async () => {
    const { storage, workspace, keeper, told, parts } = await afterClearing();
    for (const [path, bytes] of workspace.contents()) await storage.workspace.put(lesson.id, path, bytes);
    await saveAgain({ ...parts, storage });
    expect([keeper.keepAgain.mock.calls, told]).toEqual([[], []]);
});

test("a browser that stores nothing any more is named too", async () => {
    const { storage, told, parts } = await afterClearing();
    const progress = { ...storage.progress, save: () => Promise.reject(new Error("blocked")) };
    await saveAgain({ ...parts, storage: { ...storage, progress } });
    expect(told).toEqual([expect.stringContaining("does not let it store anything now")]);
});
