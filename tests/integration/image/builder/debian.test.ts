/** Downloads from a small signed mirror on the loopback interface, through the host's real apt and without it. */
import { once } from "node:events";
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { writeDeb } from "../../../../src/image/builder/formats/deb-file";
import { sha256 } from "../../../../src/image/builder/formats/deb-repository";
import { openDebian, type DebianOptions } from "../../../../src/image/builder/pins/archive/open";
import { poolFolder } from "../../../../src/image/builder/pins/archive/pool";
import { throughApt, throughNode, type Transport } from "../../../../src/image/builder/pins/archive/transport";
import { findMirrors } from "../../../../src/image/builder/pins/mirrors";
import { fileNode } from "../../../../src/image/builder/tree/node";
import { makeKey, publish, write, type TestKey } from "./signed-archive";

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

const PACKAGES = { bash: "5.2+b1", "g++": "14~rc1", sed: "4.9", tar: "1.35", zsh: "5.9" };
const CONTENTS = Object.entries(PACKAGES).map(entry => entry.join(" "));
const pinned = (path: string, text: string): string => `${sha256(text)} ${text.length} pool/${path}`;
const lock = {
    date: "2026-11-30",
    debian: {
        files: Object.fromEntries(
            Object.entries({ ...PACKAGES, replaced: "1" }).map(([name, version]) => [
                `${name}=${version}`,
                pinned(`${name}_${version}_all.deb`, `${name} ${version}`),
            ]),
        ),
    },
};

const top = mkdtempSync(join(tmpdir(), "drydock-debian-"));
const www = join(top, "www");
let key: TestKey;
let origin: string;
let host: string;
let requests: string[];
/** Returns true if it has dealt with the request. */
let intercept: (path: string, response: ServerResponse, request: IncomingMessage) => unknown;

const server = createServer((request, response) => {
    const path = decodeURIComponent(request.url!);
    requests.push(path);
    if (intercept(path, response, request)) return;
    if (existsSync(join(www, path))) response.end(readFileSync(join(www, path)));
    else response.writeHead(404, { "Content-Length": 0 }).end();
});

beforeAll(async () => {
    key = await makeKey("debian");
    const vendor = await makeKey("vendor");
    const suite = { suite: "trixie", ships: [key, vendor], packages: PACKAGES, sources: { busybox: "7" } };
    await publish(join(www, "debian"), { ...suite, key });
    await publish(join(www, "vendor"), { ...suite, key: vendor });
    await once(server.listen(0, "127.0.0.1"), "listening");
    origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});

/** A host that has never run `apt-get update`. */
beforeEach(() => {
    requests = [];
    intercept = () => false;
    host = mkdtempSync(join(top, "host "));
    write(join(host, "etc/apt.conf.d/test"), 'Acquire::http::Proxy "DIRECT"; Acquire::Retries "0";\n');
    write(join(host, "state/lists/none"), "");
    const config = `Dir::Etc "${host}/etc"; Dir::State "${host}/state"; Dir::Cache "${host}";`;
    vi.stubEnv("APT_CONFIG", write(join(host, "apt.conf"), config));
    vi.stubEnv("DRYDOCK_CACHE", join(host, "cache"));
    vi.stubEnv("DRYDOCK_DEBIAN_MIRROR", `${origin}/debian`);
});

afterEach(() => {
    server.closeAllConnections();
    vi.unstubAllEnvs();
});

afterAll(() => {
    server.close();
    rmSync(top, { recursive: true });
});

const textsOf = (paths: readonly string[]): string[] => paths.map(path => readFileSync(path, "utf8"));
const inPool = (): string[] => readdirSync(poolFolder()).filter(name => name !== "locks");
const containing = (text: string) => expect.stringContaining(text) as string;
const openWith = (transport: Transport, options: Partial<DebianOptions> = {}) =>
    openDebian({ log: join(host, "log"), lock, fingerprints: [key.fingerprint], transport, ...options });

describe.each([
    ["through apt", throughApt],
    ["without apt", throughNode],
])("%s", (_name, transport) => {
    const open = (options?: Partial<DebianOptions>) => openWith(transport, options);

    /** The mirror works again, and only `path` is still missing. */
    async function expectResumed(path: string): Promise<void> {
        [requests, intercept] = [[], () => false];
        expect(textsOf(await open().files(PACKAGES))).toEqual(CONTENTS);
        expect(requests).toEqual([`/debian/pool/${path}`]);
    }

    test("each file is fetched once and no list is, however many ask; then the mirror is not needed", async () => {
        const debian = open();
        const [all, some, other] = await Promise.all([
            debian.files(PACKAGES),
            debian.files({ zsh: "5.9", sed: "4.9" }),
            open().files(PACKAGES),
        ]);
        expect([textsOf(all), textsOf(some), other]).toEqual([CONTENTS, ["zsh 5.9", "sed 4.9"], all]);
        expect(requests).toHaveLength(CONTENTS.length);
        expect(await open().files(PACKAGES)).toEqual(all);
        expect(requests).toHaveLength(CONTENTS.length);
    });

    test("packages are copied to a folder under their own names", async () => {
        const folder = mkdtempSync(join(host, "out"));
        await open().download({ "g++": "14~rc1" }, folder);
        expect(readdirSync(folder).sort()).toEqual(["g++_14~rc1_all.deb"]);
        expect(requests).toHaveLength(1);
    });

    test("a pin without a hash gets it from the signed lists", async () => {
        const debian = open({ lock: undefined });
        expect(textsOf(await debian.files(PACKAGES))).toEqual(CONTENTS);
        await expect(debian.files({ sed: "4.8", gone: "1" })).rejects.toMatchObject({
            code: "image.version-gone",
            message: containing("sed 4.8 (the mirror has 4.9)\n  gone 1 (the mirror has none)"),
        });
    });

    test("a pinned file that the mirror has dropped is reported as gone, only to those who need it", async () => {
        const debian = open();
        const [gone, kept] = await Promise.allSettled([
            debian.files({ ...PACKAGES, replaced: "1" }),
            debian.files(PACKAGES),
        ]);
        expect(gone).toMatchObject({
            reason: { code: "image.version-gone", message: containing("replaced_1_all.deb") },
        });
        expect(kept.status).toBe("fulfilled");
    });

    test("a mistyped address is not taken for a mirror that has dropped everything", async () => {
        vi.stubEnv("DRYDOCK_DEBIAN_MIRROR", `${origin}/debain`);
        await expect(open().files(PACKAGES)).rejects.toMatchObject({
            code: "image.mirror-unreachable",
            message: containing("404"),
        });
    });

    test("a mirror that does not answer is named, without its password", async () => {
        vi.stubEnv("DRYDOCK_DEBIAN_MIRROR", `${origin.replace("//", "//me:secret@")}/debian`);
        intercept = (_path, response) => response.destroy();
        await expect(open().files(PACKAGES)).rejects.toMatchObject({
            code: "image.mirror-unreachable",
            message: containing(`${origin}/debian did not provide`),
            advice: containing("DRYDOCK_DEBIAN_MIRROR"),
        });
        expect(readFileSync(join(host, "log"), "utf8")).not.toContain("secret");
        const expected = `Basic ${btoa("me:secret")}`;
        intercept = (_path, response, { headers }) =>
            headers.authorization !== expected && response.writeHead(401).end();
        expect(textsOf(await open().files(PACKAGES))).toEqual(CONTENTS);
    });

    test("a corrupt download never enters the pool", async () => {
        intercept = (path, response) => path.includes("/sed_") && response.end("sed 6.6");
        await expect(open().files(PACKAGES)).rejects.toMatchObject({
            code: "image.download-damaged",
            message: containing("sed_4.9_all.deb"),
        });
        expect(inPool().filter(name => name.includes("sed_"))).toEqual([]);
        await expectResumed("sed_4.9_all.deb");
    });

    test("a corrupt file in the pool is fetched again, and is not used while that fails", async () => {
        await open().files(PACKAGES);
        write((await open().files({ sed: "4.9" }))[0]!, "sed 6.6");
        intercept = (_path, response) => response.destroy();
        await expect(open().files(PACKAGES)).rejects.toMatchObject({ code: "image.mirror-unreachable" });
        await expectResumed("sed_4.9_all.deb");
    });

    test("an interruption leaves no half file, and keeps the complete ones", async () => {
        const others = Object.fromEntries(Object.entries(PACKAGES).filter(([name]) => name !== "sed"));
        const interrupt = new AbortController();
        const debian = open({ signal: interrupt.signal });
        await debian.files(others);
        intercept = (_path, response) => {
            response.writeHead(200, { "Content-Length": 7 }).write("sed", () => interrupt.abort(new Error("stopped")));
            return true;
        };
        await expect(debian.files(PACKAGES)).rejects.toThrow("stopped");
        expect(inPool().filter(name => name.includes("sed_"))).toEqual([]);
        await expectResumed("sed_4.9_all.deb");
    });

    test("of what a killed process leaves, a complete file is used and half a file is not", async () => {
        const [, , sed, tar] = (await open().files(PACKAGES)) as [string, string, string, string];
        for (const path of [sed, tar]) renameSync(path, `${path}.part`);
        write(`${sed}.part`, "xxx");
        await expectResumed("sed_4.9_all.deb");
    });

    test("a snapshot archive is asked for the lock's day, and its redirects are followed", async () => {
        vi.stubEnv("DRYDOCK_DEBIAN_MIRROR", `${origin}/archive/{date}/`);
        const prefix = "/archive/20261130T000000Z/";
        intercept = (path, response) =>
            path.startsWith(prefix) &&
            response.writeHead(302, { Location: path.replace(prefix, "/debian/"), "Content-Length": 0 }).end();
        expect(textsOf(await open().files(PACKAGES))).toEqual(CONTENTS);
    });
});

test("a full disk is reported as such", async () => {
    const ontoFullDisk: Transport = (mirror, transfers, context) => {
        for (const { to } of transfers) symlinkSync("/dev/full", to);
        return throughNode(mirror, transfers, context);
    };
    await expect(openWith(ontoFullDisk).files(PACKAGES)).rejects.toMatchObject({
        code: "image.no-space",
        message: containing(poolFolder()),
    });
    expect(textsOf(await openWith(throughNode).files(PACKAGES))).toEqual(CONTENTS);
});

describe("the signed lists", () => {
    const listsAt = (path: string) => {
        vi.stubEnv("DRYDOCK_DEBIAN_MIRROR", `${origin}/${path}`);
        return openWith(throughNode).lists();
    };
    const refused = { code: "image.unknown-signature" };

    test("a mirror is not trusted for signing with a key that it ships itself", async () => {
        await expect(listsAt("vendor")).rejects.toMatchObject(refused);
    });

    test("a list that was changed after signing is refused, with or without its hash in InRelease", async () => {
        cpSync(join(www, "debian"), join(www, "changed"), { recursive: true });
        const [list, release] = ["main/binary-amd64/Packages", "InRelease"].map(name =>
            join(www, "changed/dists/trixie", name),
        ) as [string, string];
        const before = readFileSync(list, "utf8");
        const after = before.replace("Version: 4.9", "Version: 6.6");
        write(list, after);
        await expect(listsAt("changed")).rejects.toMatchObject({ code: "image.download-damaged" });
        write(release, readFileSync(release, "utf8").replaceAll(sha256(before), sha256(after)));
        await expect(listsAt("changed")).rejects.toMatchObject(refused);
    });

    describe("a mirror cannot fill the memory before its signature is checked", () => {
        function publishUnsigned(list: Buffer, bytes = list.length): void {
            const name = "main/binary-amd64/Packages.gz";
            write(join(www, "unsigned/dists/trixie", name), list);
            write(join(www, "unsigned/dists/trixie/InRelease"), `SHA256:\n ${sha256(list)} ${bytes} ${name}\n`);
        }

        test("with a list that expands too far", async () => {
            publishUnsigned(Buffer.concat(Array<Buffer>(257).fill(gzipSync(Buffer.alloc(1 << 20)))));
            await expect(listsAt("unsigned")).rejects.toThrow(/unsigned did not provide.*more than 256 MiB/);
        });

        test("with a list that is too large to download", async () => {
            publishUnsigned(Buffer.from("x"), 2 ** 30);
            await expect(listsAt("unsigned")).rejects.toThrow("Packages.gz is too large");
            expect(requests).toEqual(["/unsigned/dists/trixie/InRelease"]);
        });

        test("with a large InRelease", async () => {
            write(join(www, "unsigned/dists/trixie/InRelease"), Buffer.alloc(17 << 20));
            await expect(listsAt("unsigned")).rejects.toThrow("InRelease is too large");
        });

        test("with a keyring's package that expands too far", async () => {
            const control = "Package: debian-archive-keyring\nVersion: 1\n";
            const entries = [{ path: "/large", node: fileNode(Buffer.alloc(17 << 20)) }];
            const controlFiles = new Map([["control", Buffer.from(control)]]);
            const deb = await writeDeb({ controlFiles, entries }, { level: 1 });
            write(join(www, "unsigned/pool/keys.deb"), deb);
            const stanza = `${control}Filename: pool/keys.deb\nSize: ${deb.length}\nSHA256: ${sha256(deb)}\n`;
            publishUnsigned(gzipSync(stanza));
            await expect(listsAt("unsigned")).rejects.toMatchObject({ code: "image.deb-damaged" });
        });
    });

    test("the lists of one suite do not pass for another's", async () => {
        await publish(join(www, "older"), { suite: "bookworm", key });
        cpSync(join(www, "older/dists/bookworm"), join(www, "older/dists/trixie"), { recursive: true });
        await expect(listsAt("older")).rejects.toMatchObject(refused);
    });
});

test("the host's mirrors are found in sources that apt has never fetched, and are tried in turn", async () => {
    vi.stubEnv("DRYDOCK_DEBIAN_MIRROR", undefined);
    const list = write(join(top, "mirrors/debian.list"), `# ours\n${origin}/gone/\tpriority:1\n${origin}/debian/\n`);
    const stanza = `Types: deb\nURIs: mirror+file://${list}\nSuites: any any-updates\nComponents: main\n`;
    write(join(host, "etc/sources.list.d/host.sources"), stanza);
    expect(await findMirrors({ log: join(host, "log") })).toEqual([`${origin}/gone`, `${origin}/debian`]);
    expect(textsOf(await openWith(throughApt).files(PACKAGES))).toEqual(CONTENTS);
});

test("a host whose apt names no mirror gets Debian's default from pip, once", async () => {
    vi.stubEnv("DRYDOCK_DEBIAN_MIRROR", undefined);
    const find = () => findMirrors({ log: join(host, "log") });
    vi.stubEnv("PIP_NO_INDEX", "1");
    await expect(find()).rejects.toMatchObject({ code: "image.no-mirror" });
    vi.stubEnv("PIP_NO_INDEX", undefined);
    const mirrors = await find();
    expect(mirrors).toEqual([expect.stringMatching(/^https?:\/\/[a-z.]+\/debian$/)]);
    vi.stubEnv("PIP_NO_INDEX", "1");
    expect(await find()).toEqual(mirrors);
});
