/** Finds Debian mirrors in the configuration of the host's own clients. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { findProgram } from "../../../shared/node/build-host.mjs";
import { root } from "../../../shared/node/project";
import { run, type RunOptions } from "../stage-runner/program";

/** Where a host may name a mirror. */
export interface MirrorSettings {
    /** Lines of "address suite" for the sources of the host's apt. */
    aptSources(): Promise<string>;
    /** The texts of python-apt's template for Debian, of mmdebstrap and of our package.json; empty for a missing file. */
    pythonApt(): Promise<string>;
    mmdebstrap(): Promise<string>;
    packageJson(): Promise<string>;
}

const textOf = async (path: string | undefined): Promise<string> =>
    path === undefined ? "" : readFile(path, "utf8").catch(() => "");

const hostSettings = (context: RunOptions): MirrorSettings => ({
    async aptSources() {
        if (!findProgram("apt-get")) return "";
        // --no-release-info: also the sources that apt has never fetched, as in a fresh container
        const argv = ["indextargets", "--no-release-info", "--format", "$(REPO_URI) $(RELEASE)"];
        return run("apt-get", [...argv, "Created-By: Packages", "Component: main"], context);
    },
    pythonApt: () => textOf("/usr/share/python-apt/templates/Debian.info"),
    mmdebstrap: () => textOf(findProgram("mmdebstrap")),
    packageJson: () => textOf(join(root, "package.json")),
});

/**
 * The addresses to try, in order: DRYDOCK_DEBIAN_MIRROR, or else the mirror of the host's apt, or else a default.
 * `{date}` in an address stands for each of `days` ("2026-11-30") in turn, written as a snapshot archive expects it.
 * Rejects with "image.no-mirror".
 */
export async function findMirrors(
    context: RunOptions,
    days: readonly string[] = [new Date().toISOString().slice(0, 10)],
    settings = hostSettings(context),
): Promise<string[]> {
    const chosen = process.env.DRYDOCK_DEBIAN_MIRROR;
    const named = chosen ? [chosen] : await hostMirrors(settings);
    const addresses = (await Promise.all(named.map(membersOf)))
        .flat()
        .flatMap(address => days.map(day => address.replaceAll("{date}", `${day.replaceAll("-", "")}T000000Z`)));
    if (addresses.length > 0) return [...new Set(addresses.map(address => address.replace(/\/+$/, "")))];
    throw new DrydockError(
        "image.no-mirror",
        "The image is built from Debian's packages, and this computer names no Debian mirror.",
        "Set DRYDOCK_DEBIAN_MIRROR to a Debian mirror (an address that ends in /debian; Debian's website lists them), or to Debian's snapshot archive, with {date} in the place of the time.",
    );
}

async function hostMirrors(settings: MirrorSettings): Promise<string[]> {
    const sources = [...(await settings.aptSources()).matchAll(/^(\S+\/debian(?:\.list)?\/?) (\S+)$/gm)];
    // a vendor's repository may end in /debian too, but it has no suite for updates
    const official = sources.filter(([, , suite]) => suite!.endsWith("-updates"));
    const addresses = [...official, ...sources].map(([, address]) => address!);
    const fallback = official.length > 0 ? undefined : await defaultMirror(settings);
    return fallback ? [...addresses, fallback] : addresses;
}

/** Ubuntu installs python-apt by default. No option of mmdebstrap prints its mirror, but the script includes its manual. */
async function defaultMirror(settings: MirrorSettings): Promise<string | undefined> {
    const template = /^BaseURI: *(https?:\S+\/debian)\/?$/m.exec(await settings.pythonApt());
    if (template) return template[1];
    const script = await settings.mmdebstrap();
    const address =
        /my \$mirror\s*=\s*["'](https?:[^"']+)["']/.exec(script) ?? /MIRROR> option is provided, L<(.+?)>/.exec(script);
    if (address) return address[1];
    return (JSON.parse(await settings.packageJson()) as { config?: { debianMirror?: string } }).config?.debianMirror;
}

/** apt's "mirror+file:" names a file with a mirror on each line, and a tab before any remarks. */
async function membersOf(address: string): Promise<string[]> {
    const list = /^mirror\+file:(?:\/\/)?(.+?)\/?$/.exec(address)?.[1];
    if (list === undefined) return [address];
    return [...(await textOf(decodeURIComponent(list))).matchAll(/^[^#\s]+/gm)].map(([member]) => member);
}
