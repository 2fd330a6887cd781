import { setImmediate } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { SandboxRouter, type RoutedWork } from "../../../../src/authoring/solve/sandbox-router";
import { playground } from "../../../../src/course/format/playground/playground";
import type { SandboxMachine } from "../../../../src/machine/sandbox-machines";
import type { SandboxOffer } from "../../../../src/shared/domain/sandbox-offer";

const lesson = { ...playground, introduction: "Add a delay with netem." };
const FIT: SandboxOffer = { features: ["netem"], memory: 2048 };
const UNFIT: SandboxOffer = { features: [], memory: 2048 };

function server(first: SandboxOffer, later = first) {
    const machine = { offer: later, start: vi.fn(), stop: vi.fn() };
    const router = new SandboxRouter({ offer: first, create: () => machine as unknown as SandboxMachine }, 1);
    return { machine, router };
}

const work: RoutedWork<string> = {
    onSandboxes: start => start(lesson).then(() => "sandbox"),
    inVm: async why => `VM: ${why}`,
};

test("a lesson that fits runs on a sandbox", async () => {
    expect(await server(FIT).router.run(work)).toBe("sandbox");
});

test("one that does not goes to the VM with the reason, and starts no sandbox", async () => {
    const { machine, router } = server(UNFIT);
    expect(await router.run(work)).toMatch(/^VM: .*netem/);
    expect(machine.start).not.toHaveBeenCalled();
});

test("no result counts from a node that lacks what the first one had", async () => {
    const { machine, router } = server(FIT, UNFIT);
    const result = await router.run({ ...work, onSandboxes: start => start(lesson).then(String, () => "failed") });
    expect(result).toMatch(/^VM: .*netem/);
    expect(machine.stop).toHaveBeenCalledOnce();
});

test("a sandbox that does not start is an error, and is removed", async () => {
    const { machine, router } = server(FIT);
    machine.start.mockRejectedValue(new Error("no space left"));
    await expect(router.run(work)).rejects.toThrow("no space left");
    expect(machine.stop).toHaveBeenCalledOnce();
});

test("VMs wait for room on this computer", async () => {
    const { router } = server(UNFIT);
    let running = 0;
    const inVm = async (): Promise<string> => {
        running++;
        await setImmediate();
        return String(running--);
    };
    expect(await Promise.all([1, 2, 3].map(() => router.run({ ...work, inVm })))).toEqual(["1", "1", "1"]);
});
