/** The host's real apt, configured as on an updated Ubuntu, against small signed archives on the loopback interface. */
// @module-tag slow
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { SUITE } from "../../../../src/image/builder/pins/debian";
import { DebianSources } from "../../../../src/image/licenses/sources/debian";
import { makeKey, publish, write, type TestKey } from "../builder/signed-archive";

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

const RELEASE = "noble";
const [RELEASED, SUPERSEDED, PATCHED, UPDATED] = ["2.39-8", "2.39-8.5", "2.39-8.6", "2.39-8.8"];

/** By address and suite: the key that signs it, and its source packages. */
const ARCHIVES: [address: string, suite: string, key: string, sources: Record<string, string>][] = [
    ["debian", SUITE, "debian", { busybox: "1.37-6", glibc: "2.41-12" }],
    ["debian", "forky", "debian", { "docker.io": "28.5-1" }],
    ["ubuntu", RELEASE, "ubuntu", { glibc: RELEASED, seabios: "1.16.3-2" }],
    ["ubuntu", `${RELEASE}-updates`, "ubuntu", { glibc: UPDATED }],
    ["security", `${RELEASE}-security`, "ubuntu", { glibc: PATCHED }],
    ["snapshot", `${RELEASE}-updates`, "ubuntu", { glibc: SUPERSEDED }],
    ["snapshot", SUITE, "debian", { busybox: "1.37-5" }],
    ["vendor", RELEASE, "ubuntu", { editor: "1" }],
    ["stranger", RELEASE, "stranger", { glibc: SUPERSEDED }],
];

const top = mkdtempSync(join(tmpdir(), "drydock-debian-sources-"));
const log = join(top, "log");
let origin: string;
let host: string;
let requests: string[];
let sources: DebianSources;

const server = createServer((request, response) => {
    requests.push(request.url!);
    const path = join(top, "www", decodeURIComponent(request.url!));
    if (existsSync(path)) response.end(readFileSync(path));
    else response.writeHead(404).end();
});

const keys: Record<string, TestKey> = {};

beforeAll(async () => {
    for (const name of ["debian", "ubuntu", "stranger"]) keys[name] = await makeKey(name);
    for (const [address, suite, key, sources] of ARCHIVES)
        await publish(join(top, "www", address), { suite, key: keys[key]!, sources });
    cpSync(join(top, "www/ubuntu/dists"), join(top, "www/no-files/dists"), { recursive: true });
    await once(server.listen(0, "127.0.0.1"), "listening");
    origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});

beforeEach(() => {
    requests = [];
    host = mkdtempSync(join(top, "host-"));
    for (const folder of ["etc/apt.conf.d", "etc/sources.list.d", "state/lists"])
        mkdirSync(join(host, folder), { recursive: true });
    write(join(host, "etc/trusted.gpg.d/ubuntu.gpg"), keys.ubuntu!.keyring);
    const config = `Dir::Etc "${host}/etc"; Dir::State "${host}/state"; Dir::Cache "${host}"; Acquire::http::Proxy "DIRECT";`;
    vi.stubEnv("APT_CONFIG", write(join(host, "apt.conf"), config));
    vi.stubEnv("DRYDOCK_CACHE", join(host, "cache"));
    vi.stubEnv("DRYDOCK_DEBIAN_MIRROR", `${origin}/debian`);
    sources = new DebianSources({ log, fingerprints: [keys.debian!.fingerprint] });
});

afterEach(() => void vi.unstubAllEnvs());

afterAll(() => {
    server.close();
    rmSync(top, { recursive: true });
});

/** apt reads the files in the order of their names. */
function configure(file: string, address: string, ...suites: string[]): void {
    const uri = address.includes(":") ? address : `${origin}/${address}`;
    const stanza = `Types: deb\nURIs: ${uri}\nSuites: ${suites.join(" ")}\nComponents: main\n`;
    write(join(host, `etc/sources.list.d/${file}.sources`), stanza);
}

function configureUbuntu(): void {
    configure("ubuntu", "ubuntu", RELEASE, `${RELEASE}-updates`);
    configure("ubuntu-security", "security", `${RELEASE}-security`);
}

async function expectDownload(name: string, version: string): Promise<void> {
    const into = mkdtempSync(join(host, "out-"));
    await sources.download({ name, version }, into);
    expect(readdirSync(into)).toEqual([`${name}_${version}.dsc`]);
}

const requestsTo = (address: string): string[] => requests.filter(path => path.startsWith(`/${address}/`));

test("a package of the guest comes from the guest's mirror alone", async () => {
    configureUbuntu();
    await expectDownload("busybox", "1.37-6");
    await expectDownload("docker.io", "28.5-1");
    expect(requests).toEqual(requestsTo("debian"));
});

test("the mirror names the source of a package that the image does not record", async () => {
    const unknown = (version: string) => ({
        kind: "debian" as const,
        name: "debian-archive-keyring",
        version,
        sources: [],
    });
    expect(await sources.withSources([unknown("1"), unknown("0")])).toMatchObject([
        { sources: [{ name: "debian-archive-keyring", version: "1" }] },
        { kind: "other", why: expect.stringContaining("no longer has this version") as string },
    ]);
});

test.each([
    ["the release", RELEASED],
    ["-updates", UPDATED],
    ["-security, at another address", PATCHED],
])("the host's C library is found in %s", async (_, version) => {
    configureUbuntu();
    await expectDownload("glibc", version);
});

test("-updates is searched even if the host no longer subscribes to it", async () => {
    configure("ubuntu", "ubuntu", RELEASE);
    await expectDownload("glibc", UPDATED);
});

test("a vendor's repository that sorts first is not even asked", async () => {
    configure("a-vendor", "vendor", RELEASE);
    configureUbuntu();
    await expectDownload("seabios", "1.16.3-2");
    expect(requestsTo("vendor")).toEqual([]);
});

test("repositories that are gone, lack the package or lack its files are passed over", async () => {
    for (const address of ["gone", "vendor", "no-files"]) configure(`a-${address}`, address, RELEASE);
    configure("ubuntu", "ubuntu", RELEASE);
    await expectDownload("seabios", "1.16.3-2");
});

test("a list of mirrors works, as on GitHub's runners", async () => {
    const list = write(join(host, "mirrors.txt"), `${origin}/gone/\tpriority:1\n${origin}/ubuntu/\tpriority:2\n`);
    configure("ubuntu", `mirror+file:${list}`, RELEASE, `${RELEASE}-updates`);
    await expectDownload("glibc", UPDATED);
});

test("a superseded version is not replaced by another, nor taken from an untrusted archive", async () => {
    configureUbuntu();
    configure("stranger", "stranger", RELEASE);
    const into = mkdtempSync(join(host, "out-"));
    await expect(sources.download({ name: "glibc", version: SUPERSEDED }, into)).rejects.toThrow(
        `the mirror's ${SUITE} has 2.41-12, and this computer's apt sources have ${RELEASED}, ${PATCHED}, ${UPDATED}; ` +
            "a snapshot of the archive from the day of the build may have this version",
    );
    expect(readdirSync(into)).toEqual([]);
});

test("a superseded version is found in a snapshot among apt's sources", async () => {
    configureUbuntu();
    configure("ubuntu-snapshot", "snapshot", `${RELEASE}-updates`);
    await expectDownload("glibc", SUPERSEDED);
});

test("a snapshot in DRYDOCK_DEBIAN_MIRROR serves the host's suites too", async () => {
    configureUbuntu();
    vi.stubEnv("DRYDOCK_DEBIAN_MIRROR", `${origin}/snapshot`);
    await expectDownload("glibc", SUPERSEDED);
});

test("a failed download is reported as such, not as a missing version", async () => {
    configure("ubuntu", "no-files", RELEASE);
    await expect(expectDownload("seabios", "1.16.3-2")).rejects.toThrow(/404/);
});
