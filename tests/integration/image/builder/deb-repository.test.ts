/** What the builder writes in Node, read by the host's own dpkg-deb, gpg and openssl. */
// @debian gpg gpg-agent openssl
import { execFileSync } from "node:child_process";
import { createPrivateKey, X509Certificate } from "node:crypto";
import { chmodSync, linkSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { readDeb, writeDeb } from "../../../../src/image/builder/formats/deb-file";
import { changedDeb, type DebChanges } from "../../../../src/image/builder/formats/deb-repack";
import { isSignedBy, makeSigningKey, signRelease } from "../../../../src/image/builder/formats/openpgp";
import { makeAuthority } from "../../../../src/image/builder/stages/certificates/authority";
import { write } from "./signed-archive";

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), "drydock-deb-test-"))));
afterEach(() => rmSync(folder, { recursive: true }));

const run = (program: string, ...argv: string[]): string =>
    execFileSync(program, argv, { cwd: folder, encoding: "utf8", stdio: "pipe" });

describe("a .deb file", () => {
    const control =
        "Package: nano\nVersion: 2:8.4-1\nArchitecture: i386\nMaintainer: Sömebody <s@example.com>\nDepends: libc6 (>= 2.41),\n libtinfo6\nDescription: small editor\n It edits.\n .\n And more.\n";
    const postinst =
        "#!/bin/sh\n/usr/bin/python3.13 -E -S /usr/lib/python3.13/py_compile.py $files\n/usr/bin/python3.13 -c 'print(1)'\n";

    beforeEach(() => {
        write(join(folder, "deb/DEBIAN/control"), control);
        chmodSync(write(join(folder, "deb/DEBIAN/postinst"), postinst), 0o755);
        for (const path of ["bin/big", "share/locale/de/nano.mo", `share/${"long".repeat(40)}`])
            write(join(folder, "deb/usr", path), path);
        linkSync(join(folder, "deb/usr/bin/big"), join(folder, "deb/usr/bin/bigger"));
        run("dpkg-deb", "-Zxz", "--root-owner-group", "--build", "deb", "from.deb");
    });

    async function repack(changes: DebChanges): Promise<void> {
        const deb = changedDeb(await readDeb(join(folder, "from.deb")), changes);
        write(join(folder, "to.deb"), await writeDeb(deb, { level: 3 }));
        run("dpkg-deb", "--raw-extract", "to.deb", "out");
    }
    const textOf = (path: string): string => readFileSync(join(folder, "out", path), "utf8");

    test("keeps its files and its control file when it is compressed again", async () => {
        await repack({});
        const listing = (deb: string) => run("dpkg-deb", "--contents", deb).replaceAll("root/root", "0/0").split(/\s+/);
        expect(listing("to.deb")).toEqual(listing("from.deb"));
        expect(textOf("DEBIAN/control")).toBe(control);
        expect(run("dpkg-deb", "--info", "to.deb")).toMatch(/\* +postinst/);
    });

    test("gets other needs, and does not compile Python's library when it is set up", async () => {
        await repack({ needs: ["a", "b"] });
        expect(textOf("DEBIAN/control")).toBe(control.replace("libc6 (>= 2.41),\n libtinfo6", "a, b"));
        expect(textOf("DEBIAN/postinst")).toBe(postinst.replace("/usr/bin/python3.13 -E -S", ":"));
    });

    test("loses the files that are not wanted, but not a hard link to one", async () => {
        await repack({ without: ["*/bin/big", "*/locale/*"] });
        expect(run("dpkg-deb", "--contents", "to.deb").match(/\S+(bin|locale)\/.*/g)).toEqual([
            "./usr/bin/",
            "./usr/bin/bigger",
            "./usr/share/locale/",
        ]);
        expect(textOf("usr/bin/bigger")).toBe("bin/big");
        await expect(repack({ without: ["*/renamed"] })).rejects.toMatchObject({ code: "image.no-file" });
    });

    test("is refused if its content is damaged", async () => {
        const bytes = readFileSync(join(folder, "from.deb"));
        const path = write(join(folder, "damaged.deb"), bytes.fill(0xff, bytes.length - 100, bytes.length - 50));
        await expect(readDeb(path)).rejects.toMatchObject({ code: "image.deb-damaged" });
    });
});

describe("the archive's key", () => {
    const release = "Origin: Drydock\nSHA256:\n ab 2 Packages\n";
    const gpg = (...argv: string[]): string => run("gpg", "--homedir", folder, "--batch", ...argv);
    afterEach(() => void run("gpgconf", "--homedir", folder, "--kill", "all"));

    async function expectAccepted(privateKey: string): Promise<void> {
        const signed = await signRelease(release, privateKey);
        for (const [name, text] of Object.entries({ ...signed, Release: release })) write(join(folder, name), text);
        expect(gpg("--status-fd", "1", "--verify", "Release.gpg", "Release")).toMatch(/VALIDSIG \w+ 2000-01-01/);
        expect(gpg("--decrypt", "InRelease")).toBe(release);
        expect(await signRelease(release, privateKey)).toEqual(signed);
    }

    test("gpg accepts the signatures of a new key, which are the same each time", async () => {
        const { publicKey, privateKey } = await makeSigningKey("debian.lab (test)");
        gpg("--import", write(join(folder, "key.asc"), publicKey));
        await expectAccepted(privateKey);
    });

    test("a key that gpg made for an earlier release still signs, and its signatures are recognized", async () => {
        const then = ["--pinentry-mode", "loopback", "--passphrase", "", "--faked-system-time", "20000101T000000!"];
        gpg(...then, "--quick-generate-key", "debian.lab (test)", "ed25519", "sign", "never");
        const key = gpg(...then, "--armor", "--export-secret-keys");
        await expectAccepted(key);
        const signature = gpg(...then, "--armor", "--detach-sign", "--output", "-", "Release");
        expect(await isSignedBy(release, signature, key)).toBe(true);
        expect(await isSignedBy(`${release} `, signature, key)).toBe(false);
        expect(await isSignedBy(release, signature, (await makeSigningKey("other")).publicKey)).toBe(false);
    });
});

test("the authority is valid from 2000 to 2037, and may sign certificates of servers only", async () => {
    const { certificate, key } = await makeAuthority();
    const file = write(join(folder, "ca.crt"), certificate);
    expect(new X509Certificate(certificate).checkPrivateKey(createPrivateKey(key))).toBe(true);
    expect(run("openssl", "verify", "-x509_strict", "-check_ss_sig", "-CAfile", file, file)).toContain("OK");
    const text = run("openssl", "x509", "-noout", "-text", "-in", file).replace(/\s+/g, " ");
    for (const property of [
        "Not Before: Jan 1 00:00:00 2000 GMT Not After : Dec 31 23:59:59 2037 GMT",
        "Basic Constraints: critical CA:TRUE, pathlen:0",
        "Key Usage: critical Certificate Sign X509v3 Subject Key Identifier",
        "NIST CURVE: P-256",
    ])
        expect(text).toContain(property);
});
