/** The kernel's modules, which the guest loads on demand. */
// @module-tag slow
import { expect, onTestFinished, test } from "vitest";
import { startMachine } from "./machine";

test("modprobe waits for a module that another process is loading", async () => {
    const machine = await startMachine();
    onTestFinished(() => machine.stop());
    const load = "for i in 1 2 3 4 5 6 7 8; do (modprobe $m; cat /sys/module/$m/initstate) 2>&1 & done; wait";
    const script = `for m in ip_vs sch_netem vxlan xt_recent sch_htb xt_hashlimit; do ${load}; done`;
    expect((await machine.agent.exec(["sh", "-c", script])).stdout).toBe("live\n".repeat(48));
});
