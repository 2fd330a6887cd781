// @module-tag slow
// @packs memcached
/** A lesson whose pack the image lacks, on the real server with its real build process. */
import { execFile, spawn, type ChildProcessByStdio } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { cacheFolder, stagesFolder } from "../../src/shared/node/cache";
import { root } from "../../src/shared/node/project";
import { shareFolder } from "../../src/image/builder/formats/chunks";
import { ensurePage } from "../../src/hosting/server/page";
import { baseIdOf } from "../../src/machine/image/base";
import { parseManifest } from "../../src/machine/image/manifest";
import { openBrowser, type Browser } from "../browser/chromium";
import { Student } from "../browser/student";
import { SLOW } from "./visit";

const DRYDOCK = join(root, "src/cli/bootstrap.mjs");
let cache: string;
let server: ChildProcessByStdio<null, Readable, null>;
let browser: Browser;
let url: string;

beforeAll(async () => {
    // a cache of hard links that lacks the pack's last stages
    cache = mkdtempSync(join(cacheFolder(), "test-packs-"));
    mkdirSync(join(cache, "stages"));
    for (const name of readdirSync(stagesFolder()))
        if (
            /^(base|compressed-base|prefetch|pack|hub)-.*[0-9a-f]{20}$/.test(name) &&
            !name.startsWith("pack-memcached-")
        )
            await shareFolder(join(stagesFolder(), name), join(cache, "stages", name));
    const env = { ...process.env, DRYDOCK_CACHE: cache };
    await ensurePage();
    await promisify(execFile)(process.execPath, [DRYDOCK, "image", "build", "core"], { env });
    // in a session of its own, the low-priority build does not compete with the other tests
    server = spawn(process.execPath, [DRYDOCK, "serve", "--port", "0", "--json"], {
        env,
        detached: true,
        stdio: ["ignore", "pipe", "inherit"],
    });
    const [line] = (await once(createInterface({ input: server.stdout }), "line")) as [string];
    ({ url } = JSON.parse(line) as { url: string });
    browser = await openBrowser();
});

afterAll(async () => {
    await browser?.close();
    if (server?.kill("SIGTERM")) await once(server, "close");
    rmSync(cache, { recursive: true, force: true });
});

const served = async () => parseManifest(await (await fetch(`${url}vm/image.json`)).text());

test("the lesson has its pack built and shows the progress; the pull then works in the VM that is running", async () => {
    const before = await served();
    expect(before.packs!.map(pack => pack.name)).not.toContain("memcached");
    const page = browser.context.pages()[0] ?? (await browser.context.newPage());
    const student = new Student(page);
    const strip = page.getByRole("region", { name: "Packs being built" });
    const shown = strip.getByText("The server is building memcached").waitFor({ timeout: SLOW });
    await Promise.all([student.open(url, "containers/images"), shown]);

    expect((await student.type("docker run --rm memcached:1.6 memcached -V")).code).toBe(0);
    await expect.poll(() => student.terminalText()).toMatch(/^memcached 1\.6/m);
    await strip.waitFor({ state: "hidden", timeout: SLOW });
    const after = await served();
    expect(after.packs!.map(pack => pack.name)).toContain("memcached");
    expect(baseIdOf(after)).toBe(baseIdOf(before));
});
