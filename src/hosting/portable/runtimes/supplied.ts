/** Node.js from an archive of its makers that the user has downloaded. */
import { readFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { fingerprintOf } from "../../../shared/node/file-hash";
import { readFromArchive } from "./archive";
import { pins, systems, type System } from "./pins";
import type { Runtime } from "./runtime";

const SUMS = "SHASUMS256.txt";
/** The server is bundled for this major version. */
const OLDEST = 20;

const refused = (file: string, why: string, advice: string, cause?: unknown): DrydockError =>
    new DrydockError("portable.bad-archive", `${file} ${why}.`, advice, { cause });

/** By the name that the makers gave it. Throws "portable.bad-archive". */
export function describeArchive(file: string): { system: System; version: string } {
    const [, version, platform] = /^node-v(\d+\.\d+\.\d+)-(\w+-\w+)\.(?:zip|tar\.gz)$/.exec(basename(file)) ?? [];
    const system = systems.find(one => pins[one].platform === platform);
    if (version === undefined || system === undefined)
        throw refused(
            file,
            "is not named like an archive of Node.js for a supported system",
            `Download node-vVERSION-PLATFORM.zip or .tar.gz from nodejs.org and keep its name. Platforms: ${systems.map(one => pins[one].platform).join(", ")}.`,
        );
    if (parseInt(version) < OLDEST) throw refused(file, "is too old", `Use Node.js ${OLDEST} or later.`);
    return { system, version };
}

/** It must hold the pinned executable, or be listed in the makers' checksums beside it. Rejects with "portable.bad-archive". */
export async function suppliedRuntime(file: string): Promise<Runtime> {
    const { system, version } = describeArchive(file);
    const { platform, program, sha256 } = pins[system];
    const path = program === "node" ? "bin/node" : program;
    let archive: Buffer, files: Map<string, Uint8Array>;
    try {
        archive = await readFile(file);
        files = await readFromArchive(archive, `node-v${version}-${platform}`, [path, "LICENSE"]);
    } catch (thrown) {
        throw refused(file, "cannot be read", "Check the path, or download it again.", thrown);
    }
    const [executable, licence] = [files.get(path), files.get("LICENSE")];
    if (!executable || !licence) throw refused(file, `lacks ${path} or LICENSE`, "Download it again.");
    const origin = `the makers' archive ${basename(file)}`;
    if (fingerprintOf(executable).sha256 === sha256) return { version, executable, licence, origin };
    const sums = await readFile(join(dirname(file), SUMS), "utf8").catch(() => ""); // lists nothing, then
    const listed = sums
        .split("\n")
        .map(line => line.trim().split(/\s+\*?/))
        .find(([, name]) => name === basename(file))?.[0];
    if (listed === undefined)
        throw refused(file, "cannot be verified", `Put the ${SUMS} of Node.js ${version} from nodejs.org beside it.`);
    if (listed !== fingerprintOf(archive).sha256)
        throw refused(file, `does not have the hash that ${SUMS} lists`, "Download both again.");
    return { version, executable, licence, origin: `${origin}, checked against the ${SUMS} beside it` };
}
