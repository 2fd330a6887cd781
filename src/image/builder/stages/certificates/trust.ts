import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { makeSigningKey } from "../../formats/openpgp";
import { defineStage, type Stage } from "../../stage-runner/stage";
import type { Inputs } from "../inputs";
import { makeAuthority } from "./authority";

/**
 * What the guest trusts, new in each cache: ca.crt and ca.key (PEM) of the authority for the sandbox's
 * internet; archive.asc and archive-secret.asc (armored OpenPGP) for the package repository. Anyone who has the image
 * has these keys too: nothing but the guest of this image may trust them.
 */
export function trustStage({ workshop }: Inputs): Stage {
    return defineStage(workshop, {
        name: "trust",
        code: [],
        inputs: [RELEASED_AUTHORITY, ARCHIVE_NAME],
        needs: [],
        permanent: true,
        async run({ out }) {
            const [authority, archive] = await Promise.all([makeAuthority(), makeSigningKey(ARCHIVE_NAME)]);
            await writeFile(join(out, "ca.crt"), authority.certificate);
            await writeFile(join(out, "ca.key"), authority.key, { mode: 0o600 });
            await writeFile(join(out, "archive.asc"), archive.publicKey);
            await writeFile(join(out, "archive-secret.asc"), archive.privateKey, { mode: 0o600 });
        },
    });
}

const ARCHIVE_NAME = "debian.lab (Drydock sandbox package archive)";

/**
 * How release 1.0.0 described the same authority to OpenSSL. It is only hashed: the stage's key must stay the same, so that
 * a cache keeps the authority that its bases trust.
 */
const RELEASED_AUTHORITY = `
[ca]
default_ca = self
[self]
database = ./database
new_certs_dir = .
rand_serial = yes
default_md = sha256
policy = policy
x509_extensions = authority
[policy]
commonName = supplied
[req]
distinguished_name = name
prompt = no
[name]
CN = Drydock sandbox authority
[authority]
basicConstraints = critical, CA:true, pathlen:0
keyUsage = critical, keyCertSign
subjectKeyIdentifier = hash
`;
