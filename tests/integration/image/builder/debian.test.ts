/** The host's real apt, against a small signed mirror on the loopback interface. */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { withKeyring } from "../../../../src/image/builder/formats/openpgp";
import { openDebian, type Debian } from "../../../../src/image/builder/pins/debian";
import { HOST_KEYRING } from "../../../../src/image/builder/pins/keyring";

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

const top = mkdtempSync(join(tmpdir(), "drydock-debian-"));
const log = join(top, "log");
let origin: string;
let fingerprint: string;
let host: string;
let requests: string[];

const server = createServer((request, response) => {
    requests.push(request.url!);
    const path = join(top, "www", request.url!);
    if (existsSync(path)) response.end(readFileSync(path));
    else response.writeHead(404).end();
});

function write(path: string, content: string | Buffer): string {
    mkdirSync(dirname(path), { recursive: true, mode: 0o755 });
    writeFileSync(path, content);
    return path;
}

const sha256 = (content: string | Buffer): string => createHash("sha256").update(content).digest("hex");
const keyring = (name: string): string => join(top, `${name}.gpg`);

/** The key "new" stands for Debian's. The keyring package of every repository holds it, and a vendor's key too. */
beforeAll(async () => {
    await withKeyring({ log }, async running => {
        // "!" stops gpg's clock: on a busy computer a key would be newer than the next call's time
        const gpg = (...argv: string[]): Promise<string> => running("--faked-system-time", "20000101T000000!", ...argv);
        for (const name of ["old", "new", "vendor"]) {
            await gpg("--quick-generate-key", `${name}@example.org`, "ed25519", "sign", "never");
            await gpg("--output", keyring(name), "--export", `${name}@example.org`);
        }
        fingerprint = /^fpr:+(\w+)/m.exec(await gpg("--with-colons", "--list-keys", "new@example.org"))![1]!;
        const control =
            "Package: debian-archive-keyring\nVersion: 1\nArchitecture: all\nMaintainer: m\nDescription: d\n";
        write(join(top, "deb/DEBIAN/control"), control);
        write(
            join(top, "deb", HOST_KEYRING),
            Buffer.concat(["new", "vendor"].map(name => readFileSync(keyring(name)))),
        );
        execFileSync("dpkg-deb", ["--build", "deb", "keyring.deb"], { cwd: top, stdio: "pipe" });
        const deb = readFileSync(join(top, "keyring.deb"));

        const publish = async (repository: string, key: string): Promise<void> => {
            const folder = join(top, "www", repository, "dists/trixie");
            write(join(top, "www", repository, "pool/keyring.deb"), deb);
            const lists = Object.entries({
                "main/binary-i386/Packages": `${control}Filename: pool/keyring.deb\nSize: ${deb.length}\nSHA256: ${sha256(deb)}\n`,
                "main/source/Sources": "Package: busybox\nBinary: busybox\nVersion: 7\n",
            });
            for (const [path, text] of lists) write(join(folder, path), text);
            const sums = lists.map(([path, text]) => ` ${sha256(text)} ${text.length} ${path}\n`).join("");
            const fields = `Codename: trixie\nDate: Sat, 01 Jan 2000 00:00:00 UTC\nArchitectures: i386\nComponents: main`;
            const release = write(join(folder, "Release"), `${fields}\nSHA256:\n${sums}`);
            await gpg("-u", `${key}@example.org`, "--output", join(folder, "InRelease"), "--clearsign", release);
        };
        await publish("debian", "new");
        await publish("default/debian", "new");
        await publish("vendor/debian", "vendor");
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});

/** A host that has never run `apt-get update`, and whose mmdebstrap has the test's mirror as its default. */
beforeEach(() => {
    requests = [];
    host = mkdtempSync(join(top, "host "));
    for (const folder of ["etc/apt.conf.d", "etc/sources.list.d", "state/lists"])
        mkdirSync(join(host, folder), { recursive: true });
    const config = `Dir::Etc "${host}/etc"; Dir::State "${host}/state"; Dir::Cache "${host}"; Acquire::http::Proxy "DIRECT";`;
    write(join(host, "bin/mmdebstrap"), `    my $mirror    = '${origin}/default/debian';\n`);
    vi.stubEnv("APT_CONFIG", write(join(host, "apt.conf"), config));
    vi.stubEnv("PATH", `${join(host, "bin")}:${process.env.PATH}`);
    vi.stubEnv("DRYDOCK_CACHE", join(host, "cache"));
    vi.stubEnv("DRYDOCK_DEBIAN_MIRROR", undefined);
});

afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllEnvs();
});

afterAll(() => {
    server.close();
    rmSync(top, { recursive: true });
});

function configure(...repositories: string[]): void {
    const stanzas = repositories.map(path => `Types: deb\nURIs: ${origin}/${path}\nSuites: any\nComponents: main\n`);
    write(join(host, "etc/sources.list.d/host.sources"), stanzas.join("\n"));
}

const open = (key = "new"): Promise<Debian> => openDebian({ log }, { keyring: keyring(key), fingerprint });
const mirrorOf = (debian: Debian): string | undefined => / http:\/\/[^/]+\/(\S+) trixie/.exec(debian.source)?.[1];

test("the host's mirror is found in deb822 sources that apt has never fetched", async () => {
    configure("debian");
    const debian = await open();
    expect(mirrorOf(debian)).toBe("debian");
    expect([...(await debian.available()).keys()]).toEqual(["debian-archive-keyring"]);
    expect(await debian.sourceVersions("busybox")).toEqual(["7"]);
    expect(await debian.sourceVersions("absent")).toEqual([]);
});

test("Ubuntu gets mmdebstrap's default mirror, even with a vendor's repository that ends in /debian", async () => {
    configure("ubuntu", "vendor/debian");
    expect(mirrorOf(await open())).toBe("default/debian");
});

test("DRYDOCK_DEBIAN_MIRROR comes first, and has no fallback", async () => {
    configure("debian");
    vi.stubEnv("DRYDOCK_DEBIAN_MIRROR", `${origin}/absent`);
    await expect(open()).rejects.toMatchObject({ code: "image.mirror-unreachable" });
    expect(requests.filter(path => !path.startsWith("/absent/"))).toEqual([]);
});

test("without any mirror the error names the variable", async () => {
    configure("ubuntu");
    write(join(host, "bin/mmdebstrap"), "");
    await expect(open()).rejects.toMatchObject({
        code: "image.no-mirror",
        advice: expect.stringContaining("DRYDOCK_DEBIAN_MIRROR") as string,
    });
});

test("a keyring that is too old is replaced by the key with the pinned fingerprint, and no other", async () => {
    configure("debian");
    const debian = await open("old");
    expect((await debian.available()).size).toBe(1);
    const copy = /signed-by=(\S+)\]/.exec(debian.source)![1]!;
    expect(readFileSync(copy)).toEqual(readFileSync(keyring("new")));
    expect(statSync(dirname(copy)).mode & 0o005).toBe(0o005);
    rmSync(dirname(copy), { recursive: true });
});

test("a mirror is not trusted for signing with a key that it ships itself", async () => {
    vi.stubEnv("DRYDOCK_DEBIAN_MIRROR", `${origin}/vendor/debian`);
    await expect(open("old")).rejects.toMatchObject({ code: "image.unknown-signature" });
});

test("if the pinned key cannot be found, the error names the old keyring", async () => {
    configure("debian");
    await expect(openDebian({ log }, { keyring: keyring("old"), fingerprint: "0".repeat(40) })).rejects.toMatchObject({
        code: "image.unknown-signature",
        message: expect.stringContaining(keyring("old")) as string,
    });
});

test("callers at the same time, and soon after, share one update", async () => {
    configure("debian");
    const updates = (): number => requests.filter(path => path.endsWith("/InRelease")).length;
    for (const debian of [...(await Promise.all([open(), open(), open()])), await open()])
        expect((await debian.available()).size).toBe(1);
    expect(updates()).toBe(1);
    vi.setSystemTime(Date.now() + 3_600_000);
    await open();
    expect(updates()).toBe(2);
});
