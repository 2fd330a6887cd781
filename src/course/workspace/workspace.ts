/**
 * The student's files: one set, seen by the editor and by the guest, and kept in the browser. It exists before the
 * machine does, and outlives it.
 *
 * The last writer wins: what a program in the guest writes replaces the file here, and what the editor saves replaces
 * it there. Text that has not been saved belongs to the editor alone; `changes` reports what the guest did, and the
 * editor asks the student.
 */
import type { Agent, FileEntry, GuestFiles } from "../../machine/agent/agent";
import type { Bytes } from "../../shared/bytes/bytes";
import type { DrydockError } from "../../shared/errors";
import type { Stop } from "../../shared/async/lifetime";
import type { Readable } from "../../shared/state/store";
import type { UnsavedTexts } from "../../shared/storage/stores";
import type { Trash } from "./trash/trash";

/** Where the workspace is in the guest. */
export const WORKSPACE = "/workspace";

/** A larger file is not kept in the browser. Bytes. */
export const FILE_LIMIT = 1 << 20;

/** Limit for all kept files together. Bytes. */
export const TOTAL_LIMIT = 20 << 20;

/** More files than a person creates; what `npm install` writes is not kept. */
export const COUNT_LIMIT = 2_000;

export interface WorkspaceEntry {
    /** Relative to the workspace, "/" between the parts. */
    path: string;
    kind: "file" | "folder";
    /** Bytes; 0 for a folder. */
    size: number;
    /** False for a file over one of the limits: it exists only in the guest, and is lost with the machine. */
    kept: boolean;
}

/** "guest": a program in the machine did it; "editor": one of the methods below; "reset": the trash. */
export interface WorkspaceChange {
    kind: "changed" | "removed";
    path: string;
    by: "guest" | "editor" | "reset";
}

export type SaveState =
    | {
          kind: "saved";
          /** Milliseconds since 1970; undefined if nothing has been saved since the page was opened. */ at:
              number | undefined;
      }
    | { kind: "saving" }
    | { kind: "failed"; error: DrydockError };

/** The workspace at one moment, with what `Workspace.files` lacks: modes and links. */
export interface Listing {
    /** False: no machine is attached, and these are the files that the browser has. */
    fromGuest: boolean;
    entries: readonly (Omit<FileEntry, "modified"> & { modified?: number })[];
    /** `limit` in bytes, as in `GuestFiles.read`. */
    read(path: string, limit: number): Promise<Uint8Array>;
    /** The targets of links; undefined if they cannot be read. */
    readLinks?: ((paths: readonly string[]) => Promise<string[]>) | undefined;
}

/** The setups that have run, in their order, each with the workspace's part of its `prepare.files`. */
export type SetupsDone = () => { place: string; files: ReadonlyMap<string, Uint8Array> }[];

/** Tells the workspace what the lesson's setups write, so that a reset restores it. */
export interface Setups {
    /** `version`: the lesson's. */
    follow(version: number, done: SetupsDone): void;
    /** Runs a setup, and stores what its commands have written unless it fails. */
    record<Failure>(place: string, run: () => Promise<Failure | undefined>): Promise<Failure | undefined>;
    /** The next machine is a prebuilt checkpoint, in which this setup has run. */
    expectPrebuilt(place: string): void;
}

/** Methods resolve when the file is kept and, while a machine is attached, visible in the guest. */
export interface Workspace {
    /** Files and folders, sorted by path. */
    readonly files: Readable<readonly WorkspaceEntry[]>;
    readonly saved: Readable<SaveState>;
    /** What is not kept, and why: "workspace.file-too-large", "workspace.full", "storage.full"... */
    readonly notices: Readable<readonly DrydockError[]>;
    readonly trash: Trash;
    readonly setups: Setups;
    /** undefined where nothing outlives the page. */
    readonly unsaved: UnsavedTexts | undefined;
    /** Rejects with "workspace.missing". */
    read(path: string): Promise<Bytes>;
    /**
     * Saves the whole file; creates the folders above it. Rejects with "workspace.bad-path", "workspace.exists" (a
     * folder there, or a file above it), "workspace.not-written". Without `executable` a file keeps its mode; one
     * that starts with "#!" is always executable.
     */
    write(path: string, content: Uint8Array | string, options?: { executable?: boolean }): Promise<void>;
    /** Rejects with "workspace.exists". */
    create(path: string, kind: "file" | "folder"): Promise<void>;
    /** Moves a folder with everything in it. Rejects with "workspace.missing", "workspace.exists". */
    rename(from: string, to: string): Promise<void>;
    /** Removes a folder with everything in it, without a copy in the trash. */
    remove(path: string): Promise<void>;
    changes(listener: (change: WorkspaceChange) => void): Stop;
    /** The folders and links that the trash creates or removes; `changes` reports only files. */
    folderChanges(listener: (change: WorkspaceChange) => void): Stop;
    /**
     * Joins a machine: a fresh one gets the files; one that already has them reports what changed meanwhile. Resolves
     * when both are the same; from then on, changes go both ways until the returned stop is called or the agent is
     * gone. Without `shell`, the trash can neither copy nor restore links.
     */
    attach(guest: GuestFiles, shell?: Pick<Agent, "exec">): Promise<Stop>;
    /** The files that are kept, at once. */
    contents(): ReadonlyMap<string, Uint8Array>;
    /** Asks the guest, if there is one, after what is on its way there has arrived. */
    list(): Promise<Listing>;
    /** Takes these files in place of the current ones, which go to the trash. */
    replace(files: ReadonlyMap<string, Uint8Array>): Promise<void>;
    /**
     * For the next machine, which has been kept with these files. What differs here was changed later and goes there. If it was
     * kept without them (undefined), everything here does.
     */
    changedSince(files: ReadonlyMap<string, Uint8Array> | undefined): void;
    /** For the next machine, whose own files replace those here. The current ones go to the trash. */
    giveIn(): Promise<void>;
    /** The store has lost everything: saves all files once more. */
    saveAgain(): void;
    /** Resolves when everything is in the store, and everything on its way to the machine has arrived. */
    idle(): Promise<void>;
}

/** What an editor needs of it. */
export type EditedFiles = Pick<Workspace, "files" | "read" | "write" | "create" | "rename" | "remove" | "changes"> & {
    readonly [Key in "trash" | "unsaved" | "saved"]?: Workspace[Key] | undefined;
};
