/** A backup: a copy of the data folder's databases, and a manifest by which a restore notices a lost or damaged one. */
import { createHash } from "node:crypto";
import { createReadStream, createWriteStream, existsSync } from "node:fs";
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join, posix } from "node:path";
import { pipeline } from "node:stream/promises";
import { setImmediate as nextTurn } from "node:timers/promises";
import * as v from "valibot";
import { DrydockError, messageOf } from "../../../shared/errors";
import { renameWithRetry } from "../../../shared/node/rename-with-retry";
import type { ClassDatabase } from "../data/database";
import { DATABASE_NAME, syncFolder } from "../data/database-file";
import { classRow } from "../data/settings";
import type { Snapshot } from "../data/snapshot";
import { hasNoSpace } from "../data/write-error";

const MANIFEST = "backup.json";
const FORMAT = 1;

/** Deleting a student rewrites a database, and the copy then starts again. */
const ATTEMPTS = 3;

const manifestSchema = v.object({
    format: v.literal(FORMAT),
    /** The SHA-256 of each. */
    files: v.pipe(
        v.record(v.pipe(v.string(), v.regex(/^(classes\/[0-9a-f]{32}\/)?class\.sqlite$/)), v.string()),
        v.check(files => DATABASE_NAME in files),
    ),
});

async function sha256(path: string): Promise<string> {
    const hash = createHash("sha256");
    await pipeline(createReadStream(path), hash);
    return hash.digest("hex");
}

/** False on a full disk, where a class needs its backup most, and while a migration must stay out of the file. */
function checkpoint(db: ClassDatabase): boolean {
    if (db.problem.state || db.isDeferred || hasNoSpace(db.folder)) return false;
    db.checkpoint();
    return true;
}

/** Copies each database into its folder while the server keeps answering. Resolves to false if one was rewritten meanwhile. */
async function copyAll(databases: readonly ClassDatabase[], folders: readonly string[]): Promise<boolean> {
    const checkpointed = new Set<ClassDatabase>();
    for (const db of databases) {
        if (checkpoint(db)) checkpointed.add(db);
        await nextTurn();
    }
    const snapshots = new Map<string, Snapshot>();
    try {
        // Nothing is awaited in this loop, so all copies are of one moment.
        for (const [index, db] of databases.entries())
            if (checkpointed.has(db)) snapshots.set(folders[index]!, db.snapshot());
            else db.copyTo(folders[index]!);
        for (const [folder, snapshot] of snapshots) if (!(await snapshot.copyTo(folder))) return false;
        return true;
    } finally {
        for (const snapshot of snapshots.values()) snapshot.release();
    }
}

/** `databases`: the main class's first. */
export async function writeBackup(databases: readonly ClassDatabase[], folder: string): Promise<void> {
    const draft = `${folder}.part`;
    try {
        const paths = databases.map((db, index) =>
            posix.join(index === 0 ? "" : `classes/${classRow(db).id}`, DATABASE_NAME),
        );
        const folders = paths.map(path => dirname(join(draft, path)));
        for (const one of folders) await mkdir(one, { recursive: true, mode: 0o700 });
        for (let attempt = 1; !(await copyAll(databases, folders)); attempt++)
            if (attempt === ATTEMPTS) throw new Error("students were being deleted meanwhile");
        const files: Record<string, string> = {};
        for (const path of paths) files[path] = await sha256(join(draft, path));
        await writeFile(join(draft, MANIFEST), JSON.stringify({ format: FORMAT, files }, undefined, 2), {
            flush: true,
        });
        for (const one of [join(draft, "classes"), draft]) syncFolder(one);
        await renameWithRetry(draft, folder);
        syncFolder(dirname(folder));
    } finally {
        if (existsSync(draft)) await rm(draft, { recursive: true });
    }
}

async function readManifest(backup: string): Promise<Record<string, string>> {
    if (!existsSync(join(backup, MANIFEST))) throw new Error(`it has no ${MANIFEST}`);
    const text = new TextDecoder().decode(await readFile(join(backup, MANIFEST)));
    const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), manifestSchema), text);
    if (!parsed.success) throw new Error(`${MANIFEST} is damaged, or a newer Drydock wrote it`);
    return parsed.output.files;
}

/** Resolves to the number of classes. Rejects with "class.restore". It never replaces a class. */
export async function restoreBackup(backup: string, data: string): Promise<number> {
    const present = await readdir(data).catch(() => []);
    if (present.some(name => name === "classes" || name.startsWith(DATABASE_NAME)))
        throw new DrydockError(
            "class.restore",
            `${data} already holds a class.`,
            "Stop its server and move that folder away, or name a new one with --data.",
        );
    let draft: string | undefined;
    try {
        const files = Object.entries(await readManifest(backup));
        await mkdir(data, { recursive: true, mode: 0o700 });
        // inside, since the data folder may be a mount point
        draft = await mkdtemp(join(data, "restoring-"));
        for (const [path, expected] of files) {
            if (!existsSync(join(backup, path))) throw new Error(`${path} is missing`);
            const copy = join(draft, path);
            await mkdir(dirname(copy), { recursive: true });
            await pipeline(createReadStream(join(backup, path)), createWriteStream(copy, { mode: 0o600, flush: true }));
            if ((await sha256(copy)) !== expected) throw new Error(`${path} has changed since the backup`);
        }
        for (const name of await readdir(draft)) await renameWithRetry(join(draft, name), join(data, name));
        syncFolder(data);
        return files.length;
    } catch (cause) {
        throw new DrydockError(
            "class.restore",
            `${backup} cannot be restored: ${messageOf(cause)}.`,
            "Name one backup's folder, whose name has its date, or try an earlier one.",
            { cause },
        );
    } finally {
        if (draft !== undefined) await rm(draft, { recursive: true });
    }
}
