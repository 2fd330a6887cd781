/* eslint-disable @typescript-eslint/no-require-imports -- this is loaded by Corepack's CommonJS bundle */
/*
 * Corepack calls this before it installs a package manager. It shows only the status of a failed download, and a project
 * pins one exact version, so a version that the sandbox lacks is explained or substituted here.
 */
const { existsSync } = require("node:fs");
const { join } = require("node:path");
const { makeLockPortable } = require("./lockfiles.js");
const { ask, lacksAny, standInsAreOn } = require("./registry.js");

/** @typedef {{ name: string, reference: string }} Locator The reference is a URL, or a version with an optional "+hash". */

/** pnpm 11 needs Node.js 22. */
const NEWEST_PNPM = 10;

const majorOf = version => Number.parseInt(version, 10);
const { compare } = new Intl.Collator("en", { numeric: true });

/** @type {(locator: Locator, installFolder: string, UsageError: ErrorConstructor) => Promise<Locator>} */
module.exports = async (locator, installFolder, UsageError) => {
    const { name } = locator;
    const version = /^\d[^+]*/.exec(locator.reference)?.[0];
    if (version === undefined) return locator;
    const isYarn1 = name === "yarn" && majorOf(version) === 1;
    if (isYarn1) process.on("exit", () => makeLockPortable(process.cwd()));
    if (existsSync(join(installFolder, name, version))) return locator;

    const published = name === "yarn" && !isYarn1 ? "@yarnpkg/cli-dist" : name;
    const runsHere = one => name !== "pnpm" || majorOf(one) <= NEWEST_PNPM;
    if (runsHere(version) && !(await lacksAny([{ name: published, version }]))) return locator;

    const { status, body } = await ask("GET", published);
    const lacking = `${name}@${version} ${runsHere(version) ? "is not in this sandbox" : "cannot run on this sandbox's Node.js 20"}`;
    if (status !== 200) throw new UsageError(`${lacking}.`);
    const usable = Object.keys(JSON.parse(body).versions)
        .filter(one => !one.includes("-") && runsHere(one))
        .sort(compare);
    const nearest = usable.findLast(one => majorOf(one) === majorOf(version)) ?? usable.at(-1);
    if (!(await standInsAreOn()))
        throw new UsageError(
            `${lacking}. Ask for ${name}@${nearest} (in package.json, that is the field packageManager), or turn on stand-ins in the network panel.`,
        );
    if (!existsSync(join(installFolder, name, nearest))) {
        console.error(`${lacking}; ${name} ${nearest} answers in its place.`);
        await ask(
            "POST",
            `-/sandbox/stand-ins?${new URLSearchParams({ name: published, asked: version, answered: nearest })}`,
        );
    }
    return { name, reference: nearest };
};
