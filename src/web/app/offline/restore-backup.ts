/** Carries a backup over a reload, and restores it then. */
import type { DBSchema } from "idb";
import { readBackup, type Files } from "../../../classroom/backup/backup-file";
import { restoreDrafts } from "../../../classroom/backup/drafts";
import { restorePractice } from "../../../classroom/backup/practice";
import { savedHistory } from "../../../course/practice/saved-history";
import { SavedDrafts } from "../../../shared/storage/saved-drafts";
import { restoreBackup } from "../../../classroom/backup/restore";
import { briefDatabase } from "../../../shared/browser/brief-database";
import { encodeText, toHex } from "../../../shared/bytes/bytes";
import { asDrydockError, DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { filesOf } from "../../../course/format/file-tree";
import { openClaim } from "../../../shared/storage/claim/open-claim";
import type { KeptValues } from "../../../shared/storage/saved-values";
import { openStorage } from "../../../shared/storage/open";
import type { ClaimStore } from "../../../shared/storage/stores";
import type { RestoreOutcome } from "../../ui/offline/offline-tools";
import { Lessons, type FetchFile } from "../courses/lessons";
import { setStudentSeed, studentSeed } from "../lesson/student";
import { noteRestore } from "./pending-restore";

interface Schema extends DBSchema {
    /** Not a Blob, which Safari's private windows do not store. */
    file: { key: "backup"; value: ArrayBuffer };
}

const use = briefDatabase<Schema>("drydock-restore", 1, created => void created.createObjectStore("file"));

const notStored = (thrown: unknown): DrydockError =>
    asDrydockError(
        thrown,
        "backup.not-restored",
        msg("The backup could not be restored, because the browser refused to store it."),
        msg("Leave private browsing, or free space in the browser; then try again."),
    );

export async function holdForRestore(file: Blob): Promise<void> {
    try {
        const bytes = await file.arrayBuffer();
        await use(database => database.put("file", bytes, "backup"));
        noteRestore();
    } catch (thrown) {
        throw notStored(thrown);
    }
}

/** Call it before the seed is read. Never rejects. */
export async function restoreHeld(kept: KeptValues, fetchFile: FetchFile): Promise<RestoreOutcome> {
    try {
        const bytes = await use(async database => {
            const held = await database.get("file", "backup");
            await database.delete("file", "backup");
            return held;
        });
        if (!bytes) throw new Error("the file is no longer in the database");
        const backup = await readBackup(new Blob([bytes]));
        const tab = toHex(crypto.getRandomValues(new Uint8Array(8)));
        const storage = await openStorage(undefined, tab);
        if (storage.notice && storage.notice.code !== "storage.damaged") throw storage.notice;
        const report = await restoreBackup(backup, {
            storage,
            seed: studentSeed(kept),
            startFiles: (lesson, seed) => startFiles(new Lessons(seed, fetchFile), lesson),
            holding: (lesson, work) => holding(lesson, tab, storage.claims, work),
        });
        setStudentSeed(kept, report.seed);
        if (backup.practice !== undefined) report.practice = await restorePractice(backup.practice, savedHistory());
        return backup.drafts ? { ...report, drafts: await restoreDrafts(backup.drafts, new SavedDrafts()) } : report;
    } catch (thrown) {
        return notStored(thrown);
    }
}

async function startFiles(lessons: Lessons, id: string): Promise<Files | undefined> {
    try {
        const files = [...filesOf((await lessons.load(id)).lesson.start)];
        return new Map(files.map(([path, one]) => [path, typeof one === "string" ? encodeText(one) : one]));
    } catch (thrown) {
        console.warn(`Without the lesson ${id}, its first files count as the student's work.`, thrown);
        return undefined;
    }
}

async function holding<T>(lesson: string, tab: string, claims: ClaimStore, work: () => Promise<T>): Promise<T> {
    const claim = openClaim(lesson, tab, claims);
    try {
        if (await claim.ask()) return await work();
        throw new DrydockError(
            "lesson.elsewhere",
            msg("It is open in another tab, so it was not restored."),
            msg("Close that tab, then restore the backup again."),
        );
    } finally {
        claim.leave();
        claim.close();
    }
}
