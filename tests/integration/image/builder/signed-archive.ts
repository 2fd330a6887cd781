/** A small signed archive in a folder, laid out like Debian's. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { readKey } from "openpgp";
import { writeDeb } from "../../../../src/image/builder/formats/deb-file";
import { sha256 } from "../../../../src/image/builder/formats/deb-repository";
import { makeSigningKey, signRelease } from "../../../../src/image/builder/formats/openpgp";
import { fileNode } from "../../../../src/image/builder/tree/node";

export interface TestKey {
    privateKey: string;
    /** The public key in binary form. */
    keyring: Buffer;
    fingerprint: string;
}

export async function makeKey(name: string): Promise<TestKey> {
    const { publicKey, privateKey } = await makeSigningKey(name);
    const key = await readKey({ armoredKey: publicKey });
    return { privateKey, keyring: Buffer.from(key.write()), fingerprint: key.getFingerprint().toUpperCase() };
}

export function write(path: string, content: string | Buffer): string {
    mkdirSync(dirname(path), { recursive: true, mode: 0o755 });
    writeFileSync(path, content);
    return path;
}

export interface TestSuite {
    suite: string;
    key: TestKey;
    /** What its package debian-archive-keyring has; `key` when left out. */
    ships?: TestKey[];
    /** Versions by name. The file of each holds "name version". */
    packages?: Record<string, string>;
    sources?: Record<string, string>;
}

export async function publish(folder: string, { suite, key, ships = [key], ...content }: TestSuite): Promise<void> {
    const control = (name: string, version: string) => `Package: ${name}\nVersion: ${version}\nArchitecture: all\n`;
    function binary(name: string, version: string, bytes: Buffer): string {
        const path = `pool/${name}_${version}_all.deb`;
        write(join(folder, path), bytes);
        return `${control(name, version)}Filename: ${path}\nSize: ${bytes.length}\nSHA256: ${sha256(bytes)}\n`;
    }
    const sum = (name: string, text: string): string => ` ${sha256(text)} ${text.length} ${name}\n`;
    const keys = fileNode(Buffer.concat(ships.map(({ keyring }) => keyring)));
    const keyring = await writeDeb({
        controlFiles: new Map([["control", Buffer.from(control("debian-archive-keyring", "1"))]]),
        entries: [{ path: "/usr/share/keyrings/debian-archive-keyring.pgp", node: keys }],
    });
    const packages = [
        binary("debian-archive-keyring", "1", keyring),
        ...Object.entries(content.packages ?? {}).map(entry => binary(...entry, Buffer.from(entry.join(" ")))),
    ];
    const sources = Object.entries(content.sources ?? {}).map(([name, version]) => {
        const [file, text] = [`${name}_${version}.dsc`, `${name} ${version}`];
        write(join(folder, "pool", file), text);
        return `Package: ${name}\nBinary: ${name}\nVersion: ${version}\nDirectory: pool\nChecksums-Sha256:\n${sum(file, text)}`;
    });
    const lists = [
        ...["i386", "amd64", "arm64"].map(name => [`main/binary-${name}/Packages`, packages.join("\n")] as const),
        ["main/source/Sources", sources.join("\n")] as const,
    ];
    for (const [path, text] of lists) write(join(folder, "dists", suite, path), text);
    const fields = `Suite: ${suite}\nCodename: ${suite}\nDate: Sat, 01 Jan 2000 00:00:00 UTC\nComponents: main`;
    const release = `${fields}\nSHA256:\n${lists.map(([path, text]) => sum(path, text)).join("")}`;
    write(join(folder, "dists", suite, "InRelease"), (await signRelease(release, key.privateKey)).InRelease);
}
