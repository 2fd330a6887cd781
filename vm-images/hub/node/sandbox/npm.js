/* eslint-disable @typescript-eslint/no-require-imports -- this is loaded among npm's CommonJS modules */
/*
 * Lets npm's lockfiles travel between the sandbox and other computers.
 *
 * With stand-ins on, a lockfile with versions that are not here is set aside as a whole: another version has other
 * dependencies, so swapping single tarballs would leave a broken tree. The file itself stays as it is.
 */
const { defaults } = require("@npmcli/config/lib/definitions");
const { log } = require("proc-log");
const semver = require("semver");
const { readYarnLock, versionsByName } = require("./lockfiles.js");
const { REGISTRY, ask, lacksAny, standInsAreOn, versionIn } = require("./registry.js");

/** @typedef {import("@npmcli/arborist")} Arborist */

// set by yarn.js, and not meant for the scripts that npm starts
const forYarn = process.env.DRYDOCK_FOR_YARN === "1";
delete process.env.DRYDOCK_FOR_YARN;

/** @param {typeof import("@npmcli/arborist")} Arborist */
module.exports = Arborist => {
    // In a lockfile, npm's default registry stands for whichever one is configured.
    for (const { prototype } of [Arborist.Shrinkwrap, require("@npmcli/arborist/lib/yarn-lock.js")]) {
        const { toString } = prototype;
        prototype.toString = function (options) {
            return toString.call(this, options).replaceAll(REGISTRY, defaults.registry);
        };
    }

    const { reify } = Arborist.prototype;
    Arborist.prototype.reify = async function (options = {}) {
        const { registry, offline, packageLockOnly } = this.options;
        if (registry !== REGISTRY || offline || packageLockOnly || !(await standInsAreOn()))
            return reify.call(this, options);

        const omitsDev = options.omit?.includes("dev") ?? false;
        const locked = forYarn ? [...readYarnLock(this.path).values()] : await readLock(new Arborist(this.options));
        const lockedVersions = versionsByName(locked);
        const withoutLockfile = async () => {
            const changes = { packageLock: false, lockedVersions };
            const other = new Arborist({ ...this.options, ...changes });
            if (omitsDev && !options.add?.length && !options.rm?.length) {
                dropDevDependencies(other);
                changes.save = false;
            }
            await reify.call(other, { ...options, ...changes });
            // npm prints its summary from these
            Object.assign(this, { actualTree: other.actualTree, diff: other.diff });
        };

        if (forYarn) await withoutLockfile();
        else if (await lacksAny(locked.filter(({ dev, optional }) => !optional && !(dev && omitsDev)))) {
            log.notice(
                "",
                "The lockfile has versions that are not in this sandbox. Installing the nearest ones; the file stays as it is.",
            );
            await withoutLockfile();
        } else
            await reify.call(this, options).catch(error => {
                if (error.code !== "E404" || !omitsDev) throw error;
                log.notice(
                    "",
                    `${error.pkgid} is not in this sandbox. Trying again without devDependencies and a lockfile.`,
                );
                return withoutLockfile();
            });
        await reportReplaced(this.actualTree, lockedVersions);
        return this.actualTree;
    };
};

/** @type {(arborist: Arborist) => Promise<(import("./lockfiles.js").Locked & { dev: boolean, optional: boolean })[]>} */
async function readLock(arborist) {
    if (arborist.options.global || arborist.options.packageLock === false) return [];
    // there is none, or the installation itself will say what is wrong with it
    const tree = await arborist.loadVirtual().catch(() => undefined);
    return [...(tree?.inventory.values() ?? [])]
        .filter(node => !node.isTop && !node.isLink && !node.inDepBundle)
        .map(({ name, packageName, version, resolved, dev, optional, devOptional }) => ({
            name: packageName ?? name,
            version,
            resolved,
            dev,
            optional: optional || devOptional,
        }));
}

/**
 * npm resolves them even when it omits them, for the lockfile, and fails if one is missing.
 * @param {Arborist} arborist
 */
function dropDevDependencies(arborist) {
    const onRoot = Symbol.for("setWorkspaces");
    const usual = arborist[onRoot];
    arborist[onRoot] = root => {
        root.package = { ...root.package, devDependencies: {} };
        return usual.call(arborist, root);
    };
}

/**
 * The terminal names every replaced package, and the page those that package.json names.
 * @param {import("@npmcli/arborist").Node} tree
 * @param {Map<string, string[]>} lockedVersions
 */
async function reportReplaced(tree, lockedVersions) {
    const replaced = [];
    for (const { packageName: name, version, resolved, edgesIn } of tree.inventory.values()) {
        const real = versionIn(resolved);
        const edges = [...edgesIn];
        const locked = lockedVersions.get(name)?.filter(one => edges.some(({ spec }) => semver.satisfies(one, spec)));
        const asked = locked?.[0] ?? version;
        if (real === undefined || real === asked || locked?.includes(real)) continue;
        replaced.push({ name, asked, real, direct: edges.some(({ from }) => from.isTop) });
    }
    if (replaced.length === 0) return;
    log.notice("", `Replaced: ${replaced.map(({ name, asked, real }) => `${name} ${asked} by ${real}`).join(", ")}`);
    const direct = replaced.filter(one => one.direct);
    for (const { name, asked, real } of direct.length > 0 ? direct : replaced)
        await ask("POST", `-/sandbox/stand-ins?${new URLSearchParams({ name, asked, answered: real })}`);
}
