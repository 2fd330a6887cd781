/** npm, yarn and Corepack from npm's registry, changed for the sandbox. Debian's npm is the same program in 380 packages. */
import { gzipSync } from "fflate";
import { DrydockError } from "../../../shared/errors";
import { writeTar } from "../tree/tar";
import type { Tree } from "../tree/tree";

export const NPM = "/usr/local/lib/node_modules/npm";
export const YARN = "/opt/yarn";
const COREPACK = "/usr/local/lib/node_modules/corepack";

const NPMRC = `prefix=/usr/local
registry=http://node.lab/
audit=false
fund=false
update-notifier=false
progress=false
`;

const YARNRC = `registry "http://node.lab/"
disable-self-update-check true
network-timeout 600000
`;

const SPREAD_OPTIONS = /\{\s+\.\.\.defaultOpts,\s+\.\.\.(\w+),?\s+\}/;

/** Shorter ways to the same results in npm's code: the file, what is replaced, and by what. */
const SHORTCUTS: readonly [string, string | RegExp, string][] = [
    ["lib/cli.js", /^/, "require('../sandbox/code-cache.js'); "],
    // With one CPU, the thread pool only adds four round trips to each file.
    ["node_modules/pacote/lib/fetcher.js", "noMtime: true,", "$& sync: true,"],
    // Each of these built an exception with its stack trace: for every file, version range and request.
    ["node_modules/tar/lib/unpack.js", "fs.lstatSync(entry.absolute", "$&, { throwIfNoEntry: false }"],
    ["node_modules/tar/lib/unpack.js", /(throwIfNoEntry.*?if \(lstatEr)/s, "$1 || !st"],
    ["node_modules/npm-package-arg/lib/npa.js", "const hosted =", "$& /[:/]/.test(spec) &&"],
    ["node_modules/npm-registry-fetch/lib/index.js", "!!new url.URL(u)", "url.URL.canParse(u)"],
    // After a spread, V8 copies the object's description for each of the 150 options that are added.
    ["node_modules/npm-registry-fetch/lib/index.js", SPREAD_OPTIONS, "Object.assign({}, defaultOpts, $1)"],
    ["node_modules/npm-registry-fetch/lib/check-response.js", SPREAD_OPTIONS, "Object.assign({}, defaultOpts, $1)"],
];

const changed = (what: string): DrydockError =>
    new DrydockError("image.npm-changed", what, "Adapt src/image/builder/node/npm-programs.ts to the pinned version.");

/** Only people and debuggers read these. */
export const removeDocuments = (tree: Tree, folder: string): void =>
    tree.remove(...["map", "d.ts", "md"].map(ending => `${folder}/**/*.${ending}`));

/** A tarball has one folder at its top, which is not always called "package". */
function copyPackage(tree: Tree, tarball: Tree, to: string): void {
    tree.copy(`/${tarball.list("/")[0]}`, to, tarball);
    tree.chown(to, 0, 0, { recursive: true });
}

/** `own`: the files of vm-images/hub/node. Throws "image.npm-changed". */
export function addNpm(tree: Tree, tarball: Tree, own: Tree): void {
    copyPackage(tree, tarball, NPM);
    // npm's own message for a version that node.lab lacks does not say which versions there are.
    const pick = `${NPM}/node_modules/npm-pick-manifest/lib`;
    tree.move(`${pick}/index.js`, `${pick}/usual.js`);
    tree.copy("/pick-manifest.js", `${pick}/index.js`, own);
    tree.copy("/sandbox", `${NPM}/sandbox`, own);
    tree.edit(
        `${NPM}/node_modules/@npmcli/arborist/lib/index.js`,
        text => `${text}require("../../../../sandbox/npm.js")(module.exports)\n`,
    );
    for (const [path, from, to] of SHORTCUTS)
        tree.edit(`${NPM}/${path}`, before => {
            const after = before.replace(from, to);
            if (after === before) throw changed(`npm's ${path} lacks ${String(from)}.`);
            return after;
        });
    // gyp is written in Python, which the image does not have.
    tree.remove(`${NPM}/docs`, `${NPM}/man`, `${NPM}/node_modules/node-gyp/gyp`);
    removeDocuments(tree, NPM);
    for (const name of ["npm", "npx"])
        tree.symlink(`/usr/local/bin/${name}`, `../lib/node_modules/npm/bin/${name}-cli.js`);
    tree.write(`${NPM}/npmrc`, NPMRC);
}

/** After `addNpm`. Throws "image.npm-changed". */
export function addYarn(tree: Tree, tarball: Tree): void {
    copyPackage(tree, tarball, YARN);
    const registry = /YARN_REGISTRY = '(https:.*)';/.exec(tree.text(`${YARN}/lib/cli.js`))?.[1];
    if (registry === undefined) throw changed("yarn's lib/cli.js does not name its registry.");
    tree.write(`${NPM}/sandbox/yarn-registry.json`, `"${registry}/"\n`);
    // It is a copy because `npm install -g npm` replaces npm's folder.
    tree.copy(`${NPM}/sandbox`, `${YARN}/sandbox`);
    tree.symlink(`${YARN}/sandbox/node_modules`, `${NPM}/node_modules`);
    tree.chmod(`${YARN}/sandbox/yarn.js`, 0o755);
    for (const name of ["yarn", "yarnpkg"]) tree.symlink(`/usr/local/bin/${name}`, `${YARN}/sandbox/yarn.js`);
    tree.write("/usr/etc/yarnrc", YARNRC);
}

/** After `addYarn`. Throws "image.npm-changed". */
export function addCorepack(tree: Tree, tarball: Tree): void {
    copyPackage(tree, tarball, COREPACK);
    tree.remove(`${COREPACK}/shims`);
    removeDocuments(tree, `${COREPACK}/dist`);
    tree.copy(`${NPM}/sandbox`, `${COREPACK}/sandbox`);
    tree.edit(`${COREPACK}/dist/lib/corepack.cjs`, text => {
        const start = "async ensurePackageManager(locator) {";
        if (!text.includes(start)) throw changed(`Corepack lacks "${start}".`);
        const hook = `locator = await require("../../sandbox/corepack.js")(locator, getInstallFolder(), UsageError);`;
        return text.replace(start, `${start} ${hook}`);
    });
    for (const program of tree.glob(`${COREPACK}/dist/*.js`)) tree.chmod(program, 0o755);
    tree.symlink("/usr/local/bin/corepack", "../lib/node_modules/corepack/dist/corepack.js");
}

/**
 * sqlite3 downloads its addon from GitHub. Its installer looks in this folder first. `debian` has the
 * files of Debian's node-sqlite3.
 */
export function addSqliteAddon(tree: Tree, debian: Tree): void {
    const node = [...debian.walk()].find(([path, { kind }]) => kind === "file" && path.endsWith("/node_sqlite3.node"));
    if (!node) throw changed("Debian's node-sqlite3 has no node_sqlite3.node.");
    const archive = writeTar([{ path: "/build/Release/node_sqlite3.node", node: node[1] }]);
    tree.write(
        "/usr/local/share/prebuilds/sqlite3-v5.1.7-napi-v6-linux-x64.tar.gz",
        Buffer.from(gzipSync(archive, { mtime: 0 })),
    );
}
