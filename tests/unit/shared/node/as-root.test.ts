import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import type * as promises from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import type * as account from "../../../../src/shared/node/account";
import { asRoot, handBack } from "../../../../src/shared/node/as-root";
import { cacheFolder } from "../../../../src/shared/node/cache";

const host = vi.hoisted(() => ({
    sudo: undefined as string | undefined,
    invoker: undefined as account.Account | undefined,
    /** Owners are simulated, so that the tests need no root: every file is root's until it is given away. */
    owners: new Map<string, number>(),
}));
vi.mock("../../../../src/shared/node/debian-packages", () => ({ findProgram: () => host.sudo }));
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

const runAs = (uid: number): unknown => vi.spyOn(process as { getuid(): number }, "getuid").mockReturnValue(uid);

beforeEach(() => {
    top = mkdtempSync(join(tmpdir(), "drydock-as-root-"));
    home = join(top, "ada");
    const unset = /^(DRYDOCK_CACHE|XDG_.*|npm_config_userconfig|PIP_CONFIG_FILE|GOENV)$/i;
    for (const name of Object.keys(process.env)) if (unset.test(name)) vi.stubEnv(name, undefined);
});

afterEach(() => {
    host.sudo = host.invoker = undefined;
    host.owners.clear();
    vi.restoreAllMocks();
    vi.unstubAllEnvs();
    rmSync(top, { recursive: true });
});

describe("npm start", () => {
    test("root needs no sudo", () => {
        runAs(0);
        expect(asRoot(["node", "builder"])).toEqual(["node", "builder"]);
    });

    test("a user without sudo is told so", () => {
        runAs(1000);
        expect(() => asRoot(["node"])).toThrow(expect.objectContaining({ code: "image.needs-root" }));
    });

    test("the builder has the user's cache and configuration, and no other folder of theirs to write to", () => {
        runAs(1000);
        host.sudo = "sudo";
        vi.stubEnv("HOME", home);
        vi.stubEnv("https_proxy", "http://ada:secret@127.0.0.1:1");
        vi.stubEnv("npm_config_cache", join(home, ".npm"));
        vi.stubEnv("GOMODCACHE", join(home, "modules"));
        const configuration = {
            npm_config_userconfig: write(join(home, ".npmrc")),
            PIP_CONFIG_FILE: write(join(home, ".pip/pip.conf")),
            GOENV: write(join(home, ".config/go/env")),
        };
        const argv = asRoot([process.execPath, "-p", "JSON.stringify(process.env)"]);
        expect(argv.join(" ")).not.toContain("secret");

        // as sudo runs it: with only the variables that it was asked to preserve
        const [sudo, preserve, dashes, program, ...rest] = argv;
        expect([sudo, dashes]).toEqual(["sudo", "--"]);
        const names = preserve!.replace("--preserve-env=", "").split(",");
        const env = Object.fromEntries(names.map(name => [name, process.env[name]]));
        const seen = JSON.parse(spawnSync(program!, rest, { env, encoding: "utf8" }).stdout) as Record<string, string>;
        const ofUser = Object.entries(seen).filter(([, value]) => value.startsWith(home));
        expect(Object.fromEntries(ofUser)).toEqual({ ...configuration, DRYDOCK_CACHE: join(home, ".cache/drydock") });
        expect(seen.https_proxy).toBe(process.env.https_proxy);
        expect(seen.PATH).toContain(process.env.PATH);
    });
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
