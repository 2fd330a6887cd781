/** Finds Debian mirrors in the configuration of the host's own clients. */
import { readFile } from "node:fs/promises";
import { DrydockError } from "../../../shared/errors";
import { findProgram } from "../../../shared/node/debian-packages";
import { run, type RunOptions } from "../stage-runner/program";

/**
 * The addresses to try, in order: DRYDOCK_DEBIAN_MIRROR alone, or else those of the host's apt and then Debian's
 * default. Rejects with "image.no-mirror".
 */
export async function findMirrors(context: RunOptions): Promise<string[]> {
    if (process.env.DRYDOCK_DEBIAN_MIRROR) return [process.env.DRYDOCK_DEBIAN_MIRROR];
    const addresses = [...(await configuredMirrors(context)), ...(await defaultMirror())];
    if (addresses.length > 0) return [...new Set(addresses.map(address => address.replace(/\/$/, "")))];
    throw new DrydockError(
        "image.no-mirror",
        "The apt configuration of this computer has no Debian mirror, and no default was found in mmdebstrap.",
        "Install mmdebstrap, or set a mirror with DRYDOCK_DEBIAN_MIRROR=<address that ends in /debian>.",
    );
}

/** "debian.list" is a file of mirrors. A vendor's repository may end in /debian too; its signature gives it away. */
async function configuredMirrors(context: RunOptions): Promise<string[]> {
    const repositories = await run(
        "apt-get",
        // --no-release-info: also the sources that apt has never fetched, as in a fresh container
        ["indextargets", "--no-release-info", "--format", "$(REPO_URI)", "Created-By: Packages", "Component: main"],
        context,
    );
    return repositories.split("\n").filter(address => /\/debian(\.list)?\/?$/.test(address));
}

/** The mirror that mmdebstrap uses when it is given none. No option prints it, but the script includes its manual. */
async function defaultMirror(): Promise<string[]> {
    const program = findProgram("mmdebstrap");
    const script = program ? await readFile(program, "utf8") : "";
    const address =
        /my \$mirror\s*=\s*["'](https?:[^"']+)["']/.exec(script) ?? /MIRROR> option is provided, L<(.+?)>/.exec(script);
    return address ? [address[1]!] : [];
}
