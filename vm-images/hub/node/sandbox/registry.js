/* eslint-disable @typescript-eslint/no-require-imports -- this is loaded among npm's CommonJS modules */
/* What npm and yarn ask node.lab beyond a registry's usual routes. */
const http = require("node:http");
const { text } = require("node:stream/consumers");

const REGISTRY = "http://node.lab/";

/** Requests at a time: behind a mirror, each waits for a download. */
const BATCH = 8;

// for prebuild-install, which inherits it from either package manager
process.env.npm_config_sqlite3_local_prebuilds ??= "/usr/local/share/prebuilds";

/**
 * Not fetch, whose start takes seconds in the VM. The status is 0 in a container without a network.
 * @type {(method: string, path: string) => Promise<{ status: number, body: string }>}
 */
const ask = (method, path) =>
    new Promise((resolve, reject) =>
        http
            .request(REGISTRY + path, { method }, resolve)
            .on("error", reject)
            .end(),
    )
        .then(async response => ({ status: response.statusCode, body: await text(response) }))
        .catch(() => ({ status: 0, body: "" }));

/** @type {() => Promise<boolean>} */
const standInsAreOn = async () => (await ask("GET", "-/sandbox/stand-ins")).body === "true";

/** @type {(resolved?: string) => string | undefined} The version in the address of a registry's tarball. */
const versionIn = resolved => /^https?:.*\/-\/.+?-(\d+\.\d+\.\d+[^/]*)\.tgz(#.*)?$/.exec(resolved ?? "")?.[1];

/**
 * Asks for the tarballs themselves, so that a mirror and frozen projects count.
 * @param {{ name: string, version: string, resolved?: string }[]} packages
 * @returns {Promise<boolean>}
 */
async function lacksAny(packages) {
    const paths = packages.flatMap(({ name, version, resolved }) => {
        const number = resolved ? versionIn(resolved) : version;
        return number ? [`${name}/-/${name.split("/").at(-1)}-${number}.tgz`] : [];
    });
    while (paths.length > 0) {
        const responses = await Promise.all(paths.splice(0, BATCH).map(path => ask("HEAD", path)));
        if (responses.some(({ status }) => status === 404)) return true;
    }
    return false;
}

module.exports = { REGISTRY, ask, lacksAny, standInsAreOn, versionIn };
