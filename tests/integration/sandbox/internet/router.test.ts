/** The install scripts that the router makes up, run by a real shell. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { Bundle } from "../../../../src/sandbox/internet/internet";
import { createInternet, type InternetOptions } from "../../../../src/sandbox/internet/router";
import { clientOf, makeBundle } from "../../../unit/sandbox/internet/hub/fixtures";

function make(options: InternetOptions = {}) {
    const hub = makeBundle();
    const bundle: Bundle = { open: path => hub.bundle.open(path.replace(/^internet\//, "")) };
    const internet = createInternet(bundle, options);
    return { hub, internet, ...clientOf(internet) };
}

describe("hosts", () => {
    test.each([
        ["https://deb.nodesource.example/setup_20.x", "FROM node:20-slim"],
        ["https://sh.example.org/", "python.lab"],
        ["https://raw.example.com/tool/master/install.sh", "python.lab"],
    ])("%s: a script that says why it does nothing", async (url, expected) => {
        const script = await (await make().internet(new Request(url))).text();
        const { status, stdout, stderr } = spawnSync("/bin/sh", { input: script, encoding: "utf8" });
        expect([status, stdout]).toEqual([1, ""]);
        expect(stderr).toMatch(new RegExp(`^${new URL(url).hostname.replaceAll(".", "\\.")} is not available`));
        expect(stderr).toContain(expected);
    });

    test.each(["https://get.docker.com/", "http://get.docker.com"])(
        "%s: a script that says Docker is there",
        async url => {
            const answer = await make().internet(new Request(url));
            expect(answer.status).toBe(200);
            const script = await answer.text();
            const folder = mkdtempSync(join(tmpdir(), "drydock-installer-"));
            const run = (path: string) =>
                execFileSync("/bin/sh", { input: script, encoding: "utf8", env: { PATH: path } });
            try {
                expect(run(folder)).toContain("on the machine that runs this container");
                writeFileSync(join(folder, "docker"), "#!/bin/sh\necho Docker version 26.1\n", { mode: 0o755 });
                expect(run(folder)).toBe(
                    "Docker is installed already and its engine is running: Docker version 26.1. Go on with your next command.\n",
                );
            } finally {
                rmSync(folder, { recursive: true });
            }
        },
    );
});
