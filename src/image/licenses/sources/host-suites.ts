/** Where the sources of the host's own packages may be. An image of release 1.0.0 has two: the BIOS and a static C library. */
import { existsSync } from "node:fs";
import { DrydockError } from "../../../shared/errors";
import { findProgram } from "../../../shared/node/build-host.mjs";
import { run, type RunOptions } from "../../builder/stage-runner/program";
import { openApt, type Apt } from "./apt";

export interface Suite {
    /** As in apt's sources, so it may be a list of mirrors ("mirror+file:…"). */
    mirror: string;
    suite: string;
}

/** A release's suite keeps the versions of its release day; later ones are in suites with these suffixes. */
const UPDATES = ["-updates", "-security"];

/** The host's sources may name these with Signed-By, and then apt does not trust them in general. */
const KEYRINGS = ["/usr/share/keyrings/ubuntu-archive-keyring.gpg", "/usr/share/keyrings/debian-archive-keyring.gpg"];

/** The suites to search, the most likely first. Some of them do not exist. */
export async function hostSuites(context: RunOptions): Promise<Suite[]> {
    if (!findProgram("apt-get")) return [];
    // --no-release-info: also the sources that apt has never fetched, as in a fresh container
    const argv = ["indextargets", "--no-release-info", "--format", "$(REPO_URI) $(RELEASE)"];
    const targets = await run("apt-get", [...argv, "Created-By: Packages", "Component: main"], context);
    const configured = [...targets.matchAll(/^(\S+) (\S+)$/gm)].map(found => ({ mirror: found[1]!, suite: found[2]! }));
    // only the distribution's own archives have suites for updates, which sets them apart from a vendor's repository
    const official = new Set(
        configured.filter(({ suite }) => releaseName(suite) !== suite).map(({ mirror }) => mirror),
    );
    const likely = configured.filter(({ mirror }) => official.has(mirror));
    const mirror = process.env.DRYDOCK_DEBIAN_MIRROR;
    const own = likely.length > 0 ? likely : configured;
    const suites = [
        ...likely,
        ...likely.flatMap(withUpdates),
        ...(mirror ? own.flatMap(({ suite }) => withUpdates({ mirror, suite })) : []),
        ...configured.flatMap(withUpdates),
    ];
    return [...new Map(suites.map(one => [`${one.mirror.replace(/\/$/, "")} ${one.suite}`, one])).values()];
}

/** "noble" for "noble-updates". */
function releaseName(suite: string): string {
    const suffix = UPDATES.find(one => suite.endsWith(one));
    return suffix ? suite.slice(0, -suffix.length) : suite;
}

const withUpdates = ({ mirror, suite }: Suite): Suite[] =>
    ["", ...UPDATES].map(suffix => ({ mirror, suite: `${releaseName(suite)}${suffix}` }));

/** undefined if the suite does not exist, cannot be reached, or has no trusted signature; the log says which. */
export async function openHostSuite(suite: Suite, context: RunOptions): Promise<Apt | undefined> {
    // an archive may lack the guest's architecture, and apt wants a list of binary packages too
    const architecture = (await run("dpkg", ["--print-architecture"], context)).trim();
    for (const keyring of [undefined, ...KEYRINGS.filter(path => existsSync(path))]) {
        try {
            return await openApt({ ...suite, architecture, keyring }, context);
        } catch (thrown) {
            if (!(thrown instanceof DrydockError)) throw thrown;
            if (thrown.code !== "image.unknown-signature") break;
        }
    }
    return undefined;
}
