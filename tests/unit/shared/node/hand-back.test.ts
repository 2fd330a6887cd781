import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import type * as promises from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import type * as account from "../../../../src/shared/node/account";
import { handBack } from "../../../../src/shared/node/hand-back";
import { cacheFolder } from "../../../../src/shared/node/cache";

const host = vi.hoisted(() => ({
    invoker: undefined as account.Account | undefined,
    /** Owners are simulated, so that the tests need no root: every file is root's until it is given away. */
    owners: new Map<string, number>(),
}));
vi.mock("../../../../src/shared/node/account", async original => ({
    ...(await original<typeof account>()),
    invokingUser: () => host.invoker,
}));
vi.mock("node:fs/promises", async original => {
    const real = await original<typeof promises>();
    return {
        ...real,
        lstat: async (path: string) => Object.assign(await real.lstat(path), { uid: host.owners.get(path) ?? 0 }),
        lchown: async (path: string, uid: number) => void host.owners.set(path, uid),
    };
});

let top: string;
let home: string;

function write(path: string, content = ""): string {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content, { mode: 0o755 });
    return path;
}

beforeEach(() => {
    top = mkdtempSync(join(tmpdir(), "drydock-hand-back-"));
    home = join(top, "ada");
    const unset = /^(DRYDOCK_CACHE|XDG_.*)$/i;
    for (const name of Object.keys(process.env)) if (unset.test(name)) vi.stubEnv(name, undefined);
});

afterEach(() => {
    host.invoker = undefined;
    host.owners.clear();
    vi.restoreAllMocks();
    vi.unstubAllEnvs();
    rmSync(top, { recursive: true });
});

describe("sudo npm start", () => {
    beforeEach(() => {
        vi.stubEnv("HOME", join(top, "root"));
        host.invoker = { uid: 1000, gid: 1000, home };
    });

    test("the cache is the invoking user's, unless only root's has images", () => {
        expect(cacheFolder()).toBe(join(home, ".cache/drydock"));
        write(join(top, "root/.cache/drydock/images/current"));
        expect(cacheFolder()).toBe(join(top, "root/.cache/drydock"));
        write(join(home, ".cache/drydock/images/current"));
        expect(cacheFolder()).toBe(join(home, ".cache/drydock"));
    });

    test("a tree and its parents are handed back, but no link's target and no unfinished stage", async () => {
        const stages = join(cacheFolder(), "stages");
        write(join(stages, "kernel/bzImage"));
        write(join(stages, "disk.part/etc/shadow"));
        write(join(cacheFolder(), "other"));
        symlinkSync(dirname(write(join(top, "outside/file"))), join(stages, "link"));
        await handBack(stages);
        expect([...host.owners.keys()].map(path => relative(home, path)).sort()).toEqual([
            ".cache",
            ".cache/drydock",
            ".cache/drydock/stages",
            ".cache/drydock/stages/kernel",
            ".cache/drydock/stages/kernel/bzImage",
            ".cache/drydock/stages/link",
        ]);
        expect(new Set(host.owners.values())).toEqual(new Set([1000]));
    });

    test("without sudo nothing changes its owner", async () => {
        host.invoker = undefined;
        await handBack(write(join(cacheFolder(), "file")));
        expect(host.owners.size).toBe(0);
    });
});
