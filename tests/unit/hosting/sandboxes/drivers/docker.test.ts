import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { sandboxSettings } from "../../../../../src/cli/sandboxes";
import { DockerDriver } from "../../../../../src/hosting/sandboxes/drivers/docker";

test("a runtime that Podman would ignore is refused", async () => {
    const folder = mkdtempSync(join(tmpdir(), "drydock-podman-"));
    const reply = JSON.stringify({ Id: "1", Components: [{ Name: "Podman Engine" }] });
    const server = createServer((_, response) => response.end(reply)).listen(join(folder, "socket"));
    onTestFinished(() => {
        server.close();
        rmSync(folder, { recursive: true });
    });
    const driver = new DockerDriver(`unix://${folder}/socket`);
    const spec = { ...sandboxSettings("serve", { sandboxes: "docker" })!.spec, fingerprint: "" };
    expect(await driver.create("a", "a-0", spec)).toBe(true);
    await expect(driver.create("a", "a-1", { ...spec, runtime: "kata" })).rejects.toThrow("cannot choose a runtime");
});
