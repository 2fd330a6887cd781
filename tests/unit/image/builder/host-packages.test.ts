import { basename } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { imageHostPackages, requireTools } from "../../../../src/image/builder/stage-runner/host-packages";

/** The names of the files that exist, in any folder. */
const files = vi.hoisted(() => new Set<string>());

vi.mock("node:fs", async original => ({
    ...(await original<typeof import("node:fs")>()),
    existsSync: (path: string) => files.has(basename(path)),
    statSync: () => ({ isDirectory: () => false }),
}));
vi.mock("node:child_process", () => ({ spawnSync: (python: string) => ({ status: files.has(python) ? 0 : null }) }));

function host(platform: NodeJS.Platform, arch: NodeJS.Architecture, names: string): void {
    vi.stubGlobal("process", { ...process, platform, arch, getuid: () => 1000 });
    files.clear();
    for (const name of names.split(" ")) files.add(name);
}

afterEach(() => void vi.unstubAllGlobals());

const refusal = (message: string, command: string): Error =>
    expect.objectContaining({
        code: "image.tools-missing",
        message: expect.stringContaining(message) as string,
        advice: expect.stringContaining(`\n  ${command}\n`) as string,
    }) as Error;

test.each([
    ["linux", "apt-get", "sudo apt-get install golang-go python3-pip"],
    ["linux", "dnf", "sudo dnf install golang python3-pip"],
    ["linux", "pacman", "sudo pacman -S go python-pip"],
    ["linux", "apk", "sudo apk add go py3-pip"],
    ["darwin", "brew", "brew install go python"],
    ["win32", "winget.exe", "winget install GoLang.Go Python.Python.3.13"],
] as const)("%s with %s is told its own command for Go and pip", (platform, manager, command) => {
    host(platform, "arm64", manager);
    expect(requireTools).toThrow(refusal("needs Go and Python 3 with pip,", command));
});

test("only the tool that is missing is named", () => {
    host("linux", "x64", "apt-get python3");
    expect(requireTools).toThrow(refusal("needs Go,", "sudo apt-get install golang-go"));
});

test("Windows has go.exe, and may have Python only as py", () => {
    host("win32", "x64", "go.exe py");
    expect(requireTools).not.toThrow();
    host("win32", "x64", "go py");
    expect(requireTools).toThrow("needs Go,");
});

test("the lists of Debian packages name each missing one once", async () => {
    host("linux", "x64", "go");
    expect(await imageHostPackages()).toEqual(["ca-certificates", "maven", "python3-pip"]);
    expect(await imageHostPackages({ agentOnly: true })).toEqual(["ca-certificates"]);
});
