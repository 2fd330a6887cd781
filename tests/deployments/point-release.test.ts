/**
 * A fresh clone after a Debian point release, with an empty cache. The mirror cannot be moved ahead, so the clone is moved back:
 * its lock names versions that the mirror has replaced.
 */
// @alone
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, mkdtempSync, openSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { root } from "../../src/shared/node/project";
import { readLock, saveLock } from "../../src/image/builder/pins/lock";
import { copyProject } from "../suites/copy-project";

const LOGS = join(root, "tests/output/point-release");

const earlier = (text: string): string => text.replace(/(?<=deb\d+u)\d+/, update => String(Number(update) - 1));

/** A point release replaces the kernel, base-files, which has its number, and what has had a stable update. */
async function moveBack(lockFile: string): Promise<void> {
    const lock = await readLock(lockFile);
    const { images, kernel, tools, guest, base, archive, files } = lock.debian;
    const moved = new Map<string, string>();
    function move(versions: Record<string, string>, older: (version: string) => string): void {
        for (const [name, version] of Object.entries(versions)) {
            versions[name] = older(version);
            // a file's name has no epoch
            const inName = version.replace(/^\d+:/, "");
            moved.set(
                `${name}=${older(version)}`,
                files[`${name}=${version}`]!.replace(`_${inName}_`, `_${older(inName)}_`),
            );
        }
    }
    for (const versions of [guest, base, archive, tools, ...Object.values(images)]) move(versions, earlier);
    move(kernel, version => `${version}~earlier`);
    lock.debian.files = Object.fromEntries(moved);
    await saveLock(lock, lockFile);
}

test("a fresh clone builds, selects the same jobs, and passes npm test", { timeout: 3 * 3_600_000 }, async () => {
    const [clone, cache] = [copyProject(), mkdtempSync(join(tmpdir(), "drydock-cache-"))];
    onTestFinished(() => {
        for (const folder of [clone, cache]) rmSync(folder, { recursive: true, force: true });
    });
    const inherited = Object.entries(process.env).filter(([name]) => !/^(VITEST|NODE_ENV|TEST$)/.test(name));
    const env = { ...Object.fromEntries(inherited), DRYDOCK_CACHE: cache };
    mkdirSync(LOGS, { recursive: true });
    async function npm(...argv: string[]): Promise<string> {
        const file = join(LOGS, `${argv.slice(0, 3).join("")}.log`);
        const log = openSync(file, "w");
        const [code] = (await once(spawn("npm", argv, { cwd: clone, env, stdio: ["ignore", log, log] }), "close")) as [
            number,
        ];
        closeSync(log);
        const output = readFileSync(file, "utf8");
        expect(code, output.slice(-4_000)).toBe(0);
        return output;
    }

    const lockFile = join(clone, "vm-images/image.lock.json");
    await moveBack(lockFile);
    await npm("run", "drydock", "--", "docs", "--catalogue", "--output", "docs/reference/catalogue.md");
    const [lock, selection] = [readFileSync(lockFile, "utf8"), await npm("test", "--", "--list")];
    const output = await npm("test");
    console.log(output.slice(output.lastIndexOf("\nsuite ")));

    expect(output).toMatch(/^\d+ passed, 0 failed$/m);
    expect(readdirSync(join(cache, "pins"))).not.toEqual([]);
    expect(readFileSync(lockFile, "utf8")).toBe(lock);
    expect(await npm("test", "--", "--list")).toBe(selection);
});
