/**
 * A lock among the threads and processes of one computer. The system releases it when its holder dies: one that was
 * killed never blocks the next, and one that is only suspended still does. Libraries such as proper-lockfile judge a
 * lock file by its age, and give neither guarantee.
 */
import { once } from "node:events";
import { closeSync, constants, openSync } from "node:fs";
import { stat } from "node:fs/promises";
import { connect, createServer } from "node:net";

export interface ProcessLock {
    close(): void;
}

/** From <fcntl.h> of macOS and the BSDs; Node passes it on, but has no name for it. */
const O_EXLOCK = 0x20;

const heldInThread = new Set<string>();

/** For a lock's name: the same for every path that leads to the folder, which must exist. */
export async function folderId(folder: string): Promise<string> {
    const { dev, ino } = await stat(folder, { bigint: true });
    return `${dev}-${ino}`;
}

/** An abstract socket or a named pipe, on which only one can listen. Other systems have neither. */
function addressOf(name: string): string | undefined {
    if (process.platform === "linux") return `\0drydock-${name}`;
    return process.platform === "win32" ? `\\\\.\\pipe\\drydock-${name}` : undefined;
}

/**
 * undefined: somebody else has it. On macOS and the BSDs, `file` is created and locked; without one, the lock holds
 * only within this thread there. A lock does not keep its process running.
 */
export async function tryLock(name: string, file?: string): Promise<ProcessLock | undefined> {
    const address = addressOf(name);
    try {
        if (address !== undefined) return await lockAddress(address);
        return file === undefined ? lockInThread(name) : lockFile(file);
    } catch (thrown) {
        if (["EADDRINUSE", "EAGAIN"].includes((thrown as NodeJS.ErrnoException).code ?? "")) return undefined;
        throw thrown;
    }
}

async function lockAddress(address: string): Promise<ProcessLock> {
    const server = createServer(socket => socket.destroy()).unref();
    await once(server.listen(address), "listening");
    return { close: () => void server.close() };
}

function lockFile(file: string): ProcessLock {
    const descriptor = openSync(file, constants.O_CREAT | constants.O_RDWR | constants.O_NONBLOCK | O_EXLOCK);
    return { close: () => closeSync(descriptor) };
}

function lockInThread(name: string): ProcessLock | undefined {
    if (heldInThread.has(name)) return undefined;
    heldInThread.add(name);
    return { close: () => void heldInThread.delete(name) };
}

/** For a lock without a `file`. Does not take it, so nobody has to wait. */
export async function isLocked(name: string): Promise<boolean> {
    const address = addressOf(name);
    if (address === undefined) return heldInThread.has(name);
    const socket = connect(address);
    try {
        await once(socket, "connect");
        return true;
    } catch {
        return false; // nobody listens
    } finally {
        socket.destroy();
    }
}
