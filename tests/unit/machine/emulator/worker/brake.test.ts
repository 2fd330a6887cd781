import { expect, test } from "vitest";
import { deferred } from "../../../../../src/shared/async/deferred";
import { Brake } from "../../../../../src/machine/emulator/worker/brake";

/** As v86: the promise of `pause` never resolves if `run` is called before the CPU has stopped. */
function fakeCpu() {
    const turns: string[] = [];
    let stopping: ReturnType<typeof deferred<void>> | undefined;
    return {
        turns,
        stop: () => {
            turns.push("stands still");
            stopping!.resolve();
            stopping = undefined;
        },
        run: async () => {
            expect(stopping).toBeUndefined();
            turns.push("runs");
        },
        pause: async () => {
            if (turns.at(-1) === "stands still") return;
            stopping = deferred<void>();
            await stopping.promise;
        },
    };
}
const settle = () => new Promise<void>(resolve => setImmediate(resolve));

test("the CPU runs on when the last one lets go", async () => {
    const cpu = fakeCpu();
    const brake = new Brake(cpu);
    const first = brake.hold();
    await settle();
    cpu.stop();
    const release = await first;
    const releaseOther = await brake.hold();
    await release();
    await release();
    expect(cpu.turns).toEqual(["stands still"]);
    await releaseOther();
    expect(cpu.turns).toEqual(["stands still", "runs"]);
});

test("it is never told to run while it is stopping", async () => {
    const cpu = fakeCpu();
    const brake = new Brake(cpu);
    const waiting = brake.hold().then(release => release());
    const saving = brake.hold();
    await settle();
    expect(cpu.turns).toEqual([]);
    cpu.stop();
    const release = await saving;
    await waiting;
    expect(cpu.turns).toEqual(["stands still"]);
    await release();
    expect(cpu.turns).toEqual(["stands still", "runs"]);
});
