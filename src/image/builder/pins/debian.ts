/** Debian packages for the guest, from a mirror that the host knows. */
import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { openApt, sourceLine, type Apt } from "./apt";
import { fetchKey, HOST_KEYRING, readableCopy } from "./keyring";
import { findMirrors } from "./mirrors";

export const SUITE = "trixie";
export const ARCHITECTURE = "i386";

/** What verifies a mirror: the host's keyring or, if that is too old, the key with this fingerprint. */
export interface DebianKeys {
    keyring: string;
    fingerprint: string;
}

/** The fingerprint is that of "Debian Archive Automatic Signing Key (13/trixie)": change it together with SUITE. */
const KEYS: DebianKeys = { keyring: HOST_KEYRING, fingerprint: "04B54C3CDCA79751B16BC6B5225629DF75B188BD" };

export type Versions = Record<string, string>;

export interface Debian {
    /** The `deb ...` line of the mirror. */
    source: string;
    /** Version of each package on the mirror; undefined if it has none. */
    available(): Promise<Map<string, DebianPackage>>;
    /** What `apt-get install` of these would install on an empty system. */
    resolve(names: readonly string[]): Promise<Versions>;
    /** Downloads the .deb files of exactly these versions to `folder`. */
    download(versions: Versions, folder: string): Promise<void>;
    /** Versions on the mirror of a source package, the current one first. */
    sourceVersions(name: string): Promise<string[]>;
    /** Puts the files of exactly this version's source package into `folder`: the .dsc, the upstream's archive, Debian's changes. */
    downloadSource(name: string, version: string, folder: string): Promise<void>;
}

export interface DebianPackage {
    version: string;
    /** Size of the .deb file. */
    bytes: number;
    /** Part of the smallest system: Essential, or of Priority required. */
    required: boolean;
}

interface Context {
    log: string;
    signal?: AbortSignal;
}

/**
 * Uses the first mirror whose lists carry Debian's signature. Rejects with "image.no-mirror", or with the first
 * mirror's "image.mirror-unreachable" or "image.unknown-signature".
 */
export async function openDebian(context: Context, keys: DebianKeys = KEYS): Promise<Debian> {
    const failures: DrydockError[] = [];
    for (const mirror of await findMirrors(context)) {
        try {
            return await openMirror(mirror, keys, context);
        } catch (thrown) {
            if (!(thrown instanceof DrydockError)) throw thrown;
            failures.push(thrown);
        }
    }
    const [first] = failures as [DrydockError];
    throw new DrydockError(first.code, failures.map(failure => failure.message).join("\n"), first.advice, {
        cause: first.cause,
    });
}

async function openMirror(mirror: string, keys: DebianKeys, context: Context): Promise<Debian> {
    const keyring = existsSync(keys.keyring) ? keys.keyring : undefined;
    const source = { mirror, suite: SUITE, architecture: ARCHITECTURE, keyring, sources: true };
    try {
        return debianOf(await openApt(source, context), sourceLine(source));
    } catch (thrown) {
        if (!(thrown instanceof DrydockError) || thrown.code !== "image.unknown-signature") throw thrown;
        const newer = await fetchKey(keys.fingerprint, source, context).catch(() => {
            context.signal?.throwIfAborted();
            throw thrown; // the old keyring is what the user can fix; the log has the rest
        });
        const apt = await openApt({ ...source, keyring: undefined, trusted: dirname(newer) }, context);
        return debianOf(apt, sourceLine({ ...source, keyring: readableCopy(newer) }));
    }
}

function debianOf(apt: Apt, source: string): Debian {
    let packages: Promise<Map<string, DebianPackage>> | undefined;
    return {
        source,
        // not logged: the list has tens of megabytes
        available: () => (packages ??= apt.run("apt-cache", ["dumpavail"], { log: "/dev/null" }).then(parsePackages)),
        async resolve(names) {
            const plan = await apt.run("apt-get", ["-s", "install", ...names]);
            return Object.fromEntries(
                [...plan.matchAll(/^Inst (\S+) \((\S+) /gm)]
                    .map(match => [match[1]!.replace(/:.*/, ""), match[2]!])
                    .sort(),
            );
        },
        async download(versions, to) {
            await apt.run(
                "apt-get",
                ["-q", "download", ...Object.entries(versions).map(([name, version]) => `${name}=${version}`)],
                { cwd: to },
            );
        },
        async sourceVersions(name) {
            return parseSourceVersions(await apt.run("apt-cache", ["showsrc", "--only-source", name]));
        },
        async downloadSource(name, version, to) {
            await apt.run("apt-get", ["-q", "source", "--download-only", "--only-source", `${name}=${version}`], {
                cwd: to,
            });
        },
    };
}

/** Reads the stanzas of a Packages file. */
export function parsePackages(text: string): Map<string, DebianPackage> {
    const packages = new Map<string, DebianPackage>();
    for (const stanza of text.split("\n\n")) {
        const name = /^Package: (.+)$/m.exec(stanza)?.[1];
        const version = /^Version: (.+)$/m.exec(stanza)?.[1];
        if (!name || !version) continue;
        packages.set(name, {
            version,
            bytes: Number(/^Size: (\d+)$/m.exec(stanza)?.[1] ?? 0),
            required: /^Essential: yes$/m.test(stanza) || /^Priority: required$/m.test(stanza),
        });
    }
    return packages;
}

/**
 * Reads the stanzas of a Sources file, the current version first. Debian also lists superseded versions, as
 * `Extra-Source-Only`, for as long as another package has their code built in.
 */
export function parseSourceVersions(text: string): string[] {
    const superseded = (stanza: string): number => Number(/^Extra-Source-Only: yes$/m.test(stanza));
    return text
        .split("\n\n")
        .sort((a, b) => superseded(a) - superseded(b))
        .flatMap(stanza => /^Version: (.+)$/m.exec(stanza)?.[1] ?? []);
}

/** Throws "image.version-gone", naming each pinned version that the mirror does not have. */
export function checkAvailable(pinned: Versions, available: ReadonlyMap<string, { version: string }>): void {
    const gone = Object.entries(pinned).filter(([name, version]) => available.get(name)?.version !== version);
    if (gone.length === 0) return;
    const shown = gone
        .slice(0, 12)
        .map(([name, version]) => `  ${name} ${version} (the mirror has ${available.get(name)?.version ?? "none"})`);
    if (gone.length > shown.length) shown.push(`  and ${gone.length - shown.length} more`);
    throw new DrydockError(
        "image.version-gone",
        `The Debian mirror no longer has ${gone.length} of the pinned package versions:\n${shown.join("\n")}`,
        "Build without --locked to use the current versions: Debian replaces packages in its point releases. To pin them for everybody, run `npm run drydock -- image lock` and look at the changes in vm-images/image.lock.json. To pin a package of the bundle again, run `npm run drydock -- bundle add deb <name>`.",
    );
}
