/** Verifies a suite's InRelease file against keys of which only the fingerprints are pinned. */

/** "Debian Archive Automatic Signing Key" of 13/trixie. Change it together with SUITE. */
export const FINGERPRINTS = ["04B54C3CDCA79751B16BC6B5225629DF75B188BD"];

/** `keyring` may come from anybody. Resolves to the signed text, or to undefined unless one of its keys with these fingerprints signed it. */
export async function verifyRelease(
    inRelease: string,
    keyring: Uint8Array,
    fingerprints: readonly string[],
): Promise<string | undefined> {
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
    return data;
}
