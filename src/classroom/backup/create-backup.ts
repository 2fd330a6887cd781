import { SavedRecordings } from "../hand-in/recorder/saved-recordings";
import type { Storage } from "../../shared/storage/memory";
import { isPath } from "../../course/workspace/saved-files";
import { isLessonId, type Backup, type Files, type LessonBackup } from "./backup-file";

/** Everything that `storage` holds of all lessons. Rejects as the storage does. */
export async function createBackup(storage: Storage, seed: string, createdAt = Date.now()): Promise<Backup> {
    const ids = (await storage.lessons()).filter(isLessonId).sort();
    return { createdAt, seed, lessons: await Promise.all(ids.map(id => lessonBackup(storage, id))) };
}

/** What `storage` holds of one lesson, without files that are damaged. */
export async function lessonBackup(
    { progress, workspace }: Pick<Storage, "progress" | "workspace">,
    id: string,
): Promise<LessonBackup> {
    const stored = await workspace.load(id);
    const files: Files | undefined =
        stored && new Map([...stored].flatMap(([path, bytes]) => (bytes && isPath(path) ? [[path, bytes]] : [])));
    const recordings = await new SavedRecordings(workspace).load(id);
    return { id, progress: await progress.load(id), files, ...(recordings.length > 0 && { recordings }) };
}
