import { describe, expect, test } from "vitest";
import { addGroup, addToGroup, addUser, shadowPasswords } from "../../../../../src/image/builder/dpkg/accounts";
import { trustDebiansAuthorities, trustOnlySandbox } from "../../../../../src/image/builder/dpkg/authorities";
import { ldconfig } from "../../../../../src/image/builder/dpkg/ld-cache";
import { Tree } from "../../../../../src/image/builder/tree/tree";
import { targetOf } from "./packages";

/** Its subject is "/C=DE/O=  Mixed   CASE Ü/CN=One". */
const CERTIFICATE = `-----BEGIN CERTIFICATE-----
MIIBYjCCARSgAwIBAgIUSpYsoEeJhIx9YUibBSweodXA6QAwBQYDK2VwMDcxCzAJ
BgNVBAYTAkRFMRowGAYDVQQKDBEgIE1peGVkICAgQ0FTRSDDnDEMMAoGA1UEAwwD
T25lMB4XDTI3MDEwNDAxMTA1OVoXDTI3MDEwNTAxMTA1OVowNzELMAkGA1UEBhMC
REUxGjAYBgNVBAoMESAgTWl4ZWQgICBDQVNFIMOcMQwwCgYDVQQDDANPbmUwKjAF
BgMrZXADIQBM/J2m/nZxCyMvegaEg83elJIxIimXKqMemhvgCU4mdaMyMDAwDwYD
VR0TAQH/BAUwAwEB/zAdBgNVHQ4EFgQUB0qX3EcOqOK3/clZ91fhiHyX708wBQYD
K2VwA0EAXYOW4mekm7eXewveeN4fwtt3zDkyEP4G4nGGLiEc6vHIpLIpKbkhJCCj
VIJ+bt0tHfCuz51p2sLkFUHnOaI7Cg==
-----END CERTIFICATE-----`;
/** By `openssl x509 -subject_hash`. */
const HASH = "0c76a74a";

describe("CAs", () => {
    function withCertificates(): Tree {
        const tree = new Tree();
        tree.write("/usr/share/ca-certificates/mozilla/A (b).crt", CERTIFICATE);
        trustDebiansAuthorities(tree);
        return tree;
    }

    test("each gets a link under OpenSSL's hash, and a place in the bundle", () => {
        const tree = withCertificates();
        expect(targetOf(tree, `/etc/ssl/certs/${HASH}.0`)).toBe("A_=b=.pem");
        expect(tree.text("/etc/ssl/certs/ca-certificates.crt")).toBe(`${CERTIFICATE}\n`);
    });

    test("only the sandbox's stays, also if it is a link", () => {
        const tree = withCertificates();
        tree.write("/etc/own.crt", CERTIFICATE);
        tree.symlink("/usr/local/share/ca-certificates/own.crt", "/etc/own.crt");
        trustOnlySandbox(tree);
        expect(tree.list("/etc/ssl/certs").sort()).toEqual([`${HASH}.0`, "ca-certificates.crt", "own.pem"].sort());
        expect(tree.resolve(`/etc/ssl/certs/${HASH}.0`)).toBe("/etc/own.crt");
        expect(tree.text("/etc/ssl/certs/ca-certificates.crt")).toBe(`${CERTIFICATE}\n`);
    });
});

describe("accounts", () => {
    function withRoot(): Tree {
        const tree = new Tree();
        tree.write("/etc/passwd", "root:*:0:0:root:/root:/bin/bash\n");
        tree.write("/etc/group", "root:*:0:\nshadow:*:42:\nusers:*:100:\n");
        shadowPasswords(tree, 20_000);
        return tree;
    }

    test("system accounts get the first free ids, once", () => {
        const tree = withRoot();
        expect(addUser(tree, "server", { system: true })).toEqual({ uid: 100, gid: 101 });
        expect(addUser(tree, "server", { system: true })).toEqual({ uid: 100, gid: 101 });
        expect(addGroup(tree, "other", { system: true })).toBe(102);
        addToGroup(tree, "server", "other");
        expect(tree.text("/etc/shadow")).toBe("root:*:20000:0:99999:7:::\nserver:!:20000::::::\n");
        expect(tree.get("/etc/shadow")).toMatchObject({ mode: 0o640, gid: 42 });
        expect(tree.text("/etc/group")).toContain("\nother:x:102:server\n");
    });

    test("an ordinary user gets subordinate ids, and an id that is taken is refused", () => {
        const tree = withRoot();
        addUser(tree, "one");
        addUser(tree, "two");
        expect(tree.text("/etc/subuid")).toBe("one:100000:65536\ntwo:165536:65536\n");
        expect(() => addUser(tree, "three", { id: 1001 })).toThrow("the id 1001 for three is taken");
    });
});

describe("the loader's cache", () => {
    /** An ELF header, a loaded and a dynamic segment, two tags, and the name. */
    function library(soname: string): Buffer {
        const [address, tags, strings] = [0x1000, 176, 208];
        const elf = Buffer.alloc(240);
        elf.write("\x7fELF\x02", "latin1");
        const words = { 16: 3, 32: 64, 64: 1, 80: address, 96: elf.length, 120: 2, 128: tags, 152: 32 };
        for (const [at, value] of Object.entries(words)) elf.writeUInt32LE(value, Number(at));
        elf.writeUInt16LE(56, 54);
        elf.writeUInt16LE(2, 56);
        [5, address + strings, 14, 1].forEach((value, index) => elf.writeUInt32LE(value, tags + 8 * index));
        elf.write(soname, strings + 1);
        return elf;
    }

    test("it has each library under its soname, the greatest first, and missing links are made", () => {
        const tree = new Tree();
        tree.write("/etc/ld.so.conf", "include /etc/ld.so.conf.d/*.conf\n");
        tree.write("/etc/ld.so.conf.d/a.conf", "# comment\n/lib/arch\n/usr/lib/arch\n");
        tree.symlink("/lib", "usr/lib");
        for (const version of ["9.1", "10.2", "10.11"])
            tree.write(`/usr/lib/arch/liba.so.${version}`, library(`liba.so.${parseInt(version)}`));
        tree.symlink("/usr/lib/arch/liba.so", "liba.so.9.1");
        tree.write("/usr/lib/arch/libscript.so", "GROUP ( liba.so.9 )");
        ldconfig(tree);
        const cache = tree.read("/etc/ld.so.cache");
        const textAt = (at: number) => cache.toString("utf8", cache.readUInt32LE(at)).split("\0")[0];
        const entries = Array.from({ length: cache.readUInt32LE(20) }, (_, at) =>
            [52, 56].map(field => textAt(field + at * 24)),
        );
        expect(entries).toEqual(["liba.so.10", "liba.so.9", "liba.so"].map(name => [name, `/lib/arch/${name}`]));
        expect(targetOf(tree, "/lib/arch/liba.so.10")).toBe("liba.so.10.11");
    });
});
