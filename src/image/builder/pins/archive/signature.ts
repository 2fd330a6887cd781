/** Verifies a suite's InRelease file against keys of which only the fingerprints are pinned. */
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** "Debian Archive Automatic Signing Key" of 13/trixie. Change it together with SUITE. */
export const FINGERPRINTS = ["04B54C3CDCA79751B16BC6B5225629DF75B188BD"];

export interface Verified {
    /** What was signed, and nothing else of the file. */
    text: string;
    /** The keys with the pinned fingerprints, in binary form. */
    keyring: Buffer;
}

/** `keyring` may come from anybody. Resolves to undefined unless one of its keys with these fingerprints signed `inRelease`. */
export async function verifyRelease(
    inRelease: string,
    keyring: Uint8Array,
    fingerprints: readonly string[],
): Promise<Verified | undefined> {
    const { readCleartextMessage, readKeys, verify } = await import("openpgp");
    const [message, offered] = await Promise.all([
        readCleartextMessage({ cleartextMessage: inRelease }).catch(() => undefined),
        readKeys({ binaryKeys: keyring }).catch(() => []),
    ]);
    const keys = offered.filter(key => fingerprints.includes(key.getFingerprint().toUpperCase()));
    if (!message || keys.length === 0) return undefined;
    const { data, signatures } = await verify({ message, verificationKeys: keys });
    // Debian signs with further keys, which are not pinned
    const results = await Promise.allSettled(signatures.map(({ verified }) => verified));
    if (!results.some(({ status }) => status === "fulfilled")) return undefined;
    return { text: data, keyring: Buffer.concat(keys.map(key => key.write())) };
}

/** A file that lasts as long as this process. mmdebstrap's apt verifies as the user _apt, who cannot enter a home. */
export function readableKeyring(keyring: Buffer): string {
    const folder = mkdtempSync(join(tmpdir(), "drydock-keyring-"));
    process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
    const file = join(folder, "debian.gpg");
    writeFileSync(file, keyring);
    chmodSync(file, 0o644);
    chmodSync(folder, 0o755);
    return file;
}
