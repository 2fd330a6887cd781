/** The portable folder with a site of a few lines, started as a user starts it. */
import { spawn, spawnSync, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from "vitest";
import { announcement } from "../../../../src/cli/commands/serve-site";
import { PORTABLE_MAIN } from "../../../../src/cli/commands/site/site-portable";
import { fingerprintOf } from "../../../../src/shared/node/file-hash";
import { bundleServer } from "../../../../src/hosting/portable/bundle-server";
import type { System } from "../../../../src/hosting/portable/runtimes/pins";
import { writePortable } from "../../../../src/hosting/portable/write-portable";

const top = mkdtempSync(join(tmpdir(), "drydock-portable-"));
const folder = join(top, "Ada's stick (1) & $more");
const temporary = join(top, "temporary");
const system = `linux-${process.arch}` as System;
const runtime = join(folder, "portable/runtimes", system, "node");

const published: Record<string, string> = {
    "index.html": "the page",
    "config.json": JSON.stringify({ previewOrigins: ["https://elsewhere.test"], own: 1 }),
    "vm/image.json": JSON.stringify({ id: "abc" }),
    "vm/bases/old.json": "{}",
    "courses/mine/index.json": "{}",
};

function write(path: string, content: string | Uint8Array): void {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
}

function publish(contents: Record<string, string>): void {
    for (const [path, content] of Object.entries(contents)) write(join(folder, path), content);
    const files = Object.fromEntries(
        Object.entries(contents).map(([path, content]) => [path, fingerprintOf(Buffer.from(content))]),
    );
    const site = { format: 1, id: "1", version: "9", image: "abc", packs: [], courses: ["mine"], files, earlier: {} };
    write(join(folder, "site.json"), JSON.stringify(site));
}

beforeAll(async () => {
    publish(published);
    write(join(folder, "grades.csv"), "private");
    mkdirSync(temporary);
    // stands in for 120 MB, and tells from where it was run
    const executable = Buffer.from(`#!/bin/sh\necho "$0" >"${top}/ran"\nexec "${process.execPath}" "$@"\n`);
    const node = { version: "22.0.0", executable, licence: Buffer.from("MIT"), origin: "this test" };
    await writePortable(folder, PORTABLE_MAIN, new Map([[system, node]]));
});

let child: ChildProcess | undefined;
afterEach(() => void child?.kill());
afterAll(() => rmSync(top, { recursive: true }));

const env = { PATH: "/usr/bin:/bin", TMPDIR: temporary };

async function start(): Promise<string> {
    const argv = [join(folder, "start-linux.sh"), "--host", "127.0.0.1", "--port", "0", "--json"];
    child = spawn("sh", argv, { cwd: "/", env, stdio: ["ignore", "pipe", "inherit"] });
    for await (const line of createInterface({ input: child.stdout! }))
        return (JSON.parse(line) as { url: string }).url;
    throw new Error("the server printed no address");
}

test("serves what the site publishes, also after an update, and nothing else in the folder", async () => {
    const url = await start();
    const status = async (path: string) => (await fetch(url + path)).status;
    expect(readFileSync(join(top, "ran"), "utf8")).toBe(`${runtime}\n`);
    const page = await fetch(url);
    expect(await page.text()).toBe("the page");
    expect(page.headers.get("Content-Security-Policy")).toContain("frame-ancestors 'none'");
    expect(await (await fetch(`${url}config.json`)).json()).toMatchObject({
        own: 1,
        previewOrigins: [],
        image: "abc",
        version: "9",
        courses: ["mine"],
    });
    for (const path of [...Object.keys(published), "site.json"]) expect(await status(path), path).toBe(200);
    for (const path of ["grades.csv", "portable/server.mjs", "start-linux.sh", "%", "constructor", "new.txt"])
        expect(await status(path), path).toBe(404);
    publish({ ...published, "new.txt": "new" });
    expect(await status("new.txt")).toBe(200);
});

test("runs a copy of a runtime that cannot be executed in place, and removes it", async () => {
    const { mode } = statSync(runtime);
    chmodSync(runtime, 0o444);
    onTestFinished(() => chmodSync(runtime, mode));
    expect((await fetch(await start())).status).toBe(200);
    expect(readFileSync(join(top, "ran"), "utf8")).toContain(temporary);
    child!.kill();
    expect(await once(child!, "exit")).toEqual([0, null]);
    expect(readdirSync(temporary)).toEqual([]);
});

test("a wrong option is explained with a command that exists there", () => {
    const { status, stderr } = spawnSync("sh", [join(folder, "start-linux.sh"), "--port", "x"], { env });
    expect([status, String(stderr)]).toEqual([1, expect.stringContaining("`node portable/server.mjs serve --help`")]);
});

test("says where the runtime came from, and has the licences", () => {
    const read = (path: string) => readFileSync(join(folder, path), "utf8");
    expect(read(`portable/runtimes/${system}/ORIGIN.txt`)).toContain("Node.js 22.0.0, from this test.");
    expect(read(`portable/runtimes/${system}/LICENSE`)).toBe("MIT");
    expect(read("portable/NOTICES.txt")).toMatch(/== drydock [^]*== valibot [^]*Permission is hereby granted/);
    expect(read("start-windows.cmd")).toContain('server.mjs" serve %*\r\n');
});

test("a command that uses SQLite works from the bundle", async () => {
    const out = join(top, "with sqlite");
    for (const [name, content] of await bundleServer(join(import.meta.dirname, "sqlite-main.ts")))
        write(join(out, name), content);
    expect(String(spawnSync(process.execPath, [join(out, "server.mjs")], { cwd: "/" }).stdout)).toBe('{"sum":3}\n');
});

test("the announcement has every address, and warns of another port and of no network", () => {
    const [here, wifi, cable] = ["localhost", "one.test", "two.test"].map(name => `http://${name}:5175/`);
    expect(announcement(here!, [wifi!, cable!], 5173)).toMatch(
        /Students open +http:\/\/one.*\n +or +http:\/\/two.*\n +On this computer +http:\/\/localhost[^]*Port 5173 is in use/,
    );
    expect(announcement(here!, [])).toContain("on no network");
    expect(announcement(here!, undefined)).not.toMatch(/network|Students|in use/);
});
