/** The pinned Node.js of a system, fetched once and then taken from the cache. */
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DrydockError, messageOf } from "../../../shared/errors";
import { handBack } from "../../../shared/node/hand-back";
import { cacheFolder } from "../../../shared/node/cache";
import { fingerprintOf } from "../../../shared/node/file-hash";
import { clients as allClients, type Client } from "./clients";
import type { Pin } from "./pins";
import type { Runtime } from "./runtime";

/** Rejects with "portable.no-runtime". */
export async function pinnedRuntime(
    pin: Pin,
    say: (text: string) => void,
    clients: readonly Client[] = allClients,
): Promise<Runtime> {
    const name = `node-v${pin.version}-${pin.platform}`;
    const folder = join(cacheFolder(), "runtimes", name);
    const isPinned = ({ executable }: Runtime): boolean => fingerprintOf(executable).sha256 === pin.sha256;
    const cached = await readCached(folder, pin).catch(() => undefined); // not fetched yet
    if (cached && isPinned(cached)) return cached;
    say(`Fetching Node.js ${pin.version} for ${pin.platform} (once; about 50 MB) ...`);
    const failures: string[] = [];
    for (const client of clients) {
        const runtime = await inTemporary(work => client(pin, work)).catch((thrown: unknown) => {
            failures.push(messageOf(thrown).trim());
        });
        if (!runtime) continue;
        if (isPinned(runtime)) {
            await writeCached(folder, pin, runtime);
            return runtime;
        }
        failures.push(`${pin.program} from ${runtime.origin} does not have the pinned SHA-256`);
    }
    throw new DrydockError(
        "portable.no-runtime",
        `Could not get Node.js ${pin.version} for ${pin.platform}.`,
        `Download ${name}.${pin.program === "node" ? "tar.gz" : "zip"} from nodejs.org and pass it with --runtime, or leave this system out with --systems.`,
        { cause: failures.join("\n") },
    );
}

async function inTemporary<T>(work: (folder: string) => Promise<T>): Promise<T> {
    const folder = await mkdtemp(join(tmpdir(), "drydock-runtime-"));
    return work(folder).finally(() => rm(folder, { recursive: true, force: true }));
}

const readCached = async (folder: string, { version, program }: Pin): Promise<Runtime> => ({
    version,
    executable: await readFile(join(folder, program)),
    licence: await readFile(join(folder, "LICENSE")),
    origin: await readFile(join(folder, "origin"), "utf8"),
});

/** The executable last: its hash says whether the rest is complete. */
async function writeCached(folder: string, { program }: Pin, runtime: Runtime): Promise<void> {
    await mkdir(folder, { recursive: true });
    await writeFile(join(folder, "LICENSE"), runtime.licence);
    await writeFile(join(folder, "origin"), runtime.origin);
    await writeFile(join(folder, program), runtime.executable);
    await handBack(folder);
}
