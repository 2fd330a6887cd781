import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { requireRootBuild } from "../../../../src/image/builder/stage-runner/root-build";

const host = vi.hoisted(() => ({ buildah: "", fails: /^$/ }));

vi.mock("node:child_process", () => ({
    spawnSync: (program: string, argv: string[]) =>
        host.fails.test([program, ...argv].join(" "))
            ? { status: 1, stderr: "Operation not permitted\n" }
            : { status: 0, stdout: `buildah version ${host.buildah} (image-spec 1.0.1, runtime-spec 1.0.2-dev)\n` },
}));
vi.mock("../../../../src/shared/node/build-host.mjs", async original => ({
    ...(await original<object>()),
    findProgram: (name: string) => (name === "buildah" && host.buildah === "" ? undefined : name),
}));

let cache: string;

beforeEach(() => {
    Object.assign(host, { buildah: "1.24.0", fails: /^$/ });
    vi.stubEnv("DRYDOCK_CACHE", (cache = mkdtempSync(join(tmpdir(), "drydock-root-build-"))));
    vi.stubGlobal("process", { ...process, platform: "linux", arch: "x64" });
});

afterEach(() => {
    vi.unstubAllGlobals();
    vi.unstubAllEnvs();
    rmSync(cache, { recursive: true });
});

test.each([
    [{ buildah: "" }, "the program buildah", "Install it"],
    [{ buildah: "1.23.1" }, "has 1.23.1", "Ubuntu 24.04"],
    [{ fails: /^unshare/ }, "a mount namespace", "--privileged"],
    [{ fails: /probe-\w+.true$/ }, "to run programs", "noexec"],
    [{ fails: /-t overlay/ }, "an overlay mount", "DRYDOCK_CACHE"],
])("a host with %o is told what it lacks and the ways out", async (lack, message, advice) => {
    Object.assign(host, lack);
    await expect(requireRootBuild({ overlay: true })).rejects.toMatchObject({
        code: "image.root-build",
        message: expect.stringContaining(message) as string,
        advice: expect.stringMatching(new RegExp(`${advice}[^]*image use`)) as string,
    });
    expect(readdirSync(cache)).toEqual([]);
});

test.each(["1.24.0", "2.0.0"])("buildah %s will do, and an overlay is tried only on request", async buildah => {
    Object.assign(host, { buildah, fails: /-t overlay/ });
    await expect(requireRootBuild()).resolves.toBeUndefined();
});

test("another CPU is refused", async () => {
    vi.stubGlobal("process", { ...process, arch: "arm64" });
    await expect(requireRootBuild()).rejects.toMatchObject({ code: "image.needs-linux" });
});
