/**
 * An attempt's progress, files and transcript are stored under a key of their own. It is no lesson's id, so a class, an
 * LMS, hand-ins and backups never see them, and a new attempt finds nothing of the last.
 */
import type { Storage } from "../../../shared/storage/memory";
import type { KeptTranscripts } from "../../../shared/storage/saved-transcripts";

const INFIX = "~attempt-";

export const attemptKey = (drill: string, seed: string): string => `${drill}${INFIX}${seed}`;

/** undefined: the key is not an attempt's. It may have a suffix, such as that of the files before a reset. */
export function attemptOfKey(key: string): { drill: string; seed: string } | undefined {
    const [drill, rest] = key.split(INFIX);
    return rest === undefined ? undefined : { drill: drill!, seed: rest.split("~")[0]! };
}

export function attemptStorage(storage: Storage, drill: string, seed: string): Storage {
    const { progress, workspace } = storage;
    const own = attemptKey(drill, seed);
    const keyOf = (key: string): string => own + key.slice(drill.length);
    return {
        ...storage,
        progress: {
            async load() {
                const found = await progress.load(own);
                return typeof found === "object" ? { ...found, lesson: drill } : found;
            },
            save: stored => progress.save({ ...stored, lesson: own }),
            clear: () => progress.clear(own),
            setAside: () => progress.setAside(own),
        },
        workspace: {
            unsaved: key => workspace.unsaved?.(keyOf(key)),
            load: key => workspace.load(keyOf(key)),
            put: (key, path, bytes) => workspace.put(keyOf(key), path, bytes),
            remove: (key, path) => workspace.remove(keyOf(key), path),
            clear: key => workspace.clear(keyOf(key)),
            setAside: (key, path) => workspace.setAside(keyOf(key), path),
        },
    };
}

export const attemptTranscripts = (transcripts: KeptTranscripts, seed: string): KeptTranscripts => ({
    load: drill => transcripts.load(attemptKey(drill, seed)),
    add: (drill, entry, isReadable) => transcripts.add(attemptKey(drill, seed), entry, isReadable),
});
