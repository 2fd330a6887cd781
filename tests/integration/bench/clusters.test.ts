import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { scenarios } from "../../bench/clusters/scenarios";

test("Swarm's recovery ends with the third running task, not with the third that should run", () => {
    const task = (state: string) => ({ Status: { State: state }, DesiredState: "running" });
    const reply = (third: string) => JSON.stringify(["running", "running", third].map(task));
    const script = `third() { echo '${reply("starting")}'; }
        curl() { third; }
        sleep() { echo waited; third() { echo '${reply("running")}'; }; }
        ${scenarios.swarm.recovery}`;
    expect(execFileSync("bash", ["-c", script], { encoding: "utf8", timeout: 20_000 })).toBe("waited\n");
});
