// @module-tag slow
import { onTestFinished } from "vitest";
import { sandboxSettings } from "../../../src/cli/sandboxes";
import { openPool } from "../../../src/hosting/sandboxes/open";
import { PooledMachine } from "../../../src/hosting/sandboxes/pooled-machine";
import { startEngine } from "../../sandboxes/docker-engine";
import { newGroup, serveSandboxes, shared } from "../../sandboxes/fixtures";
import { studentMachine } from "../../sandboxes/student";
import { machineContract } from "../contract";

const engine = shared(startEngine);

machineContract("sandbox", async () => {
    const settings = sandboxSettings("solve", {
        sandboxes: "docker",
        "sandbox-group": newGroup(),
        "sandbox-pool": "0",
    })!;
    const { pool } = await openPool(
        { ...settings, driver: { kind: "docker", host: (await engine()).host } },
        console.error,
    );
    onTestFinished(() => pool.close());
    return new PooledMachine(pool);
});

machineContract("sandbox behind a gateway", async () => studentMachine((await serveSandboxes(await engine())).link));
