import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { linkHashes } from "../dpkg/authorities";
import { readTar, unpack } from "../tree/tar";
import type { PlanRecipe } from "./recipe";

const AUTHORITY = "/usr/local/share/ca-certificates/drydock.crt";

export const debian: PlanRecipe = ({ base, trust }) => ({
    code: import.meta.filename,
    needs: [base, trust],
    async run({ root }) {
        unpack(readTar(await readFile(join(base.folder, "root.tar"))), root);
        // The CA behind every https address of the sandbox: where curl and OpenSSL look, and where
        // update-ca-certificates finds it later.
        const certificate = await readFile(join(trust.folder, "ca.crt"));
        root.write(AUTHORITY, certificate);
        root.write("/etc/ssl/certs/ca-certificates.crt", certificate);
        root.symlink("/etc/ssl/certs/drydock.pem", AUTHORITY);
        linkHashes(root);
        // packages whose programs have alternatives make links to manuals there, and fail without the folders
        for (const section of [1, 5, 7, 8]) root.mkdir(`/usr/share/man/man${section}`);
    },
});
