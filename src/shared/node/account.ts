/** User accounts of the host. */
import { spawnSync } from "node:child_process";

export interface Account {
    uid: number;
    gid: number;
    home: string;
}

const accounts = new Map<number, Account | undefined>();

/** Asks getent, which also knows the accounts of a directory service. undefined if there is no such account. */
export function accountOf(uid: number): Account | undefined {
    if (!accounts.has(uid)) {
        const entry = spawnSync("getent", ["passwd", String(uid)], { encoding: "utf8" });
        const [, , , gid, , home] = entry.status === 0 ? entry.stdout.split(":") : [];
        accounts.set(uid, home ? { uid, gid: Number(gid), home } : undefined);
    }
    return accounts.get(uid);
}

/** The ordinary user for whom this process runs as root through sudo; undefined in every other case. */
export function invokingUser(): Account | undefined {
    const uid = Number(process.env.SUDO_UID);
    return process.getuid?.() === 0 && uid > 0 ? accountOf(uid) : undefined;
}
