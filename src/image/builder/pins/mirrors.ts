/** Chooses the Debian mirrors to download from. */
import { readFile } from "node:fs/promises";
import { DrydockError } from "../../../shared/errors";
import { findProgram } from "../../../shared/node/build-host.mjs";
import { run, type RunOptions } from "../stage-runner/program";
import { defaultMirror } from "./default-mirror";

/** Where a host may name a mirror. */
export interface MirrorSettings {
    /** Lines of "address suite" for the sources of the host's apt. */
    aptSources(): Promise<string>;
    defaultMirror(): Promise<string>;
}

const hostSettings = (context: RunOptions): MirrorSettings => ({
    async aptSources() {
        if (!findProgram("apt-get")) return "";
        // --no-release-info: also the sources that apt has never fetched, as in a fresh container
        const argv = ["indextargets", "--no-release-info", "--format", "$(REPO_URI) $(RELEASE)"];
        return run("apt-get", [...argv, "Created-By: Packages", "Component: main"], context);
    },
    defaultMirror: () => defaultMirror(context),
});

/**
 * The addresses to try, in order: DRYDOCK_DEBIAN_MIRROR, or else the mirror of the host's apt, or else Debian's default.
 * `{date}` in an address stands for each of `days` ("2026-11-30") in turn, written as a snapshot archive expects it.
 * Rejects with "image.no-mirror".
 */
export async function findMirrors(
    context: RunOptions,
    days: readonly string[] = [new Date().toISOString().slice(0, 10)],
    settings = hostSettings(context),
): Promise<string[]> {
    const chosen = process.env.DRYDOCK_DEBIAN_MIRROR;
    const named = chosen ? [chosen] : await hostMirrors(settings, context);
    const addresses = (await Promise.all(named.map(membersOf)))
        .flat()
        .flatMap(address => days.map(day => address.replaceAll("{date}", `${day.replaceAll("-", "")}T000000Z`)));
    if (addresses.length === 0) throw noMirror("The list of Debian mirrors is empty or unreadable.");
    return [...new Set(addresses.map(address => address.replace(/\/+$/, "")))];
}

function noMirror(message: string, cause?: unknown): DrydockError {
    const address = "https://MIRROR/debian";
    const command =
        process.platform === "win32"
            ? `$env:DRYDOCK_DEBIAN_MIRROR = "${address}"`
            : `export DRYDOCK_DEBIAN_MIRROR=${address}`;
    return new DrydockError(
        "image.no-mirror",
        message,
        `Name a mirror from the list on Debian's website, then run this command again:\n  ${command}`,
        { cause },
    );
}

async function hostMirrors(settings: MirrorSettings, { signal }: RunOptions): Promise<string[]> {
    const sources = [...(await settings.aptSources()).matchAll(/^(\S+\/debian(?:\.list)?\/?) (\S+)$/gm)];
    // a vendor's repository may end in /debian too, but it has no suite for updates
    const official = sources.filter(([, , suite]) => suite!.endsWith("-updates"));
    const addresses = [...official, ...sources].map(([, address]) => address!);
    if (official.length > 0) return addresses;
    try {
        return [...addresses, await settings.defaultMirror()];
    } catch (thrown) {
        signal?.throwIfAborted();
        if (addresses.length > 0) return addresses;
        throw noMirror(
            "This computer names no Debian mirror, and pip could not fetch the package that names the default one.",
            thrown,
        );
    }
}

/** apt's "mirror+file:" names a file with a mirror on each line, and a tab before any remarks. */
async function membersOf(address: string): Promise<string[]> {
    const list = /^mirror\+file:(?:\/\/)?(.+?)\/?$/.exec(address)?.[1];
    if (list === undefined) return [address];
    const text = await readFile(decodeURIComponent(list), "utf8").catch(() => "");
    return [...text.matchAll(/^[^#\s]+/gm)].map(([member]) => member);
}
