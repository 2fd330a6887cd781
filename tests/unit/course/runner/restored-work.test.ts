import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { LiveEngine } from "../../../../src/course/runner/runner";
import { asking, GradedLesson, stepOf } from "./graded-lesson";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const next = stepOf("db", { needs: ["web"] });
const lost = ["docker run -d --name web nginx"];

/** After a reload into a checkpoint from 900, just before the step passed. */
async function reloaded(graded: GradedLesson): Promise<LiveEngine> {
    const engine = await graded.open();
    engine.inMachine(1, [{ from: 900, to: 2_000 }]);
    return engine;
}

async function looks(engine: LiveEngine): Promise<readonly string[]> {
    engine.checkSoon();
    await vi.runAllTimersAsync();
    await engine.idle();
    return engine.state.lost;
}

async function passedWithContainer(): Promise<GradedLesson> {
    const graded = new GradedLesson([stepOf("web"), next]);
    graded.containers.add("web");
    const engine = await graded.open();
    await engine.check("web");
    await engine.idle();
    return graded;
}

test("containers that the checkpoint has are never called lost, also when they are removed later", async () => {
    const graded = await passedWithContainer();
    const engine = await reloaded(graded);
    expect([engine.state.lost, await looks(engine)]).toEqual([[], []]);
    graded.containers.clear();
    expect(await looks(await reloaded(graded))).toEqual([]);
});

test("containers that it lacks are", async () => {
    const graded = await passedWithContainer();
    graded.containers.clear();
    expect(await looks(await reloaded(graded))).toEqual(lost);
});

test.each([
    [800, []],
    [950, lost],
])("without a check of the VM, the last change at %i decides", async (at, expected) => {
    const graded = new GradedLesson([asking("web", {}, { accept: ["yes"] }), next]);
    const engine = await graded.open();
    engine.commandEnded({ command: "docker run --name web -d nginx", code: 0, at, terminal: 1 });
    engine.commandEnded({ command: "docker ps", code: 0, at: 990, terminal: 1 });
    engine.answer("web", "yes");
    await engine.check("web");
    await engine.idle();
    expect((await reloaded(graded)).state.lost).toEqual(expected);
});
