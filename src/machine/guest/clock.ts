import type { Agent } from "../agent/agent";
import type { Stop } from "../../shared/async/lifetime";
import type { Machine } from "../machine";
import { watchFreezes, watchWallClock } from "./wall-clock";

export type SetClock = (agent: Pick<Agent, "setTime" | "exec">, milliseconds: number) => Promise<void>;

export const setClock: SetClock = (agent, milliseconds) => agent.setTime(milliseconds);

/** Never sets it back. Some servers' timers would stand still until the clock had caught up. */
export const advanceClock: SetClock = async (agent, milliseconds) => {
    const began = performance.now();
    const { stdout } = await agent.exec(["date", "+%s%3N"]);
    // the guest's clock runs on while it responds, so a small difference may be none
    const took = performance.now() - began;
    if (milliseconds > Number(stdout) + took) await agent.setTime(Math.round(milliseconds + took));
};

/** How the clock of a VM with this kind of cluster is set. */
export const clockSetterFor = (cluster: { clockOnlyAdvances?: boolean } | undefined): SetClock =>
    cluster?.clockOnlyAdvances ? advanceClock : setClock;

/** Sets the guest's time of day again after the VM was frozen, the computer has slept, or its clock was set. */
export function followClock(machine: Pick<Machine, "subscribe">, agent: Parameters<SetClock>[0], set: SetClock): Stop {
    const follow = (): void =>
        // a dead machine reports itself through its state
        void set(agent, Date.now()).catch((thrown: unknown) =>
            console.warn("The guest's clock could not be set.", thrown),
        );
    const stops = [watchWallClock(follow), watchFreezes(machine, follow)];
    return () => stops.forEach(stop => stop());
}
