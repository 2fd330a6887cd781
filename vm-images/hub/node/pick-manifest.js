/* eslint-disable @typescript-eslint/no-require-imports -- npm is made of CommonJS modules, and this becomes one of them */
/*
 * What npm asks for a version (npm-pick-manifest; the usual one is usual.js beside this). node.lab has few versions, and npm tells a
 * registry only the name of what it wants, so what it lacks is said here. If stand-ins are on, node.lab's list says so, and the nearest
 * version answers under the number that was asked for: the next above it, otherwise the newest.
 */
const { log } = require("proc-log");
const semver = require("semver");
const usual = require("./usual.js");

const said = new Set();

module.exports = (packument, wanted, options = {}) => {
    try {
        return usual(packument, nearLocked(packument, wanted, options.lockedVersions) ?? wanted, options);
    } catch (error) {
        if (error.code !== "ETARGET" || packument.sandbox === undefined) throw error;
        const { name } = packument;
        const versions = Object.keys(packument.versions).sort(semver.compare);
        const nearest = nearestTo(wanted, versions, packument["dist-tags"]);
        if (!packument.sandbox.standIns) {
            error.message +=
                `\n${name}@${wanted} is not in this sandbox, which has ${versions.map(one => `${name}@${one}`).join(" and ")}. ` +
                `Ask for that, for example: npm install ${name}@${nearest}\n` +
                "Or turn on stand-ins in the network panel: then the nearest version answers. " +
                `If you write this course: drydock bundle add npm ${name}@${wanted}`;
            throw error;
        }
        const words = `${name}@${wanted} is not in this sandbox; ${name} ${nearest} answers in its place.`;
        if (!said.has(words)) log.notice("", words);
        said.add(words);
        const found = usual(packument, nearest, options);
        const version = semver.validRange(wanted, true) ? semver.minVersion(wanted, true).version : found.version;
        return { ...found, version, ...(found._id ? { _id: `${name}@${version}` } : {}) };
    }
};

/** Where a lockfile is set aside (sandbox/npm.js), its version still comes first, then one of the same major version. */
function nearLocked({ name, versions = {} }, wanted, lockedVersions) {
    const fits = version => semver.satisfies(version, wanted, true);
    const locked = lockedVersions?.get(name)?.find(fits);
    if (locked === undefined || locked in versions) return locked;
    return semver.maxSatisfying(Object.keys(versions).filter(fits), `^${locked}`);
}

function nearestTo(wanted, versions, tags) {
    if (!semver.validRange(wanted, true)) return tags.latest;
    const from = semver.minVersion(wanted, true);
    const releases = versions.filter(one => semver.prerelease(one) === null);
    return releases.find(one => semver.gte(one, from)) ?? releases.at(-1) ?? versions.at(-1);
}
