/** The CAs that programs trust: what the package ca-certificates keeps in /etc/ssl/certs. */
import { posix } from "node:path";
import type { Tree } from "../tree/tree";
import { joinLines, readLines } from "./lines";
import { subjectHash } from "./subject-hash";

const CERTS = "/etc/ssl/certs";
const BUNDLE = "ca-certificates.crt";
const CHOICE = "/etc/ca-certificates.conf";
const DEBIANS = "/usr/share/ca-certificates";
const LOCAL = "/usr/local/share/ca-certificates";

const certificatesIn = (tree: Tree, folder: string): string[] =>
    tree
        .glob(`${folder}/**/*.crt`)
        .filter(path => tree.get(path, true)?.kind === "file")
        .sort();

/** What ca-certificates does when it is installed: it trusts all that it brings. */
export function trustDebiansAuthorities(tree: Tree): void {
    const names = certificatesIn(tree, DEBIANS).map(path => path.slice(DEBIANS.length + 1));
    const comment = `# The certificates in ${DEBIANS} that update-ca-certificates installs. "!" disables one.`;
    tree.write(CHOICE, joinLines([comment, ...names]));
    tree.mkdir(LOCAL);
    updateAuthorities(tree);
}

/**
 * Only the sandbox's own CA can sign anything here. Each program that makes a connection would read all of Debian's
 * too, which takes Python 90 M instructions.
 */
export function trustOnlySandbox(tree: Tree): void {
    tree.edit(CHOICE, text => text.replace(/^(?=[^#!\n])/gm, "!"));
    updateAuthorities(tree);
}

/** Like `update-ca-certificates --fresh`, without its hooks. */
export function updateAuthorities(tree: Tree): void {
    for (const [path, node] of [...tree.walk(CERTS)])
        if (node.kind === "link" && [DEBIANS, LOCAL].some(folder => node.target.startsWith(folder))) tree.unlink(path);
    const chosen = readLines(tree, CHOICE).flatMap(line => (/^[#!]/.test(line) ? [] : `${DEBIANS}/${line}`));
    const files = [...chosen, ...certificatesIn(tree, LOCAL)];
    for (const file of files) {
        const name = posix.basename(file, ".crt").replace(/[ ,]/g, "_").replace(/[()]/g, "=");
        tree.symlink(`${CERTS}/${name}.pem`, file);
    }
    tree.write(`${CERTS}/${BUNDLE}`, files.map(file => tree.text(file).replace(/\n?$/, "\n")).join(""));
    linkHashes(tree);
}

/** Like `openssl rehash`: a link from the hash of each certificate's subject. */
export function linkHashes(tree: Tree, folder = CERTS): void {
    for (const name of tree.list(folder)) if (/^[\da-f]{8}\.\d+$/.test(name)) tree.unlink(`${folder}/${name}`);
    const seen = new Set<string>();
    for (const name of tree.list(folder)) {
        if (!/\.(pem|crt|cer)$/.test(name) || name === BUNDLE || !tree.get(`${folder}/${name}`, true)) continue;
        const found = [...tree.text(`${folder}/${name}`).matchAll(/-----BEGIN CERTIFICATE-----([^-]+)/g)];
        const base64 = found.length === 1 ? found[0]![1]!.replace(/\s/g, "") : undefined;
        if (base64 === undefined || seen.has(base64)) continue;
        seen.add(base64);
        const hash = subjectHash(Buffer.from(base64, "base64"));
        let number = 0;
        while (tree.has(`${folder}/${hash}.${number}`)) number++;
        tree.symlink(`${folder}/${hash}.${number}`, name);
    }
}
