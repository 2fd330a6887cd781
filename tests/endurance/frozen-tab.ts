/** The browser freezes the tab, or the computer sleeps, while an app runs in the cluster. */
import { test } from "vitest";
import { freezeTab, SHORT_FREEZE, stopProcess, suspendComputer } from "../machine/frozen-tab";
import { answers, stillWorks, WEB, type Orchestrator } from "./orchestrator";
import type { PlaygroundMachine } from "./playground-machine";

export const TEN_MINUTES = 600;

export async function survives(
    machine: PlaygroundMachine,
    cluster: Orchestrator,
    disturb: () => Promise<void> | void,
): Promise<void> {
    machine.discardAfterTest();
    await cluster.create(WEB, 3);
    await answers(machine, WEB);
    await disturb();
    await stillWorks(machine, cluster);
}

export function testFrozenTab(machine: PlaygroundMachine, cluster: Orchestrator): void {
    test("frozen tab: it works after a freeze of ten minutes", () =>
        survives(machine, cluster, () => freezeTab(machine.vm, TEN_MINUTES)));

    // All of the guest's clocks jump, and every heartbeat and timeout in that time is due at once.
    test("frozen tab: it works after a short freeze, which its timers count", () =>
        survives(machine, cluster, () => stopProcess(SHORT_FREEZE)));

    test("frozen tab: it works after the computer has slept for ten minutes", () =>
        survives(machine, cluster, () => suspendComputer(machine.vm, TEN_MINUTES)));
}
