/**
 * Makes a site's folder serve itself. Nothing written here is listed in site.json, so the site is whole without it, and
 * the server does not hand it out.
 */
import { existsSync } from "node:fs";
import { chmod, mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { encodeText } from "../../shared/bytes/bytes";
import { DrydockError } from "../../shared/errors";
import { fingerprintOf, hasContent } from "../../shared/node/file-hash";
import { renameWithRetry } from "../../shared/node/rename-with-retry";
import { bundleServer, SERVER_FILE } from "./bundle-server";
import { pins, type System } from "./runtimes/pins";
import type { Runtime } from "./runtimes/runtime";
import { portableReadme, startFiles } from "./start-files";

const FOLDER = "portable";

export const isPortable = (out: string): boolean => existsSync(join(out, FOLDER, SERVER_FILE));

/**
 * `entry`: the server's main module. Runtimes of other systems that the folder has stay. Rejects with
 * "portable.cannot-write".
 */
export async function writePortable(out: string, entry: string, runtimes: ReadonlyMap<System, Runtime>): Promise<void> {
    for (const [system, { version, executable, licence, origin }] of runtimes) {
        const folder = join(out, FOLDER, "runtimes", system);
        const { program } = pins[system];
        await put(join(folder, program), executable, { executable: true });
        await put(join(folder, "LICENSE"), licence);
        await put(
            join(folder, "ORIGIN.txt"),
            `Node.js ${version}, from ${origin}.\nSHA-256 of ${program}: ${fingerprintOf(executable).sha256}\nLicence: MIT and others; see LICENSE.\n`,
        );
    }
    for (const [name, content] of await bundleServer(entry)) await put(join(out, FOLDER, name), content);
    await put(join(out, FOLDER, "README.txt"), await portableReadme());
    for (const [name, content] of await startFiles()) await put(join(out, name), content, { executable: true });
}

/** Leaves an unchanged file alone: a stick is slow, and Windows does not replace a program that is running. */
async function put(file: string, content: string | Uint8Array, { executable = false } = {}): Promise<void> {
    const bytes = typeof content === "string" ? encodeText(content) : content;
    try {
        if (!(await hasContent(file, fingerprintOf(bytes)))) {
            await mkdir(dirname(file), { recursive: true });
            await writeFile(`${file}.part`, bytes);
            await renameWithRetry(`${file}.part`, file);
        }
    } catch (thrown) {
        throw new DrydockError(
            "portable.cannot-write",
            `Could not write ${file}.`,
            "Stop a server that runs from this folder, check that the disk has room, and run the command again.",
            { cause: thrown },
        );
    }
    // FAT refuses modes; the start files manage without
    if (executable) await chmod(file, 0o755).catch(() => undefined);
}
