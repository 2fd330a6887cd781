/**
 * A lock for all threads and processes that use a folder. It is a name among Linux's abstract sockets, which only one
 * can listen on. Unlike a lock file, it goes with its holder: a machine's thread is ended wherever it happens to be.
 */
import { once } from "node:events";
import { stat } from "node:fs/promises";
import { createServer, type Server } from "node:net";
import { until } from "../../base/abort";
import { oneAtATime } from "../../base/exclusively";

/** Milliseconds. A point is written in a second or two; a holder that needs this long is stuck. */
const PATIENCE = 300_000;

/** Other systems have no such names. There, each machine needs its own folder, which our commands give it. */
const inThisThread = oneAtATime();

/** The folder must exist. Rejects with "base.timeout" if the lock stays taken. */
export async function withFolderLock<T>(folder: string, work: () => Promise<T>): Promise<T> {
    if (process.platform !== "linux") return inThisThread(work);
    const { dev, ino } = await stat(folder, { bigint: true });
    const held = await until(() => takeLock(`\0drydock-folder-${dev}-${ino}`), {
        every: 20,
        timeout: PATIENCE,
        what: `The release of ${folder} by another machine`,
    });
    try {
        return await work();
    } finally {
        held.close();
    }
}

/** undefined: somebody else has it. */
export async function takeLock(name: string): Promise<Server | undefined> {
    const server = createServer(socket => socket.destroy());
    try {
        await once(server.listen(name), "listening");
        return server;
    } catch (thrown) {
        if (thrown instanceof Error && "code" in thrown && thrown.code === "EADDRINUSE") return undefined;
        throw thrown;
    }
}
