/** The workspace: files in memory, their store, and the guest when there is one. */
import type { FileSystemTree } from "@webcontainer/api";
import type { GuestFiles } from "../../machine/agent/agent";
import { encodeText, type Bytes } from "../../shared/bytes/bytes";
import { asDrydockError, DrydockError, messageOf } from "../../shared/errors";
import type { Stop } from "../../shared/async/lifetime";
import { sameBytes } from "../../shared/bytes/same-bytes";
import { Signal, Store } from "../../shared/state/store";
import { filesOf } from "../format/file-tree";
import type { WorkspaceStore } from "../../shared/storage/stores";
import { damaged, exists, missing } from "./refusals";
import { GuestSync, isGone, type GuestNews } from "./guest-sync";
import { goodPath, isPath, KeptFiles } from "./saved-files";
import type { Listing, Workspace, WorkspaceChange, WorkspaceEntry } from "./workspace";
import { WorkspaceSaver } from "./workspace-saver";

export interface WorkspaceOptions {
    /** The lesson's id. */
    lesson: string;
    /** What the workspace starts with. */
    start: FileSystemTree;
    store: WorkspaceStore;
}

/** Loads the saved files, or writes the lesson's initial ones. Resolves even if the store fails; a notice says so. */
export async function createWorkspace({ lesson, start, store }: WorkspaceOptions): Promise<Workspace> {
    const first = new Map(
        [...filesOf(start)].map(([path, content]) => [
            path,
            typeof content === "string" ? encodeText(content) : content,
        ]),
    );
    const workspace = new KeptWorkspace(lesson, first, store);
    await workspace.load();
    return workspace;
}

const TOGETHER_MILLISECONDS = 50;

type Files = ReadonlyMap<string, Uint8Array>;

class KeptWorkspace implements Workspace {
    readonly files = new Store<readonly WorkspaceEntry[]>([]);
    readonly notices = new Store<readonly DrydockError[]>([]);
    readonly canUndo = new Store(false);
    readonly saved;
    readonly #kept = new KeptFiles();
    readonly #saver: WorkspaceSaver;
    readonly #changes = new Signal<WorkspaceChange>();
    readonly #noticeOf = new Map<string, DrydockError>();
    #sync: GuestSync | undefined;
    /** Changed or removed while there was no guest. */
    #dirty = new Set<string>();
    #filling = false;
    #publishing: ReturnType<typeof setTimeout> | undefined;

    constructor(
        private readonly lesson: string,
        private readonly first: Files,
        private readonly store: WorkspaceStore,
    ) {
        this.#saver = new WorkspaceSaver(store, lesson, error => this.#notice("store", error));
        this.saved = this.#saver.saved;
    }

    async load(): Promise<void> {
        let stored: Files | undefined;
        try {
            stored = await this.#read(this.lesson);
            this.canUndo.set((await this.store.load(this.#beforeReset)) !== undefined);
        } catch (thrown) {
            if (!stored) this.#saver.protect();
            this.#notice(
                "store",
                asDrydockError(
                    thrown,
                    "workspace.unreadable",
                    "Your saved files could not be read.",
                    "The lesson starts with its original files. Before you change them, reload the page to try again. A saved file that you replace is set aside in this browser, not deleted.",
                ),
            );
        }
        for (const [path, bytes] of stored ?? this.first) {
            this.#kept.set(path, bytes);
            // an unreadable store is not overwritten before the student changes something
            if (!stored && !this.#noticeOf.has("store")) this.#saver.put(path, bytes);
        }
        this.#publish();
    }

    /**
     * What is kept for `lesson`. A damaged file is set aside and named; the lesson's own version, if there is one,
     * takes its place.
     */
    async #read(lesson: string): Promise<Files | undefined> {
        const found = await this.store.load(lesson);
        if (!found) return undefined;
        const files = new Map<string, Uint8Array>();
        for (const [path, bytes] of found) {
            if (bytes && isPath(path)) {
                files.set(path, bytes);
                continue;
            }
            const own = this.first.get(path);
            if (own) files.set(path, own);
            try {
                await this.store.setAside(lesson, path);
                if (own && lesson === this.lesson) this.#saver.put(path, own);
                this.#notice(`damaged ${path}`, damaged(path, own !== undefined));
            } catch (thrown) {
                if (lesson === this.lesson) this.#saver.protect(path);
                this.#notice(`damaged ${path}`, damaged(path, own !== undefined, thrown));
            }
        }
        return files;
    }

    async read(path: string): Promise<Bytes> {
        const file = this.#kept.files.get(path);
        if (file?.bytes) return file.bytes.slice();
        if (!file || !this.#sync) throw missing(path);
        return this.#sync.read(path);
    }

    async write(path: string, content: Uint8Array | string, options: { executable?: boolean } = {}): Promise<void> {
        const bytes = typeof content === "string" ? encodeText(content) : content.slice();
        if (this.#kept.folders.has(goodPath(path))) throw exists(path);
        await this.#put(path, bytes, "editor", options.executable);
    }

    async create(path: string, kind: "file" | "folder"): Promise<void> {
        if (this.#kept.has(goodPath(path))) throw exists(path);
        if (kind === "file") return this.#put(path, new Uint8Array(), "editor");
        this.#kept.addFolder(path);
        this.#publish();
        await this.#inGuest([path], sync => sync.makeFolder(path));
    }

    async rename(from: string, to: string): Promise<void> {
        if (!this.#kept.has(from)) throw missing(from);
        if (from === to) return;
        if (this.#kept.has(goodPath(to)) || to.startsWith(`${from}/`)) throw exists(to);
        const moved = this.#kept.files.has(from) ? [from] : this.#kept.below(from);
        const folders = [...this.#kept.folders].filter(folder => folder === from || folder.startsWith(`${from}/`));
        const target = (path: string) => to + path.slice(from.length);
        if (!this.#sync && moved.some(path => !this.#kept.files.get(path)!.bytes)) throw missing(from);
        for (const path of moved) {
            const { bytes, size } = this.#kept.files.get(path)!;
            this.#kept.setExecutable(target(path), this.#kept.executables.has(path));
            this.#forget(path, "editor");
            if (bytes) this.#keep(target(path), bytes, "editor");
            else this.#kept.setUnread(target(path), size);
        }
        for (const folder of folders) {
            this.#kept.folders.delete(folder);
            this.#kept.addFolder(target(folder));
        }
        this.#publish();
        await this.#inGuest([...moved, ...moved.map(target)], sync => sync.rename(from, to));
    }

    async remove(path: string): Promise<void> {
        const gone = this.#forgetAll(path, "editor");
        await this.#inGuest(gone, sync => sync.remove(path));
    }

    reset(): Promise<void> {
        return this.replace(this.first);
    }

    contents(): Files {
        return this.#snapshot();
    }

    async list(): Promise<Listing> {
        return this.#sync?.list() ?? this.#kept.list();
    }

    async replace(files: Files): Promise<void> {
        await this.#keepBeforeReset(this.#snapshot());
        this.canUndo.set(true);
        await this.#replace(files);
    }

    changedSince(files: Files | undefined): void {
        const here = this.#snapshot();
        for (const path of new Set([...here.keys(), ...(files?.keys() ?? [])])) {
            const [now, then] = [here.get(path), files?.get(path)];
            // a file that was too large then is only in the machine
            if (now ? !then || !sameBytes(now, then) : !this.#kept.files.has(path)) this.#dirty.add(path);
        }
    }

    async giveIn(): Promise<void> {
        await this.#keepBeforeReset(this.#snapshot());
        this.canUndo.set(true);
        this.#dirty.clear();
    }

    saveAgain(): void {
        this.canUndo.set(false);
        for (const [path, bytes] of this.#snapshot()) this.#saver.put(path, bytes);
    }

    async undo(): Promise<void> {
        const before = await this.#read(this.#beforeReset);
        if (!before)
            throw new DrydockError("workspace.nothing-to-undo", "The files were not reset.", "Nothing has changed.");
        const now = this.#snapshot();
        await this.#replace(before);
        await this.#keepBeforeReset(now);
    }

    changes(listener: (change: WorkspaceChange) => void): Stop {
        return this.#changes.listen(listener);
    }

    async attach(guest: GuestFiles): Promise<Stop> {
        this.#sync?.stop();
        const news: GuestNews = {
            changed: (path, bytes, executable) => {
                this.#fromGuest(path, bytes);
                this.#kept.setExecutable(path, executable);
            },
            hasRoom: (path, size) => this.#kept.hasRoom(path, size),
            unread: (path, size) => {
                if (this.#kept.files.get(path)?.bytes) this.#saver.put(path, undefined);
                const refusal = this.#kept.setUnread(path, size);
                this.#refused(path, refusal);
                this.#changes.emit({ kind: "changed", path, by: "guest" });
                if (refusal.code === "workspace.full") this.#publishSoon();
                else this.#publish(); // its notice is there already
            },
            folder: path => {
                if (this.#kept.files.has(path)) this.#forget(path, "guest");
                this.#kept.addFolder(path);
                this.#publishSoon();
            },
            removed: path => void this.#forgetAll(path, "guest"),
            gone: () => this.#detach(sync),
            problem: error => this.#notice(error.code, error),
        };
        const dirty = this.#dirty;
        this.#dirty = new Set();
        const sync = new GuestSync(guest, this.lesson, news, () => ({
            files: new Map(this.#kept.files),
            folders: new Set(this.#kept.folders),
            executables: new Set(this.#kept.executables),
            dirty,
        }));
        this.#sync = sync;
        try {
            await sync.start();
            this.#publishNow();
        } catch (thrown) {
            this.#detach(sync);
            for (const path of dirty) this.#dirty.add(path);
            throw thrown;
        }
        return () => this.#detach(sync);
    }

    async idle(): Promise<void> {
        await this.#sync?.idle();
        this.#publishNow();
        await this.#saver.idle();
    }

    get #beforeReset(): string {
        return `${this.lesson}~before-reset`;
    }

    #detach(sync: GuestSync): void {
        sync.stop();
        if (this.#sync === sync) this.#sync = undefined;
    }

    async #put(path: string, bytes: Uint8Array, by: WorkspaceChange["by"], executable?: boolean): Promise<void> {
        const refusal = this.#keep(path, bytes, by);
        if (executable !== undefined) this.#kept.setExecutable(path, executable);
        if (refusal && !this.#sync) throw refusal; // then the file would be kept nowhere
        this.#publish();
        await this.#inGuest([path], sync => sync.write(path, bytes, executable));
    }

    /** Puts the file in memory and on its way to the store; returns the reason if it is not kept. */
    #keep(path: string, bytes: Uint8Array, by: WorkspaceChange["by"]): DrydockError | undefined {
        const refusal = this.#kept.set(path, bytes);
        this.#refused(path, refusal);
        this.#saver.put(path, refusal ? undefined : bytes);
        this.#changes.emit({ kind: "changed", path, by });
        return refusal;
    }

    #refused(path: string, refusal: DrydockError | undefined): void {
        this.#notice(path, refusal?.code === "workspace.full" ? undefined : refusal); // `#publish` tells of all at once
    }

    #forget(path: string, by: WorkspaceChange["by"]): void {
        this.#kept.delete(path);
        this.#notice(path, undefined);
        this.#saver.put(path, undefined);
        this.#changes.emit({ kind: "removed", path, by });
    }

    /** Returns the paths that were forgotten. */
    #forgetAll(path: string, by: WorkspaceChange["by"]): string[] {
        const gone = [...(this.#kept.files.has(path) ? [path] : []), ...this.#kept.below(path)];
        for (const file of gone) this.#forget(file, by);
        for (const folder of [...this.#kept.folders])
            if (folder === path || folder.startsWith(`${path}/`)) this.#kept.folders.delete(folder);
        this.#publish();
        this.#fillRoom();
        return gone;
    }

    /** Files that had no room are read again when there is some. */
    #fillRoom(): void {
        const sync = this.#sync;
        if (!sync || this.#filling || this.#kept.fitting().length === 0) return;
        this.#filling = true;
        void sync.idle().then(() => {
            this.#filling = false;
            sync.look(this.#kept.fitting());
        });
    }

    #fromGuest(path: string, bytes: Uint8Array): void {
        const known = this.#kept.files.get(path)?.bytes;
        if (known && sameBytes(known, bytes)) return; // the echo of our own write
        if (this.#kept.folders.has(path)) this.#forgetAll(path, "guest");
        this.#keep(path, bytes, "guest");
        this.#publishSoon();
    }

    /**
     * Makes the change in the guest, if there is one, and waits for the store. If the guest has gone away, the next one
     * gets the change.
     */
    async #inGuest(paths: readonly string[], work: (sync: GuestSync) => Promise<void>): Promise<void> {
        try {
            if (this.#sync) await work(this.#sync);
            else for (const path of paths) this.#dirty.add(path);
        } catch (thrown) {
            if (!isGone(thrown))
                throw new DrydockError(
                    "workspace.not-written",
                    `The machine could not store "${paths[0] ?? ""}": ${messageOf(thrown)}`,
                    "The file is kept in the browser. Check whether the machine's disk is full.",
                    { cause: thrown },
                );
            for (const path of paths) this.#dirty.add(path);
        } finally {
            await this.#saver.idle();
        }
    }

    /** What is kept now. Files that exist only in the guest stay there, whatever is written over the others. */
    #snapshot(): Files {
        return new Map([...this.#kept.files].flatMap(([path, { bytes }]) => (bytes ? [[path, bytes] as const] : [])));
    }

    async #replace(files: Files): Promise<void> {
        const gone = [...this.#snapshot().keys()].filter(path => !files.has(path));
        for (const path of gone) {
            this.#forget(path, "reset");
            await this.#inGuest([path], sync => sync.remove(path));
        }
        for (const [path, bytes] of files) await this.#put(path, bytes, "reset");
        this.#publish();
    }

    async #keepBeforeReset(files: Files): Promise<void> {
        await this.store.clear(this.#beforeReset);
        // even an empty workspace is something to return to
        if (files.size === 0) await this.store.remove(this.#beforeReset, "");
        for (const [path, bytes] of files) await this.store.put(this.#beforeReset, path, bytes);
    }

    #notice(about: string, error: DrydockError | undefined): void {
        if (error ? this.#noticeOf.get(about)?.message === error.message : !this.#noticeOf.has(about)) return;
        if (error) this.#noticeOf.set(about, error);
        else this.#noticeOf.delete(about);
        this.notices.set([...this.#noticeOf.values()]);
    }

    /** The machine tells of thousands of files one by one, as after `npm install`; the list is made for many at once. */
    #publishSoon(): void {
        this.#publishing ??= setTimeout(() => this.#publish(), TOGETHER_MILLISECONDS);
    }

    #publishNow(): void {
        if (this.#publishing !== undefined) this.#publish();
    }

    #publish(): void {
        clearTimeout(this.#publishing);
        this.#publishing = undefined;
        this.#notice("room", this.#kept.overflow);
        this.files.set(this.#kept.entries());
    }
}
