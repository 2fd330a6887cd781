/** The host's real apt, configured as on an updated Ubuntu, against small signed archives on the loopback interface. */
import { createHash } from "node:crypto";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { withKeyring } from "../../../../src/image/builder/formats/openpgp";
import { SUITE } from "../../../../src/image/builder/pins/debian";
import { DebianSources } from "../../../../src/image/licenses/sources/debian";

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

const RELEASE = "noble";
const [RELEASED, SUPERSEDED, PATCHED, UPDATED] = ["2.39-8", "2.39-8.5", "2.39-8.6", "2.39-8.8"];

/** By address and suite: the key that signs it, and its source packages. */
const ARCHIVES: [address: string, suite: string, key: string, sources: Record<string, string>][] = [
    ["debian", SUITE, "debian", { busybox: "1.37-6", glibc: "2.41-12" }],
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

function write(path: string, content: string | Buffer): string {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
    return path;
}

const keyring = (name: string): string => join(top, `${name}.gpg`);
const checksumLine = (name: string, text: string): string =>
    ` ${createHash("sha256").update(text).digest("hex")} ${text.length} ${name}\n`;

beforeAll(async () => {
    await withKeyring({ log }, async running => {
        // "!" stops gpg's clock: on a busy computer a key would be newer than the next call's time
        const gpg = (...argv: string[]): Promise<string> => running("--faked-system-time", "20000101T000000!", ...argv);
        for (const key of ["debian", "ubuntu", "stranger"]) {
            await gpg("--quick-generate-key", `${key}@example.org`, "ed25519", "sign", "never");
            await gpg("--output", keyring(key), "--export", `${key}@example.org`);
        }
        for (const [address, suite, key, packages] of ARCHIVES) {
            const stanzas = Object.entries(packages).map(([name, version]) => {
                const [file, text] = [`${name}_${version}.dsc`, `${name} ${version}`];
                write(join(top, "www", address, "pool", file), text);
                const fields = `Package: ${name}\nBinary: ${name}\nVersion: ${version}\nDirectory: pool`;
                return `${fields}\nChecksums-Sha256:\n${checksumLine(file, text)}`;
            });
            const folder = join(top, "www", address, "dists", suite);
            const index = stanzas.join("\n");
            write(join(folder, "main/source/Sources"), index);
            const fields = `Suite: ${suite}\nDate: Sat, 01 Jan 2000 00:00:00 UTC\nComponents: main`;
            const empty = ["i386", "amd64", "arm64"].map(name => checksumLine(`main/binary-${name}/Packages`, ""));
            const release = `${fields}\nSHA256:\n${empty.join("")}${checksumLine("main/source/Sources", index)}`;
            const signing = ["--clearsign", write(join(folder, "Release"), release)];
            await gpg("-u", `${key}@example.org`, "--output", join(folder, "InRelease"), ...signing);
        }
    });
    cpSync(join(top, "www/ubuntu/dists"), join(top, "www/no-files/dists"), { recursive: true });
    await once(server.listen(0, "127.0.0.1"), "listening");
    origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});

beforeEach(() => {
    requests = [];
    host = mkdtempSync(join(top, "host-"));
    for (const folder of ["etc/apt.conf.d", "etc/sources.list.d", "state/lists"])
        mkdirSync(join(host, folder), { recursive: true });
    write(join(host, "etc/trusted.gpg.d/ubuntu.gpg"), readFileSync(keyring("ubuntu")));
    const config = `Dir::Etc "${host}/etc"; Dir::State "${host}/state"; Dir::Cache "${host}"; Acquire::http::Proxy "DIRECT";`;
    vi.stubEnv("APT_CONFIG", write(join(host, "apt.conf"), config));
    vi.stubEnv("DRYDOCK_CACHE", join(host, "cache"));
    vi.stubEnv("DRYDOCK_DEBIAN_MIRROR", `${origin}/debian`);
    sources = new DebianSources({ log }, { keyring: keyring("debian"), fingerprint: "unused" });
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
    expect(requests).toEqual(requestsTo("debian"));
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
