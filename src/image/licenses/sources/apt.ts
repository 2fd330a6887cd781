/**
 * A separate apt for one suite of one mirror: lists, cache and package state are in the cache folder; everything else
 * (proxy, certificates, credentials) comes from the host's apt.
 */
import { mkdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { handBack } from "../../../shared/node/hand-back";
import { cacheFolder } from "../../../shared/node/cache";
import { withFolderLock } from "../../../shared/process-locks/folder-lock";
import { renameWithRetry } from "../../../shared/node/rename-with-retry";
import { run, type RunOptions } from "../../builder/stage-runner/program";
import { hashOf } from "../../builder/stage-runner/stage";

interface AptSource {
    mirror: string;
    suite: string;
    architecture: string;
    /** Verifies the lists; undefined for the keys that the host's apt trusts. Its path can hold no space. */
    keyring: string | undefined;
}

export interface Apt {
    run(program: "apt-get" | "apt-cache", argv: string[], options?: Partial<RunOptions>): Promise<string>;
}

/** Milliseconds for which lists count as current. Mirrors change a few times a day, and keep old files for longer. */
const FRESH = 10 * 60_000;

/**
 * Fetches the lists unless that was done minutes ago. Several processes may do this at once. Rejects with
 * "image.unknown-signature" if no key of the keyring signed them, and otherwise with "image.mirror-unreachable".
 */
export async function openApt(source: AptSource, context: RunOptions): Promise<Apt> {
    // one folder for each source, so that nobody replaces the lists that another process is reading
    const folder = join(cacheFolder(), "apt", `${source.suite}-${hashOf(JSON.stringify(source)).slice(0, 12)}`);
    const config = join(folder, "apt.conf");
    const apt: Apt = {
        run: (program, argv, options) => run(program, ["-c", config, ...argv], { ...context, ...options }),
    };
    await mkdir(join(folder, "lists/partial"), { recursive: true });
    await mkdir(join(folder, "cache/archives/partial"), { recursive: true });
    await withFolderLock(folder, async () => {
        const stamp = join(folder, "updated");
        const age = Date.now() - ((await stat(stamp).catch(() => undefined))?.mtimeMs ?? 0);
        const line = `${source.keyring ? `[signed-by=${source.keyring}] ` : ""}${source.mirror} ${source.suite} main`;
        try {
            await ensureFile(join(folder, "sources.list"), `deb ${line}\ndeb-src ${line}\n`);
            await ensureFile(join(folder, "status"), "");
            const moved = await ensureFile(config, configOf(folder, source));
            if (!moved && Math.abs(age) < FRESH) return;
            await update(apt, source, context);
            await writeFile(stamp, "");
        } finally {
            await handBack(folder);
        }
    });
    return apt;
}

/** Resolves to whether it had to write. A process that reads the file meanwhile sees all of one version. */
async function ensureFile(path: string, content: string): Promise<boolean> {
    if ((await readFile(path, "utf8").catch(() => undefined)) === content) return false;
    await writeFile(`${path}.new`, content);
    await renameWithRetry(`${path}.new`, path);
    return true;
}

function configOf(folder: string, { architecture }: AptSource): string {
    // the host's hooks and extra indexes serve its own package database
    const cleared = [
        "APT::Architectures",
        "APT::Default-Release",
        "APT::Update::Pre-Invoke",
        "APT::Update::Post-Invoke",
        "APT::Update::Post-Invoke-Success",
        "APT::Update::Post-Invoke-Stats",
    ];
    const indexes = ["DEP-11", "DEP-11-icons-small", "DEP-11-icons", "DEP-11-icons-hidpi", "CNF", "Contents-deb"];
    const settings = {
        "Dir::Etc::SourceList": join(folder, "sources.list"),
        "Dir::Etc::SourceParts": "/dev/null",
        "Dir::Etc::Preferences": "/dev/null",
        "Dir::Etc::PreferencesParts": "/dev/null",
        "Dir::State": folder,
        "Dir::State::Lists": join(folder, "lists"),
        "Dir::State::Status": join(folder, "status"),
        "Dir::Cache": join(folder, "cache"),
        // container images turn this cache off, and then every call parses the lists again
        "Dir::Cache::pkgcache": "pkgcache.bin",
        "Dir::Cache::srcpkgcache": "",
        "APT::Architecture": architecture,
        "APT::Architectures::": architecture,
        "APT::Install-Recommends": "false",
        "APT::Sandbox::User": "root",
        "APT::Update::Error-Mode": "any",
        "APT::Get::AllowUnauthenticated": "false",
        "Acquire::AllowInsecureRepositories": "false",
        "Acquire::Languages": "none",
    };
    return [
        ...[...cleared, ...indexes.map(name => `Acquire::IndexTargets::deb::${name}`)].map(name => `#clear ${name};\n`),
        ...Object.entries(settings).map(([name, value]) => `${name} "${value}";\n`),
    ].join("");
}

async function update(apt: Apt, { mirror, suite, keyring }: AptSource, context: RunOptions): Promise<void> {
    const lines: string[] = [];
    try {
        await apt.run("apt-get", ["-q", "update"], { onLine: line => lines.push(line) });
    } catch (thrown) {
        context.signal?.throwIfAborted();
        // in the words of gpgv and of sqv
        if (lines.some(line => /NO_PUBKEY|Missing key/.test(line)))
            throw new DrydockError(
                "image.unknown-signature",
                `No key in ${keyring ?? "apt's keyrings"} signed the package list of ${suite} at ${mirror}.`,
                `Install a newer debian-archive-keyring, or set another mirror with DRYDOCK_DEBIAN_MIRROR. The full log: ${context.log}`,
                { cause: thrown },
            );
        throw new DrydockError(
            "image.mirror-unreachable",
            `The Debian mirror ${mirror} did not provide a package list for ${suite}.`,
            `Check the network and the mirror, or set another with DRYDOCK_DEBIAN_MIRROR. The full log: ${context.log}`,
            { cause: thrown },
        );
    }
}
