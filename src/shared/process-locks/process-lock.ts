/**
 * A lock among the threads and processes of one computer. The system releases it when its holder dies: one that was
 * killed never blocks the next, and one that is only suspended still does. Libraries such as proper-lockfile judge a
 * lock file by its age, and give neither guarantee.
 */
import { once } from "node:events";
import { closeSync, constants, fstatSync, openSync, rmSync, statSync } from "node:fs";
import { stat } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

export interface ProcessLock {
    close(): void;
}

/** From <fcntl.h> of macOS and the BSDs; Node passes them on, but has no names for them. */
const O_SHLOCK = 0x10;
const O_EXLOCK = 0x20;

const codeOf = (thrown: unknown): string => (thrown as NodeJS.ErrnoException).code ?? "";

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

const temporaryFileOf = (name: string): string => join(tmpdir(), `drydock-${encodeURIComponent(name)}.lock`);

/**
 * undefined: somebody else has it. On macOS and the BSDs, `file` is created and locked; without one, a file in the
 * user's temporary folder is, so there the lock holds among that user's processes. A lock does not keep its process running.
 */
export async function tryLock(name: string, file?: string): Promise<ProcessLock | undefined> {
    const address = addressOf(name);
    try {
        if (address !== undefined) return await lockAddress(address);
        return file === undefined ? lockTemporaryFile(temporaryFileOf(name)) : lockFile(file);
    } catch (thrown) {
        if (["EADDRINUSE", "EAGAIN"].includes(codeOf(thrown))) return undefined;
        throw thrown;
    }
}

async function lockAddress(address: string): Promise<ProcessLock> {
    const server = createServer(socket => socket.destroy()).unref();
    await once(server.listen(address), "listening");
    return { close: () => void server.close() };
}

const openLocked = (file: string): number =>
    openSync(file, constants.O_CREAT | constants.O_RDWR | constants.O_NONBLOCK | O_EXLOCK);

function lockFile(file: string): ProcessLock {
    const descriptor = openLocked(file);
    return { close: () => closeSync(descriptor) };
}

/** The holder removes the file, since every stage of every build has one. */
function lockTemporaryFile(file: string): ProcessLock {
    const descriptor = openLocked(file);
    // the previous holder may have removed it between our opening and our locking it
    if (statSync(file, { throwIfNoEntry: false })?.ino !== fstatSync(descriptor).ino) {
        closeSync(descriptor);
        return lockTemporaryFile(file);
    }
    let isHeld = true;
    return {
        close() {
            if (!isHeld) return;
            isHeld = false;
            rmSync(file, { force: true });
            closeSync(descriptor);
        },
    };
}

function isFileLocked(file: string): boolean {
    try {
        closeSync(openSync(file, constants.O_RDONLY | constants.O_NONBLOCK | O_SHLOCK));
        return false;
    } catch (thrown) {
        if (["EAGAIN", "ENOENT"].includes(codeOf(thrown))) return codeOf(thrown) === "EAGAIN";
        throw thrown;
    }
}

/** For a lock without a `file`. Does not keep it, so nobody has to wait. */
export async function isLocked(name: string): Promise<boolean> {
    const address = addressOf(name);
    if (address === undefined) return isFileLocked(temporaryFileOf(name));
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
