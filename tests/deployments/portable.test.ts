// @packs apt node nginx redis registry memcached etcd nats labstore
/** The portable folder as on a FAT stick: read-only, without execute bits, served without root at a plain-http name. */
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { root } from "../../src/shared/node/project";
import { CLASSROOM, openBrowser } from "../browser/chromium";
import { completeCap, completeFlask } from "./lessons";
import { run, serving, unprivileged, type Serving } from "./programs";

const top = mkdtempSync(join(tmpdir(), "drydock-portable-"));
const folder = join(top, "Ada's stick (week 1)");
const temporary = join(top, "temporary");
let server: Serving | undefined;

beforeAll(async () => {
    chmodSync(top, 0o755);
    const drydock = [process.execPath, "--import", "tsx", join(root, "src/cli/main.ts")];
    console.log(
        await run([...drydock, "site", folder, "--no-build", "--portable", "--systems", "linux-x64"], { cwd: root }),
    );
    await run(["chmod", "-R", "a-wx,a+rX", folder], { cwd: top });
    mkdirSync(temporary);
    chmodSync(temporary, 0o777);
    const start = ["sh", join(folder, "start-linux.sh"), "--host", "127.0.0.1", "--port", "0", "--json"];
    server = await serving(unprivileged(start), { cwd: "/", env: { PATH: "/usr/bin:/bin", TMPDIR: temporary } });
});

afterAll(async () => {
    await server?.stop();
    await run(["chmod", "-R", "u+w", top], { cwd: "/" });
    rmSync(top, { recursive: true });
});

// the start file falls back to an installed Node.js without a word, and keeps its copy only if that runs
test("the server runs on a copy of the folder's own Node.js", () => {
    expect(readdirSync(temporary)).toContainEqual(expect.stringMatching(/^drydock-node\./));
});

test.each([
    ["Flask", completeFlask],
    ["CAP", completeCap],
])("a student completes the %s lesson", async (_name, complete) => {
    const browser = await openBrowser();
    try {
        const page = await browser.context.newPage();
        await complete(page, server!.url.replace("127.0.0.1", CLASSROOM));
        expect(await page.evaluate(() => isSecureContext)).toBe(false);
        expect(server!.said()).toBe("");
    } finally {
        await browser.close();
    }
});
