import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { addNpm, addSqliteAddon, addYarn, NPM } from "../../../../src/image/builder/node/npm-programs";
import { readTar, unpack } from "../../../../src/image/builder/tree/tar";
import { Tree } from "../../../../src/image/builder/tree/tree";

function treeOf(top: string, files: Record<string, string>): Tree {
    const tree = new Tree();
    for (const [path, text] of Object.entries(files)) tree.write(`${top}/${path}`, text, { uid: 501 });
    return tree;
}

const own = treeOf("", { "pick-manifest.js": "ours", "sandbox/yarn.js": "wrapper" });
const npmFiles = {
    "lib/cli.js": "cli",
    "README.md": "",
    "docs/index.html": "",
    "node_modules/npm-pick-manifest/lib/index.js": "theirs",
    "node_modules/@npmcli/arborist/lib/index.js": "",
    "node_modules/pacote/lib/fetcher.js": "noMtime: true,",
    "node_modules/tar/lib/unpack.js": "fs.lstatSync(entry.absolute); if (lstatEr)",
    "node_modules/npm-package-arg/lib/npa.js": "const hosted = x",
    "node_modules/npm-registry-fetch/lib/index.js": "!!new url.URL(u); { ...defaultOpts, ...more }",
    "node_modules/npm-registry-fetch/lib/check-response.js": "{ ...defaultOpts, ...more }",
};

test("npm and yarn belong to root, have the sandbox's files, and come without documents", () => {
    const tree = new Tree();
    addNpm(tree, treeOf("/package", npmFiles), own);
    addYarn(tree, treeOf("/yarn-v1", { "lib/cli.js": "const YARN_REGISTRY = 'https://registry.example';\n" }));
    expect(tree.get(`${NPM}/lib/cli.js`)?.uid).toBe(0);
    expect(tree.text(`${NPM}/node_modules/npm-pick-manifest/lib/index.js`)).toBe("ours");
    expect(tree.text("/opt/yarn/sandbox/node_modules/npm-pick-manifest/lib/usual.js")).toBe("theirs");
    expect(tree.text(`${NPM}/node_modules/tar/lib/unpack.js`)).toBe(
        "fs.lstatSync(entry.absolute, { throwIfNoEntry: false }); if (lstatEr || !st)",
    );
    expect(tree.text("/opt/yarn/sandbox/yarn-registry.json")).toBe('"https://registry.example/"\n');
    expect(tree.get("/usr/local/bin/yarn", true)?.mode).toBe(0o755);
    expect(tree.list(NPM)).toEqual(["lib", "node_modules", "npmrc", "sandbox"]);
});

test("an npm that lacks a place to change is refused", () => {
    const files = { ...npmFiles, "node_modules/pacote/lib/fetcher.js": "rewritten" };
    expect(() => addNpm(new Tree(), treeOf("/package", files), own)).toThrow(/fetcher\.js lacks noMtime/);
});

test("Debian's addon is packed as sqlite3's installer expects it", () => {
    const tree = new Tree();
    addSqliteAddon(tree, treeOf("/usr/lib/nodejs", { "node_sqlite3.node": "addon" }));
    const archive = gunzipSync(tree.read(tree.glob("/usr/local/share/prebuilds/sqlite3-*-x64.tar.gz")[0]!));
    expect(unpack(readTar(archive)).text("/build/Release/node_sqlite3.node")).toBe("addon");
});
