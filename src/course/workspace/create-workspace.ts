/** The workspace: files in memory, their store, and the guest when there is one. */
import type { FileSystemTree } from "@webcontainer/api";
import type { GuestFiles } from "../../machine/agent/agent";
import { encodeText, type Bytes } from "../../shared/bytes/bytes";
import { asDrydockError, type DrydockError } from "../../shared/errors";
import type { Stop } from "../../shared/async/lifetime";
import { sameBytes } from "../../shared/bytes/same-bytes";
import { Signal, Store } from "../../shared/state/store";
import { bytesOf, filesOf } from "../format/file-tree";
import type { WorkspaceStore } from "../../shared/storage/stores";
import { msg } from "../../shared/i18n/message";
import { exists, isObstructed, missing, notAFolder, notWritten } from "./refusals";
import type { GuestShell } from "./guest-links";
import { GuestSync, isGone, listGuest, type GuestNews } from "./guest-sync";
import { readStored } from "./read-stored";
import { foldersAbove, goodPath, KeptFiles } from "./saved-files";
import { SavedLayout } from "./saved-layout";
import { fileEntries } from "./trash/archive";
import type { Plan } from "./trash/plan";
import { SetupFiles } from "./trash/setup-files";
import { TrashStore } from "./trash/trash-store";
import { WorkspaceTrash } from "./trash/workspace-trash";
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
    const first = new Map([...filesOf(start)].map(([path, content]) => [path, bytesOf(content)]));
    const workspace = new KeptWorkspace(lesson, first, store);
    await workspace.load();
    return workspace;
}

const TOGETHER_MILLISECONDS = 50;

type Files = ReadonlyMap<string, Uint8Array>;

class KeptWorkspace implements Workspace {
    readonly files = new Store<readonly WorkspaceEntry[]>([]);
    readonly notices = new Store<readonly DrydockError[]>([]);
    readonly saved;
    readonly unsaved;
    readonly trash: WorkspaceTrash;
    readonly setups: SetupFiles;
    readonly #trashStore: TrashStore;
    readonly #layout: SavedLayout;
    readonly #kept = new KeptFiles();
    readonly #saver: WorkspaceSaver;
    readonly #changes = new Signal<WorkspaceChange>();
    readonly #folderChanges = new Signal<WorkspaceChange>();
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
        this.unsaved = store.unsaved?.(lesson);
        this.#layout = new SavedLayout(store, lesson, this.#kept, error => this.#notice("layout", error));
        this.setups = new SetupFiles(store, lesson, this);
        this.#trashStore = new TrashStore(store, lesson);
        this.trash = new WorkspaceTrash(this.#trashStore, {
            list: () => this.list(),
            contents: () => this.contents(),
            idle: () => this.idle(),
            original: async starterOnly => [...fileEntries(first), ...(starterOnly ? [] : await this.setups.entries())],
            apply: plan => this.#apply(plan),
        });
    }

    async load(): Promise<void> {
        let stored: Files | undefined;
        try {
            stored = await readStored(this.lesson, {
                store: this.store,
                saver: this.#saver,
                starter: this.first,
                onDamage: (path, error) => this.#notice(`damaged ${path}`, error),
            });
        } catch (thrown) {
            this.#saver.protect();
            this.#notice(
                "store",
                asDrydockError(
                    thrown,
                    "workspace.unreadable",
                    msg("Your saved files could not be read."),
                    msg(
                        "The lesson starts with its original files. Before you change them, reload the page to try again. A saved file that you replace is set aside in this browser, not deleted.",
                    ),
                ),
            );
        }
        for (const [path, bytes] of stored ?? this.first) {
            this.#kept.set(path, bytes);
            // an unreadable store is not overwritten before the student changes something
            if (!stored && !this.#noticeOf.has("store")) this.#saver.put(path, bytes);
        }
        await Promise.all([this.#layout.load(), this.#trashStore.load()]).catch((thrown: unknown) =>
            console.warn("Could not read the workspace's trash or its empty folders.", thrown),
        );
        this.#publish();
    }

    async read(path: string): Promise<Bytes> {
        const file = this.#kept.files.get(path);
        if (file?.bytes) return file.bytes.slice();
        if (!file || !this.#sync) throw missing(path);
        return this.#sync.read(path);
    }

    async write(path: string, content: Uint8Array | string, options: { executable?: boolean } = {}): Promise<void> {
        const bytes = typeof content === "string" ? encodeText(content) : content.slice();
        if (this.#kept.folders.has(this.#destination(path))) throw exists(path);
        await this.#put(path, bytes, "editor", options.executable);
    }

    async create(path: string, kind: "file" | "folder"): Promise<void> {
        if (this.#kept.has(this.#destination(path))) throw exists(path);
        if (kind === "file") return this.#put(path, new Uint8Array(), "editor");
        this.#kept.addFolder(path);
        this.#publish();
        await this.#inGuest([path], sync => sync.makeFolder(path));
    }

    async rename(from: string, to: string): Promise<void> {
        if (!this.#kept.has(from)) throw missing(from);
        if (from === to) return;
        if (this.#kept.has(this.#destination(to)) || to.startsWith(`${from}/`)) throw exists(to);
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

    contents(): Files {
        return this.#snapshot();
    }

    async list(): Promise<Listing> {
        return this.#sync?.list() ?? this.#kept.list();
    }

    replace(files: Files): Promise<void> {
        return this.trash.replace(files);
    }

    changedSince(files: Files | undefined): void {
        const here = this.#snapshot();
        for (const path of new Set([...here.keys(), ...(files?.keys() ?? [])])) {
            const [now, then] = [here.get(path), files?.get(path)];
            // a file that was too large then is only in the machine
            if (now ? !then || !sameBytes(now, then) : !this.#kept.files.has(path)) this.#dirty.add(path);
        }
        const folders = new Set([...(files?.keys() ?? [])].flatMap(foldersAbove));
        for (const path of folders) if (!this.#kept.has(path)) this.#dirty.add(path);
        for (const path of this.#kept.emptyFolders()) this.#dirty.add(path);
    }

    async giveIn(): Promise<void> {
        await this.trash.backUpAll();
        this.#dirty.clear();
    }

    saveAgain(): void {
        this.trash.items.set([]);
        for (const [path, bytes] of this.#snapshot()) this.#saver.put(path, bytes);
        this.#layout.saveAgain();
    }

    changes(listener: (change: WorkspaceChange) => void): Stop {
        return this.#changes.listen(listener);
    }

    folderChanges(listener: (change: WorkspaceChange) => void): Stop {
        return this.#folderChanges.listen(listener);
    }

    async attach(guest: GuestFiles, shell?: GuestShell): Promise<Stop> {
        if (this.setups.expectsPrebuilt) await this.setups.recordPrebuilt(() => listGuest(guest, shell), this.first);
        this.#sync?.stop();
        const news: GuestNews = {
            changed: (path, bytes, executable) => {
                this.#fromGuest(path, bytes);
                if (this.#kept.executables.has(path) !== executable) this.#publishSoon();
                this.#kept.setExecutable(path, executable);
            },
            hasRoom: (path, size) => this.#kept.hasRoom(path, size),
            unread: (path, size) => {
                this.#forgetReplaced(path, "file");
                if (this.#kept.files.get(path)?.bytes) this.#saver.put(path, undefined);
                const refusal = this.#kept.setUnread(path, size);
                this.#refused(path, refusal);
                this.#changes.emit({ kind: "changed", path, by: "guest" });
                if (refusal.code === "workspace.full") this.#publishSoon();
                else this.#publish(); // its notice is there already
            },
            folder: path => {
                this.#forgetReplaced(path, "folder");
                this.#kept.addFolder(path);
                this.#publishSoon();
            },
            other: path => {
                if (this.#kept.folders.has(path) && this.#kept.below(path).length === 0) this.#forgetAll(path, "guest");
            },
            removed: path => void this.#forgetAll(path, "guest"),
            gone: () => this.#detach(sync),
            problem: error => this.#notice(error.code, error),
        };
        const dirty = this.#dirty;
        this.#dirty = new Set();
        const sync = new GuestSync(
            guest,
            this.lesson,
            news,
            () => ({
                files: new Map(this.#kept.files),
                folders: new Set(this.#kept.folders),
                executables: new Set(this.#kept.executables),
                dirty,
            }),
            shell,
        );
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
        await Promise.all([this.#saver.idle(), this.#layout.idle()]);
    }

    #detach(sync: GuestSync): void {
        sync.stop();
        if (this.#sync === sync) this.#sync = undefined;
    }

    /** Throws if nothing can be put at `path`. */
    #destination(path: string): string {
        const file = this.#kept.fileAbove(goodPath(path));
        if (file !== undefined) throw notAFolder(file, path);
        return path;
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

    /** Returns the paths that were forgotten: files first, then folders. */
    #forgetAll(path: string, by: WorkspaceChange["by"]): string[] {
        const gone = [...(this.#kept.files.has(path) ? [path] : []), ...this.#kept.below(path)];
        for (const file of gone) this.#forget(file, by);
        const folders = [...this.#kept.folders].filter(folder => folder === path || folder.startsWith(`${path}/`));
        for (const folder of folders) this.#kept.folders.delete(folder);
        this.#publish();
        this.#fillRoom();
        return [...gone, ...folders];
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
        this.#forgetReplaced(path, "file");
        this.#keep(path, bytes, "guest");
        this.#publishSoon();
    }

    /** The guest has a `kind` at `path`, so it no longer has what would be in the way. Its reports come in any order. */
    #forgetReplaced(path: string, kind: WorkspaceEntry["kind"]): void {
        const { files, folders } = this.#kept;
        const replaced = (kind === "file" ? folders : files).has(path) ? path : this.#kept.fileAbove(path);
        if (replaced !== undefined) this.#forgetAll(replaced, "guest");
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
            if (isObstructed(thrown)) {
                // the change is undone here too, or a moved file would be stored under neither name
                this.#sync?.look([...paths, ...paths.flatMap(foldersAbove)]);
                await this.#sync?.idle();
            }
            if (!isGone(thrown)) throw notWritten(paths[0] ?? "", thrown);
            for (const path of paths) this.#dirty.add(path);
        } finally {
            await Promise.all([this.#saver.idle(), this.#layout.idle()]);
        }
    }

    /** What is kept now. Files that exist only in the guest stay there, whatever is written over the others. */
    #snapshot(): Files {
        return new Map([...this.#kept.files].flatMap(([path, { bytes }]) => (bytes ? [[path, bytes] as const] : [])));
    }

    async #apply({ remove, write }: Pick<Plan, "remove" | "write">): Promise<void> {
        for (const path of remove) {
            if (!this.#kept.files.has(path)) this.#folderChanges.emit({ kind: "removed", path, by: "reset" });
            await this.#inGuest(this.#forgetAll(path, "reset"), sync => sync.remove(path));
        }
        for (const entry of write) {
            const { path } = entry;
            if (entry.kind === "file") {
                this.#keep(path, entry.bytes!, "reset");
                if (entry.mode !== undefined) this.#kept.setExecutable(path, (entry.mode & 0o100) !== 0);
            } else if (entry.kind === "folder") {
                this.#kept.addFolder(path);
                this.#folderChanges.emit({ kind: "changed", path, by: "reset" });
            }
            this.#publishSoon();
            await this.#inGuest([path], sync => sync.restore(entry));
        }
        await this.idle();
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
        this.#layout.save();
        this.files.set(this.#kept.entries());
    }
}
