import { expect, test } from "vitest";
import { Brake } from "../../../../../src/machine/emulator/worker/brake";
import { Standstill } from "../../../../../src/machine/emulator/worker/standstill";

function open(reads: number) {
    const log: string[] = [];
    const cpu = { run: async () => void log.push("run"), pause: async () => void log.push("pause") };
    const disk = {
        settled: async () => undefined,
        /** The guest begins another read each time that it runs. */
        get isSettled() {
            return reads-- <= 0;
        },
    };
    return { log, standstill: new Standstill(new Brake(cpu), disk) };
}

test("the guest runs on until none of its reads is under way", async () => {
    const { log, standstill } = open(2);
    expect(await standstill.during(async () => log.push("work"))).toBe(6);
    expect(log).toEqual(["pause", "run", "pause", "run", "pause", "work", "run"]);
});

test("one at a time, and the guest runs on after a failure", async () => {
    const { log, standstill } = open(0);
    const first = standstill.during(() => Promise.reject(new Error("no room")));
    await expect(standstill.during(async () => 1)).rejects.toMatchObject({ code: "vm.saving" });
    await expect(first).rejects.toThrow("no room");
    expect(log).toEqual(["pause", "run"]);
    expect(await standstill.during(async () => 2)).toBe(2);
});
