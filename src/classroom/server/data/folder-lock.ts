/** One server per data folder, also where several computers share it. */
import { closeSync, openSync, readdirSync, readlinkSync, rmSync, statSync, utimesSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { DrydockError } from "../../../shared/errors";
import { folderId, tryLock } from "../../../shared/process-locks/process-lock";
import { hashOf } from "../secrets";

/** The system's lock does not reach another computer or container, so the server also keeps touching a file. */
const MARKER = "running-on-";
const TOUCH_MS = 1_000;
/** Longer than the two seconds to which FAT rounds times. */
const WATCH_MS = 5_000;

const inUse = (folder: string, where: string) =>
    new DrydockError(
        "class.in-use",
        `Another class server is using ${folder} ${where}.`,
        "Stop it first, or give this class a folder of its own with --data.",
    );

/** Abstract sockets belong to a network namespace. */
function computerName(): string {
    const hasNamespaces = process.platform === "linux" && statSync("/proc/self/ns", { throwIfNoEntry: false });
    return hashOf(`${hostname()} ${hasNamespaces ? readlinkSync("/proc/self/ns/net") : ""}`).slice(0, 16);
}

/** Resolves to the function that releases the folder. Rejects with "class.in-use". */
export async function lockFolder(folder: string): Promise<() => void> {
    const held = await tryLock(`class-${await folderId(folder)}`, join(folder, "server.lock"));
    if (!held) throw inUse(folder, "on this computer");
    const own = join(folder, MARKER + computerName());
    const touch = () => {
        try {
            utimesSync(own, new Date(), new Date());
        } catch {
            // the folder is gone or read-only, which the next write reports
        }
    };
    const timer = setInterval(touch, TOUCH_MS).unref();
    const release = () => {
        clearInterval(timer);
        held.close();
        rmSync(own, { force: true });
    };
    try {
        // Before looking for others, so that of two servers that start together, at least one sees the other.
        closeSync(openSync(own, "w"));
        const others = readdirSync(folder)
            .map(name => (name.startsWith(MARKER) ? join(folder, name) : own))
            .filter(path => path !== own);
        const times = () => others.map(path => statSync(path, { throwIfNoEntry: false })?.mtimeMs);
        const before = times();
        if (others.length > 0) await delay(WATCH_MS);
        if (times().some((time, index) => time !== undefined && time !== before[index]))
            throw inUse(folder, "from another computer");
        for (const path of others) rmSync(path, { force: true });
        return release;
    } catch (thrown) {
        release();
        throw thrown;
    }
}
