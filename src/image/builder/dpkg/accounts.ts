/** Users and groups, as useradd and groupadd write them. */
import type { Tree } from "../tree/tree";
import { readLines, writeLines } from "./lines";

/** The first ids that Debian hands out. */
const FIRST = { system: 100, ordinary: 1000 };
/** What useradd sets aside for an ordinary user's user namespaces. */
const SUBORDINATE = { first: 100_000, count: 65_536 };
/** A password's shortest and longest life, and the warning before it ends, in days. */
const AGING = "0:99999:7";

export interface GroupOptions {
    /** Without it, the first that is free. */
    id?: number;
    system?: boolean;
}

export interface UserOptions extends GroupOptions {
    /** An existing group. Without it, the user gets a group of the same name. */
    group?: string;
    /** Is not created. */
    home?: string;
    shell?: string;
    comment?: string;
}

const rowsOf = (tree: Tree, file: string): string[][] => readLines(tree, `/etc/${file}`).map(line => line.split(":"));
const findRow = (tree: Tree, file: string, name: string) => rowsOf(tree, file).find(row => row[0] === name);
const usedIds = (tree: Tree, file: string): number[] => rowsOf(tree, file).map(row => Number(row[2]));

function existingRow(tree: Tree, file: string, name: string): string[] {
    const row = findRow(tree, file, name);
    if (!row) throw new Error(`/etc/${file} has no ${name}`);
    return row;
}

function changeRows(tree: Tree, file: string, change: (row: string[]) => string[]): void {
    writeLines(
        tree,
        `/etc/${file}`,
        rowsOf(tree, file).map(row => change(row).join(":")),
    );
}

function chooseId(used: readonly number[], name: string, { id, system }: GroupOptions): number {
    if (id !== undefined && used.includes(id)) throw new Error(`the id ${id} for ${name} is taken`);
    let free = id ?? (system ? FIRST.system : FIRST.ordinary);
    while (used.includes(free)) free++;
    return free;
}

export const groupId = (tree: Tree, name: string): number => Number(existingRow(tree, "group", name)[2]);

export function idsOf(tree: Tree, user: string): { uid: number; gid: number } {
    const [, , uid, gid] = existingRow(tree, "passwd", user);
    return { uid: Number(uid), gid: Number(gid) };
}

/** Returns its id. A group that exists stays as it is. */
export function addGroup(tree: Tree, name: string, options: GroupOptions = {}): number {
    if (findRow(tree, "group", name)) return groupId(tree, name);
    const gid = chooseId(usedIds(tree, "group"), name, options);
    tree.append("/etc/group", `${name}:x:${gid}:\n`);
    tree.append("/etc/gshadow", `${name}:!::\n`);
    return gid;
}

/** Its password is locked. A user that exists stays as it is. */
export function addUser(tree: Tree, name: string, options: UserOptions = {}): { uid: number; gid: number } {
    if (findRow(tree, "passwd", name)) return idsOf(tree, name);
    const { system, group, comment = "" } = options;
    const { home = system ? "/nonexistent" : `/home/${name}`, shell = system ? "/usr/sbin/nologin" : "/bin/sh" } =
        options;
    const uid = chooseId(usedIds(tree, "passwd"), name, options);
    const sameId = usedIds(tree, "group").includes(uid) ? {} : { id: uid };
    const gid = group === undefined ? addGroup(tree, name, { ...sameId, system: !!system }) : groupId(tree, group);
    tree.append("/etc/passwd", `${name}:x:${uid}:${gid}:${comment}:${home}:${shell}\n`);
    // root's last change of password is the image's date
    tree.append("/etc/shadow", `${name}:!:${existingRow(tree, "shadow", "root")[2]!}:${system ? "::" : AGING}:::\n`);
    for (const file of system ? [] : ["subuid", "subgid"]) {
        const first = SUBORDINATE.first + rowsOf(tree, file).length * SUBORDINATE.count;
        tree.append(`/etc/${file}`, `${name}:${first}:${SUBORDINATE.count}\n`);
    }
    return { uid, gid };
}

export function addToGroup(tree: Tree, user: string, group: string): void {
    const members = new Set([...existingRow(tree, "group", group)[3]!.split(",").filter(Boolean), user]);
    for (const file of ["group", "gshadow"])
        changeRows(tree, file, row => (row[0] === group ? [...row.slice(0, 3), [...members].join(",")] : row));
}

/** Like `shadowconfig on`. `day`: the last change of every password, in days since 1970. */
export function shadowPasswords(tree: Tree, day: number): void {
    const attributes = { mode: 0o640, gid: groupId(tree, "shadow") };
    const secrets = (file: string, rest: string): string =>
        rowsOf(tree, file)
            .map(([name, password]) => `${name!}:${password!}:${rest}\n`)
            .join("");
    tree.write("/etc/shadow", secrets("passwd", `${day}:${AGING}:::`), attributes);
    tree.write("/etc/gshadow", secrets("group", ":"), attributes);
    for (const file of ["passwd", "group"]) changeRows(tree, file, ([name, , ...rest]) => [name!, "x", ...rest]);
}
