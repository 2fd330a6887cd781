import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { root } from "../../../../src/shared/node/project";
import { GO_VERSION } from "../../../../src/image/builder/pins/go-modules";
import { ensureGo, OLDEST_MINOR } from "../../../../src/image/builder/stage-runner/go-toolchain";

let top: string;
vi.mock("../../../../src/image/builder/stage-runner/host-packages", () => ({ findHostProgram: () => join(top, "go") }));

beforeEach(() => {
    top = mkdtempSync(join(tmpdir(), "drydock-toolchain-"));
    vi.stubEnv("DRYDOCK_CACHE", join(top, "cache"));
});

afterEach(() => {
    vi.unstubAllEnvs();
    rmSync(top, { recursive: true });
});

const IF_PINNED = `grep -q "^$(echo "$3" | tr @ ' ') h1:" go.sum`;

/** Unpacks a module as `go mod download` does. */
const DOWNLOAD = `
echo "$3" >>"$(dirname "$0")/downloads"
mkdir -p "$GOMODCACHE/$3" && cd "$GOMODCACHE/$3" && mkdir -p bin pkg/tool src
printf '#!/bin/sh\\necho downloaded' >bin/go && cp bin/go bin/go.exe && touch src/_go.mod`;

function hostGo(version: string, download: string, platform = "linux/amd64"): void {
    const script = `#!/bin/sh -e\nif [ "$1" = version ]; then echo "go version go${version} ${platform}"; exit; fi\n`;
    writeFileSync(join(top, "go"), script + download, { mode: 0o755 });
}

const ensure = (): Promise<string> => ensureGo({ log: join(top, "log") });

test("a Go that is new enough is used as it is", async () => {
    hostGo("1.24.4", "exit 1");
    expect(await ensure()).toBe(join(top, "go"));
});

test.each(["1.18.1", "1.22.2"])("Go %s downloads the pinned toolchain once, however many stages ask", async version => {
    hostGo(version, IF_PINNED + DOWNLOAD);
    const [go, again] = await Promise.all([ensure(), ensure()]);
    expect(again).toBe(go);
    expect(execFileSync(go, { encoding: "utf8" })).toBe("downloaded\n");
    expect(existsSync(join(go, "../../src/go.mod"))).toBe(true);
    expect(readFileSync(join(top, "downloads"), "utf8").trim().split("\n")).toHaveLength(1);
});

test.each([
    ["linux/arm64", "linux-arm64", "go", IF_PINNED],
    ["darwin/arm64", "darwin-arm64", "go", ""],
    ["windows/amd64", "windows-amd64", "go.exe", ""],
])("an old Go on %s downloads the toolchain for that host", async (platform, suffix, program, check) => {
    hostGo("1.22.2", check + DOWNLOAD, platform);
    const go = await ensure();
    expect(basename(go)).toBe(program);
    expect(execFileSync(go, { encoding: "utf8" })).toBe("downloaded\n");
    expect(readFileSync(join(top, "downloads"), "utf8").trim().split(".").at(-1)).toBe(suffix);
});

test("a failed download names the old version and leaves nothing behind", async () => {
    hostGo("1.18.1", "exit 1");
    await expect(ensure()).rejects.toMatchObject({
        code: "image.go-toolchain",
        message: expect.stringContaining("go1.18.1") as string,
    });
    expect(readdirSync(join(top, "cache/toolchains"))).toEqual([]);
});

test("no module asks for a newer Go than the oldest that is accepted", () => {
    const modules = ["vm-images", "tests/conformance"].flatMap(folder =>
        readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
            .filter(path => path.endsWith("go.mod"))
            .map(path => readFileSync(join(root, folder, path), "utf8")),
    );
    expect(modules.length).toBeGreaterThan(0);
    for (const text of [...modules, `go ${GO_VERSION}`])
        expect(Number(/^go 1\.(\d+)/m.exec(text)?.[1])).toBeLessThanOrEqual(OLDEST_MINOR);
});
