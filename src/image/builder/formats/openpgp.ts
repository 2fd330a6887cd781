/** The key and the signatures of debian.lab. The library loads on first use, because planning does not need it. */

/** The guest's clock is the visitor's, right or wrong, so keys and signatures are dated in the past from the start. */
export const SIGNED_AT = new Date("2000-01-01T00:00:00Z");

/** Both halves are armored. */
export interface SigningKey {
    publicKey: string;
    privateKey: string;
}

/** Ed25519 in the packets of version 4, which every apt reads. It has no passphrase and never expires. */
export async function makeSigningKey(name: string): Promise<SigningKey> {
    const { generateKey } = await import("openpgp");
    return generateKey({ type: "ecc", curve: "ed25519Legacy", userIDs: [{ name }], subkeys: [], date: SIGNED_AT });
}

/** The two signed forms of a Release file, by file name. */
export async function signRelease(
    release: string,
    privateKey: string,
): Promise<{ "Release.gpg": string; InRelease: string }> {
    const { createCleartextMessage, createMessage, readPrivateKey, sign } = await import("openpgp");
    const options = {
        signingKeys: await readPrivateKey({ armoredKey: privateKey }),
        date: SIGNED_AT,
        // without a salt, the same lists give the same files, and so the same pack
        config: { nonDeterministicSignaturesViaNotation: false },
    };
    const bytes = await createMessage({ binary: Buffer.from(release) });
    // the line break before the signature is no part of what is signed, and readers put it back
    const text = await createCleartextMessage({ text: release.replace(/\n$/, "") });
    return {
        "Release.gpg": await sign({ ...options, message: bytes, detached: true }),
        // the library ends lines as they are signed, with CR LF; the signature holds for either ending
        InRelease: (await sign({ ...options, message: text })).replaceAll("\r\n", "\n"),
    };
}

/** Whether `signature`, the text of a Release.gpg, was made with this key. Either half of the key will do. */
export async function isSignedBy(release: string, signature: string, key: string): Promise<boolean> {
    const { createMessage, readKey, readSignature, verify } = await import("openpgp");
    const { signatures } = await verify({
        message: await createMessage({ binary: Buffer.from(release) }),
        signature: await readSignature({ armoredSignature: signature }),
        verificationKeys: await readKey({ armoredKey: key }),
    });
    const results = await Promise.allSettled(signatures.map(({ verified }) => verified));
    return results.some(({ status }) => status === "fulfilled");
}
