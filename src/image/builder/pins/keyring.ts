/**
 * Ubuntu 22.04's copy of Debian's keyring is too old to verify the guest's suite. The suite's own keyring package has
 * the key, but nothing can verify that package yet; so only the key with a pinned fingerprint is taken from it.
 */
import { chmodSync, copyFileSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { mkdir, mkdtemp, rename, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { handBack } from "../../../shared/node/as-root";
import { cacheFolder } from "../../../shared/node/cache";
import { run, type RunOptions } from "../stage-runner/program";
import { openApt, type AptSource } from "./apt";

export const HOST_KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg";

/** $0: the fingerprint. Nothing of the package is unpacked to disk or run; gpg exports nothing for an unknown key. */
const EXTRACT = `
set -o pipefail
dpkg-deb --fsys-tarfile ./*.deb | tar -xO --wildcards './usr/share/keyrings/debian-archive-keyring.*' >all.gpg
gpg --homedir . --batch --no-autostart --import all.gpg
gpg --homedir . --batch --no-autostart --export "$0" >key.gpg
test -s key.gpg
`;

/** Resolves to the path of a keyring that holds just the key with this fingerprint, in a folder of its own. */
export async function fetchKey(fingerprint: string, source: AptSource, context: RunOptions): Promise<string> {
    const keyring = join(cacheFolder(), "apt/keys", fingerprint, "debian.gpg");
    if (existsSync(keyring)) return keyring;
    const apt = await openApt({ ...source, keyring: undefined, sources: false, unverified: true }, context);
    const work = await mkdtemp(join(apt.folder, "download-"));
    try {
        await apt.run("apt-get", ["-q", "download", "debian-archive-keyring"], { cwd: work });
        await run("bash", ["-ec", EXTRACT, fingerprint], { ...context, cwd: work });
        await mkdir(dirname(keyring), { recursive: true });
        await rename(join(work, "key.gpg"), keyring);
        await handBack(keyring);
        return keyring;
    } finally {
        await rm(work, { recursive: true });
    }
}

/** A copy that lasts as long as this process. mmdebstrap's apt verifies as the user _apt, who cannot enter a home. */
export function readableCopy(keyring: string): string {
    const folder = mkdtempSync(join(tmpdir(), "drydock-keyring-"));
    process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
    const copy = join(folder, "debian.gpg");
    copyFileSync(keyring, copy);
    chmodSync(copy, 0o644);
    chmodSync(folder, 0o755);
    return copy;
}
