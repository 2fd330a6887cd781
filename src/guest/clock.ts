import type { Agent } from "../agent/agent";

export type SetClock = (agent: Pick<Agent, "setTime" | "exec">, milliseconds: number) => Promise<void>;

export const setClock: SetClock = (agent, milliseconds) => agent.setTime(milliseconds);

/** Never sets it back. Kafka's timers would stand still until the clock had caught up. */
export const advanceClock: SetClock = async (agent, milliseconds) => {
    const began = performance.now();
    const { stdout } = await agent.exec(["date", "+%s%3N"]);
    // the guest's clock runs on while it responds, so a small difference may be none
    const took = performance.now() - began;
    if (milliseconds > Number(stdout) + took) await agent.setTime(Math.round(milliseconds + took));
};
