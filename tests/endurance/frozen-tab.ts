/** Ten minutes in which the VM does not run, as the guest sees them. */
import { expect, test } from "vitest";
import { answers, stillWorks, WEB, type Orchestrator } from "./orchestrator";
import type { PlaygroundMachine } from "./playground-machine";

const SECONDS = 600;

export function testFrozenTab(machine: PlaygroundMachine, cluster: Orchestrator): void {
    const uptime = async () => parseFloat(await machine.vm("cat /proc/uptime"));
    const start = async () => {
        await cluster.create(WEB, 3);
        await answers(machine, WEB);
    };

    // All of the guest's clocks jump, and every heartbeat and timeout is due at once. In a browser that happens only
    // after a short freeze (`hideFreezes`).
    test("frozen tab: it works after the worker has stood still for ten minutes", async () => {
        await start();
        const before = await uptime();
        await machine.target.pause(SECONDS);
        expect((await uptime()) - before).toBeGreaterThanOrEqual(SECONDS);
        await stillWorks(machine, cluster);
    });

    // Sleep stops the monotonic clock too. No timer is due, and the page sets only the time of day (`watchWallClock`).
    test("frozen tab: it works after the computer has slept for ten minutes", async () => {
        await start();
        await machine.vm(`date -s '+${SECONDS} seconds'`);
        await stillWorks(machine, cluster);
    });
}
