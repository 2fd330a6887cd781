/** A new kind of machine gets a row here. Those that need an engine are in sandboxes/contract.test.ts. */
// @module-tag slow
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stagesFolder } from "../../src/shared/node/cache";
import { createNodeMachine } from "../../src/machine/emulator/node/node-machine";
import { NativeMachine } from "../../src/machine/native/native-machine";
import { TestGateway } from "../gateway/test-gateway";
import { onTestFinished } from "vitest";
import { currentImage } from "../../src/image/store/current-image";
import type { Machine } from "../../src/machine/machine";
import { machineContract } from "./contract";
import { imageBase } from "./machine";

const kinds: Record<string, () => Promise<Machine>> = {
    async emulator() {
        const pointsFolder = mkdtempSync(join(tmpdir(), "drydock-contract-"));
        onTestFinished(() => rmSync(pointsFolder, { recursive: true, force: true }));
        return createNodeMachine({ image: { base: await imageBase() }, pointsFolder });
    },
    native: async () => new NativeMachine({ image: await currentImage(), disks: stagesFolder() }),
    async gateway() {
        const server = await new TestGateway().listen();
        onTestFinished(server.close);
        return server.machine();
    },
};

for (const [kind, create] of Object.entries(kinds)) machineContract(kind, create);
