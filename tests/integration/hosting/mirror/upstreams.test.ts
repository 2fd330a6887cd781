/** The upstreams that the host's real npm and Go report. */
import { execFileSync } from "node:child_process";
import { symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { hostClients, type HostClients } from "../../../../src/hosting/mirror/host-clients";
import { KINDS, type Upstream } from "../../../../src/hosting/mirror/upstream";
import { chooseUpstreams } from "../../../../src/hosting/mirror/upstreams";
import { npmFiles, scratch, startMirror, startUpstream } from "../../../unit/hosting/mirror/upstream";

afterEach(() => void vi.unstubAllEnvs());

const absent = Object.fromEntries(
    KINDS.map(kind => [kind, (): Promise<Upstream> => Promise.reject(new Error("not installed"))]),
) as HostClients;

test("npm's registry and scopes are the host's, and its token is never sent", async () => {
    const upstream = await startUpstream(npmFiles("left", { "1.0.0": "one" }));
    const file = join(scratch(), "npmrc");
    const token = `${upstream.url.slice("http:".length)}:_authToken=secret`;
    writeFileSync(file, `registry=${upstream.url}\n@ours:registry=${upstream.url}ours/\n${token}\n`);
    for (const name of Object.keys(process.env)) if (/^npm_config_/i.test(name)) vi.stubEnv(name, undefined);
    vi.stubEnv("npm_config_userconfig", file);
    const { upstreams } = await chooseUpstreams({ from: {}, allow: [] }, { ...absent, npm: hostClients.npm });
    expect(upstreams).toEqual({ npm: { url: upstream.url, private: ["@ours"], origins: [] } });
    expect(await (await startMirror(upstreams)).read("npm/left/1.0.0.tgz")).toBe("one");
    expect(JSON.stringify(upstream.asked)).not.toMatch(/secret|authorization/);
});

test("Go's first proxy, its checksum database and its private modules are the host's", async () => {
    vi.stubEnv("GOPROXY", "https://one.example|https://two.example,direct");
    vi.stubEnv("GOSUMDB", "sums.example+key https://one.example/sums");
    for (const name of ["GOPRIVATE", "GONOPROXY", "GONOSUMDB"]) vi.stubEnv(name, `${name}.example,b.example`);
    expect(await hostClients.go()).toEqual({
        url: "https://one.example",
        checksums: { name: "sums.example", url: "https://one.example/sums/" },
        private: ["GOPRIVATE", "GONOPROXY", "GONOSUMDB"].flatMap(name => [`${name}.example`, "b.example"]),
    });
});

test("pip's index is found on a Windows whose Python has no py launcher", { timeout: 60_000 }, async () => {
    const folder = scratch();
    const python = execFileSync("python3", ["-c", "import sys; print(sys.executable)"], { encoding: "utf8" }).trim();
    symlinkSync(python, join(folder, "python"));
    vi.stubEnv("PATH", folder);
    vi.stubEnv("PIP_INDEX_URL", "https://index.example/simple");
    vi.stubGlobal("process", { ...process, platform: "win32" });
    onTestFinished(() => void vi.unstubAllGlobals());
    expect(await hostClients.pypi()).toEqual({ url: "https://index.example/simple", origins: [] });
});
