/** Merges a backup into what the browser holds. It only adds, so a restore that was cut off can be repeated. */
import { asDrydockError, DrydockError } from "../../shared/errors";
import { lastPassed, mergeProgress, recordOf, versionsOf } from "../../course/runner/progress/merge-progress";
import { countPassed, readVersions } from "../hand-in/read-versions";
import { SavedRecordings } from "../hand-in/recorder/saved-recordings";
import type { Storage } from "../../shared/storage/memory";
import { msg } from "../../shared/i18n/message";
import { isLessonId, type Backup, type Files, type LessonBackup } from "./backup-file";
import { lessonBackup } from "./create-backup";
import { mergeFiles, type Conflict } from "./merge-files";
import type { RestoredPractice } from "./practice";

export interface RestoreOptions {
    /** No lesson of it may be open in this page: its engine would save over what is restored. */
    storage: Storage;
    /** This browser's. */
    seed: string;
    /** The files that a lesson starts with; undefined if it is not here. Without it, unchanged files conflict too. */
    startFiles?: (lesson: string, seed: string) => Promise<Files | undefined>;
    /** Runs `work` while no other tab has the lesson, or rejects. */
    holding?: <T>(lesson: string, work: () => Promise<T>) => Promise<T>;
}

export interface RestoredLesson {
    id: string;
    /** Steps that had not passed in this browser. `at`: when they passed, in milliseconds since 1970. */
    steps: { version: number; step: string; at: number }[];
    /** How many were written. */
    files: number;
    conflicts: Conflict[];
    /** Why all or part of the lesson was not restored. */
    problem?: DrydockError;
}

export interface RestoreReport {
    /** The seed to continue with, which the caller stores: that of the side with more passed steps, else the backup's. */
    seed: string;
    /** Both sides had passed steps under different seeds, so the values in some of the student's files no longer fit. */
    seedsDiffered: boolean;
    lessons: RestoredLesson[];
    /** How many of the studio's drafts were added. */
    drafts?: number;
    /** Left out if the backup has no practice history. */
    practice?: RestoredPractice;
}

/** A lesson that fails does not stop the others. Rejects if the storage cannot be read at all. */
export async function restoreBackup(backup: Backup, options: RestoreOptions): Promise<RestoreReport> {
    const { storage, holding = (_lesson, work) => work() } = options;
    const ids = (await storage.lessons()).filter(isLessonId);
    const here = passedIn(await Promise.all(ids.map(async id => ({ id, progress: await storage.progress.load(id) }))));
    const incoming = passedIn(backup.lessons);
    const lessons: RestoredLesson[] = [];
    for (const lesson of backup.lessons) {
        const restored: RestoredLesson = { id: lesson.id, steps: [], files: 0, conflicts: [] };
        try {
            await holding(lesson.id, () => restoreLesson(lesson, backup.seed, options, restored));
        } catch (thrown) {
            restored.problem = asDrydockError(
                thrown,
                "backup.not-restored",
                msg("The browser could not store this lesson."),
                msg("Restore the backup again."),
            );
        }
        lessons.push(restored);
    }
    return {
        seed: here > incoming ? options.seed : backup.seed,
        seedsDiffered: backup.seed !== options.seed && here > 0 && incoming > 0,
        lessons,
    };
}

const passedIn = (lessons: readonly LessonBackup[]): number =>
    countPassed(lessons.flatMap(({ id, progress }) => readVersions(id, progress).versions));

/** Fills in `restored` as it goes, so that a failure reports what was written before it. */
async function restoreLesson(
    { id, progress, files, recordings }: LessonBackup,
    backupSeed: string,
    { storage, seed, startFiles }: RestoreOptions,
    restored: RestoredLesson,
): Promise<void> {
    const stored = await lessonBackup(storage, id);
    const here = readVersions(id, stored.progress);
    if (here.unreadable === "newer") throw newerHere();
    const incoming = readVersions(id, progress);
    // files first: once the progress is merged, a repeated restore could not tell which side was ahead
    if (files) {
        const own: Files = stored.files ?? new Map();
        const [start, backupStart] =
            own.size > 0 && startFiles ? await Promise.all([startFiles(id, seed), startFiles(id, backupSeed)]) : [];
        const { writes, conflicts } = mergeFiles(
            { files: own, start },
            { files, start: backupStart },
            lastPassed(incoming.versions) > lastPassed(here.versions) ? "backup" : "browser",
        );
        restored.conflicts = conflicts;
        const all = await storage.workspace.load(id);
        for (const [path, bytes] of writes) {
            if (all?.has(path) && !own.has(path)) await storage.workspace.setAside(id, path); // damaged
            await storage.workspace.put(id, path, bytes);
            restored.files++;
        }
    }
    if (recordings) await new SavedRecordings(storage.workspace).add(id, recordings);
    if (incoming.versions.length > 0) {
        const backedUp = recordOf(id, incoming.versions);
        const merged = mergeProgress(here.versions.length > 0 ? recordOf(id, here.versions) : backedUp, backedUp);
        if (here.unreadable) await storage.progress.setAside(id);
        // the highest version is the current one, also after an old backup
        await storage.progress.save(recordOf(id, versionsOf(merged)));
        restored.steps = incoming.versions.flatMap(({ version, passed }) => {
            const known = here.versions.find(one => one.version === version)?.passed ?? {};
            return Object.entries(passed).flatMap(([step, { at }]) =>
                Object.hasOwn(known, step) ? [] : [{ version, step, at }],
            );
        });
    }
    if (incoming.unreadable) restored.problem = unreadableInBackup(incoming.unreadable);
}

const newerHere = (): DrydockError =>
    new DrydockError(
        "backup.newer-here",
        msg("A newer version of Drydock saved this lesson in this browser, so nothing was restored over it."),
        msg("Reload the page to get the newer version, then restore the backup again."),
    );

const unreadableInBackup = (why: "damaged" | "newer"): DrydockError =>
    new DrydockError(
        `backup.progress-${why}`,
        why === "newer"
            ? msg("A newer version of Drydock saved this lesson's progress in the backup.")
            : msg("Part of this lesson's progress in the backup is damaged."),
        msg("Its files and all readable progress are restored. Keep the backup file."),
    );
