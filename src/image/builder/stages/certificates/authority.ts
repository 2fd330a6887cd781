import { KeyObject, webcrypto } from "node:crypto";

/** Like SIGNED_AT, in the past from the start. A 32-bit program's clock ends in 2038. */
const VALID = { notBefore: new Date("2000-01-01T00:00:00Z"), notAfter: new Date("2037-12-31T23:59:59Z") };

const ALGORITHM = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };

/** A new certificate authority, in PEM. It may sign servers' certificates, but no further authorities. */
export async function makeAuthority(): Promise<{ certificate: string; key: string }> {
    await import("reflect-metadata"); // the library needs it while it loads
    const x509 = await import("@peculiar/x509");
    const keys = await webcrypto.subtle.generateKey(ALGORITHM, true, ["sign", "verify"]);
    const certificate = await x509.X509CertificateGenerator.createSelfSigned({
        name: "CN=Drydock sandbox authority",
        ...VALID,
        keys,
        signingAlgorithm: ALGORITHM,
        extensions: [
            new x509.BasicConstraintsExtension(true, 0, true),
            new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
            await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
        ],
    });
    return {
        certificate: `${certificate.toString("pem").trimEnd()}\n`,
        key: KeyObject.from(keys.privateKey).export({ type: "pkcs8", format: "pem" }).toString(),
    };
}
