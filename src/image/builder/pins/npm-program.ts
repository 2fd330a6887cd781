/** npm, yarn and Corepack, for the node image: each is one package of npm's registry, pinned by its integrity. */
import { createHash } from "node:crypto";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { renameWithRetry } from "../../../shared/node/rename-with-retry";
import type { PinnedNpmPackage } from "./pinned";
import { npm, type NpmContext } from "./npm-packages";

/** Downloads `specification` ("npm@10.8.2") into `folder`; returns the file's path. */
async function pack(specification: string, folder: string, context: NpmContext): Promise<string> {
    const said = await npm(["pack", specification, "--pack-destination", folder], folder, context);
    return join(folder, said.trim().split("\n").at(-1)!);
}

const integrityOf = async (file: string): Promise<string> =>
    `sha512-${createHash("sha512")
        .update(await readFile(file))
        .digest("base64")}`;

export async function resolveNpmProgram(specification: string, context: NpmContext): Promise<PinnedNpmPackage> {
    const folder = await mkdtemp(join(tmpdir(), "drydock-npm-"));
    try {
        const [name, version] = specification.split("@") as [string, string];
        return { name, version, integrity: await integrityOf(await pack(specification, folder, context)) };
    } finally {
        await rm(folder, { recursive: true, force: true });
    }
}

/** Writes the pinned program to `folder` as <name>.tgz. */
export async function fetchNpmProgram(
    { name, version, integrity }: PinnedNpmPackage,
    folder: string,
    context: NpmContext,
): Promise<void> {
    const file = await pack(`${name}@${version}`, folder, context);
    if ((await integrityOf(file)) !== integrity)
        throw new DrydockError(
            "image.npm-damaged",
            `${name} ${version} does not have its pinned hash.`,
            "Build again. If that fails too, check what npm's registry serves.",
        );
    await renameWithRetry(file, join(folder, `${name}.tgz`));
}
