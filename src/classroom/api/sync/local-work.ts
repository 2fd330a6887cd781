/** This browser's copy of the work in one lesson: in the stores, or in the engine and workspace while the lesson is open. */
import * as v from "valibot";
import { progressSchema } from "../work";
import type { HistoryStore } from "../../../course/practice/saved-history";
import type { Engine } from "../../../course/runner/runner";
import { readProgress } from "../../../course/runner/progress/progress";
import { Transcript, type TranscriptEntry } from "../../../course/runner/transcript";
import { withOrigins } from "../../hand-in/origin";
import type { SavedRecordings } from "../../hand-in/recorder/saved-recordings";
import type { Recording } from "../../hand-in/recording";
import type { KeptTranscripts, TranscriptImport } from "../../../shared/storage/saved-transcripts";
import type { Storage } from "../../../shared/storage/memory";
import type { StoredProgress } from "../../../shared/storage/stores";
import type { Workspace } from "../../../course/workspace/workspace";

export interface LocalWork {
    readonly lesson: string;
    /** undefined: there is none that can be read. */
    progress(): Promise<StoredProgress | undefined>;
    setProgress(progress: StoredProgress): Promise<void>;
    /** By path; a damaged file has no content. undefined: no workspace is stored, or it cannot be read. */
    files(): Promise<ReadonlyMap<string, Uint8Array | undefined> | undefined>;
    /** The files that only the machine has, since they are too large to store. */
    unstored(): string[];
    /** undefined deletes the file. An empty folder of that name gives way. */
    setFile(path: string, bytes: Uint8Array | undefined): Promise<void>;
    entries(): Promise<TranscriptEntry[]>;
    addEntries(entries: readonly TranscriptEntry[]): Promise<void>;
    recordings(): Promise<readonly Recording[]>;
}

export interface Stores extends Pick<Storage, "progress" | "workspace" | "lessons"> {
    readonly transcripts: KeptTranscripts & TranscriptImport;
    readonly recordings: Pick<SavedRecordings, "load">;
    readonly history: Pick<HistoryStore, "all" | "merge" | "listen">;
}

export interface OpenWork {
    readonly engine: Pick<Engine, "state" | "subscribe" | "memory" | "recall" | "idle">;
    readonly workspace: Pick<Workspace, "contents" | "files" | "list" | "notices" | "changes" | "write" | "remove">;
    readonly transcript: Pick<Transcript, "entries" | "commands">;
}

export function storedWork(lesson: string, { progress, workspace, transcripts, recordings }: Stores): LocalWork {
    const isReadable = (stored: unknown): stored is StoredProgress => v.is(progressSchema, stored);
    return {
        lesson,
        async progress() {
            const stored = await progress.load(lesson);
            return isReadable(stored) ? stored : undefined;
        },
        async setProgress(next) {
            if (!isReadable(await progress.load(lesson))) await progress.setAside(lesson);
            await progress.save(next);
        },
        files: () => workspace.load(lesson),
        unstored: () => [],
        setFile: (path, bytes) => (bytes ? workspace.put(lesson, path, bytes) : workspace.remove(lesson, path)),
        entries: () => new Transcript(lesson, transcripts).entries(),
        recordings: () => recordings.load(lesson),
        // as in the lesson itself, work goes on where the browser stores no transcript
        addEntries: entries =>
            transcripts
                .addAll(lesson, entries)
                .catch((thrown: unknown) => console.warn("The browser does not store the transcript.", thrown)),
    };
}

/** Only the listing has links. */
async function isEmptyFolder(workspace: OpenWork["workspace"], path: string): Promise<boolean> {
    if (!workspace.files.state.some(one => one.path === path && one.kind === "folder")) return false;
    const { entries } = await workspace.list();
    return entries.every(one => one.kind === "folder" || !one.path.startsWith(`${path}/`));
}

/** `seed`: the origin of the passes that have none yet. */
export function openWork({ engine, workspace, transcript }: OpenWork, stores: Stores, seed: string): LocalWork {
    const { id } = engine.state.lesson;
    return {
        ...storedWork(id, stores),
        progress: async () => withOrigins(engine.memory.progress, seed),
        async setProgress(next) {
            engine.recall({ progress: readProgress(next, engine.state.lesson).progress });
            await engine.idle();
        },
        // the lesson's start files, which stand in for unreadable ones, must not replace the work on the server
        files: async () =>
            workspace.notices.state.some(({ code }) => code === "workspace.unreadable")
                ? undefined
                : workspace.contents(),
        unstored: () => workspace.files.state.flatMap(({ path, kind, kept }) => (kind === "file" && !kept ? path : [])),
        async setFile(path, bytes) {
            if (!bytes || (await isEmptyFolder(workspace, path))) await workspace.remove(path);
            if (bytes) await workspace.write(path, bytes);
        },
        entries: () => transcript.entries(),
    };
}
