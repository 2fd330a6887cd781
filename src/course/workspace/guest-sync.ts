/**
 * Keeps the workspace's files and the guest's the same. Everything that touches the guest goes through one queue, so
 * that a file read back is never older than one written before it. A file that is waiting to be written is not read:
 * the last writer wins.
 */
import { adviceFor, RUN_AGAIN } from "../../shared/advice";
import type { GuestFiles } from "../../machine/agent/agent";
import { DrydockError, textOf } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import { makeLink, readLinks, setMode, type GuestShell } from "./guest-links";
import { clearObstacles } from "./obstacles";
import { foldersAbove, isScript } from "./saved-files";
import type { ArchiveEntry } from "./trash/archive";
import { WORKSPACE, type Listing } from "./workspace";

/** Names the lesson whose files a guest holds. It is kept in the guest's memory, so a fresh machine has none. */
const MARKER = "/run/drydock/workspace";

/** Where a lesson's files are kept while another lesson is open; on the same file system as the workspace. */
const putBy = (lesson: string): string => `/var/lib/drydock/lessons/${lesson}`;

/** What the guest tells the workspace. */
export interface GuestNews {
    changed(path: string, bytes: Uint8Array, executable: boolean): void;
    /** Whether the workspace has room for a file of that many bytes. */
    hasRoom(path: string, size: number): boolean;
    /** A file that is not read into the workspace, because it has no room there; size in bytes. */
    unread(path: string, size: number): void;
    folder(path: string): void;
    /** A link or a special file. */
    other(path: string): void;
    /** Removed, with everything below it. */
    removed(path: string): void;
    /** The guest no longer answers. Called once. */
    gone(): void;
    problem(error: DrydockError): void;
}

const noNews: GuestNews = {
    hasRoom: () => false,
    changed: () => undefined,
    unread: () => undefined,
    folder: () => undefined,
    other: () => undefined,
    removed: () => undefined,
    gone: () => undefined,
    problem: () => undefined,
};

/** What the workspace has when it joins a guest. `bytes` undefined: a known file that exists only in the guest. */
export interface JoinedFiles {
    files: ReadonlyMap<string, { bytes: Uint8Array | undefined }>;
    folders: ReadonlySet<string>;
    executables: ReadonlySet<string>;
    /** changed or removed since the last guest was left */ dirty: ReadonlySet<string>;
}

export class GuestSync {
    #queue: Promise<void> = Promise.resolve();
    /** Paths waiting to be written, removed or moved, and how many times. */
    #pending = new Map<string, number>();
    #stopped = false;
    #stopWatch: () => void = () => undefined;

    constructor(
        private readonly guest: GuestFiles,
        private readonly lesson: string,
        private readonly news: GuestNews,
        /** What the workspace holds now. */
        private readonly local: () => JoinedFiles,
        private readonly shell?: GuestShell,
    ) {}

    /** Once we have left the guest, it may hold another lesson's files, and what it still reports is not about ours. */
    get #news(): GuestNews {
        return this.#stopped ? noNews : this.news;
    }

    /** Makes both sides the same. Rejects if the guest does not answer. */
    async start(): Promise<void> {
        await this.#enqueue([], async () => {
            const local = this.local();
            const [before] = await Promise.all([this.#marker(), this.guest.makeFolder(WORKSPACE)]);
            if (before === undefined) return this.#fill(local);
            if (before !== this.lesson) await this.#exchange(before);
            this.#watch(); // later changes queue up behind this
            if (before !== this.lesson) {
                await this.#clearObstacles(local, [...local.files.keys(), ...local.folders]);
                await this.#putAll(local);
            } else await this.#putDirty(local);
            await this.#pullAll();
        });
    }

    /**
     * The guest holds another lesson's files. They are put aside, and this lesson's files, put aside earlier, come
     * back: files too large for the browser's storage exist nowhere else. They are moved rather than copied, so their
     * size costs nothing.
     */
    async #exchange(before: string): Promise<void> {
        const from = putBy(before);
        await this.guest.remove(from);
        await this.#move(WORKSPACE, from);
        await this.guest.write(MARKER, this.lesson);
        const own = putBy(this.lesson);
        if (!(await this.guest.stat(own))) return;
        await this.#move(own, WORKSPACE);
        await this.guest.remove(own);
    }

    /** Moves everything in one folder into another. */
    async #move(from: string, to: string): Promise<void> {
        await this.guest.makeFolder(to);
        for (const { path } of await this.guest.list(from)) await this.guest.rename(`${from}/${path}`, `${to}/${path}`);
    }

    /**
     * A fresh machine: the workspace is empty, and nothing writes to it before the first prompt, which waits for this.
     */
    async #fill(local: JoinedFiles): Promise<void> {
        for (const [path, { bytes }] of local.files) if (!bytes) this.#news.removed(path); // it existed only in the former machine
        await this.#putAll(local);
        this.#watch(); // only now, so that our own writes are not reported
        await this.guest.write(MARKER, this.lesson);
    }

    async #putAll(local: JoinedFiles): Promise<void> {
        await Promise.all([...local.folders].map(path => this.guest.makeFolder(`${WORKSPACE}/${path}`)));
        await Promise.all([...local.files].map(async ([path, { bytes }]) => bytes && this.#putFrom(local, path)));
    }

    /** Removals come first, since a file may have taken the name of a folder, or a folder that of a file. */
    async #putDirty(local: JoinedFiles): Promise<void> {
        const { dirty, files, folders } = local;
        for (const path of dirty) if (!files.has(path)) await this.#removeStale(path, folders.has(path));
        const written = [...dirty].filter(path => files.has(path) || folders.has(path));
        await this.#clearObstacles(local, written);
        for (const path of written) await this.#putFrom(local, path);
    }

    async #putFrom({ files, folders, executables }: JoinedFiles, path: string): Promise<void> {
        if (folders.has(path)) return this.guest.makeFolder(`${WORKSPACE}/${path}`);
        return this.#put(path, files.get(path)?.bytes, executables.has(path) || undefined);
    }

    /** Removes what the guest has at a path that is no file here. */
    async #removeStale(path: string, isFolder: boolean): Promise<void> {
        const at = `${WORKSPACE}/${path}`;
        const kind = (await this.guest.stat(at))?.kind;
        if (kind === undefined || (isFolder && kind !== "file")) return;
        // a folder that was deleted without a machine may hold links and large files, of which the trash has no copy
        const inside = kind === "folder" ? await this.guest.list(at, { recursive: true }) : [];
        if (inside.every(entry => entry.kind === "folder")) await this.guest.remove(at);
    }

    async #clearObstacles(local: JoinedFiles, paths: readonly string[]): Promise<void> {
        for (const notice of await clearObstacles(this.guest, local, paths)) this.#news.problem(notice);
    }

    write(path: string, bytes: Uint8Array, executable?: boolean): Promise<void> {
        return this.#enqueue([path], () => this.#put(path, bytes, executable));
    }

    /** Writes an entry of an archive, with its exact mode. */
    restore(entry: ArchiveEntry): Promise<void> {
        const { shell } = this;
        const { path } = entry;
        return this.#enqueue([path], async () => {
            if (entry.kind === "link") return shell && makeLink(shell, path, entry.target);
            const { mode } = entry;
            const at = `${WORKSPACE}/${path}`;
            if (entry.kind === "folder") await this.guest.makeFolder(at);
            else if (mode === undefined) await this.#put(path, entry.bytes);
            else await this.guest.write(at, entry.bytes!, { mode });
            // the agent sets neither a folder's mode nor the setuid, setgid and sticky bits
            if (shell && mode !== undefined && (await this.guest.stat(at))?.mode !== mode)
                await setMode(shell, path, mode);
        });
    }

    remove(path: string): Promise<void> {
        return this.#enqueue([path], () => this.#put(path, undefined));
    }

    makeFolder(path: string): Promise<void> {
        return this.#enqueue([path], () => this.guest.makeFolder(`${WORKSPACE}/${path}`));
    }

    rename(from: string, to: string): Promise<void> {
        return this.#enqueue([from, to], async () => {
            const above = to.lastIndexOf("/");
            if (above > 0) await this.guest.makeFolder(`${WORKSPACE}/${to.slice(0, above)}`);
            await this.guest.rename(`${WORKSPACE}/${from}`, `${WORKSPACE}/${to}`);
        });
    }

    read(path: string): Promise<Uint8Array<ArrayBuffer>> {
        return this.guest.read(`${WORKSPACE}/${path}`);
    }

    async list(): Promise<Listing> {
        await this.#queue;
        return listGuest(this.guest, this.shell);
    }

    /** Resolves when nothing that touches the guest is under way or waiting. */
    async idle(): Promise<void> {
        for (let seen: Promise<void> | undefined; seen !== this.#queue;) await (seen = this.#queue);
    }

    stop(): void {
        this.#stopped = true;
        this.#stopWatch();
    }

    #enqueue(paths: readonly string[], work: () => Promise<void>): Promise<void> {
        for (const path of paths) this.#pending.set(path, (this.#pending.get(path) ?? 0) + 1);
        const done = this.#queue.then(async () => {
            if (this.#stopped)
                throw new DrydockError(
                    "agent.gone",
                    msg("The machine is gone."),
                    msg("The change is applied when the machine is back."),
                );
            try {
                await work();
            } finally {
                for (const path of paths) {
                    const left = this.#pending.get(path)! - 1;
                    if (left > 0) this.#pending.set(path, left);
                    else this.#pending.delete(path);
                }
            }
        });
        this.#queue = done.catch(thrown => {
            if (isGone(thrown)) this.#lost();
        });
        return done;
    }

    /** `executable` undefined: an existing file keeps its mode. */
    async #put(path: string, bytes: Uint8Array | undefined, executable?: boolean): Promise<void> {
        const at = `${WORKSPACE}/${path}`;
        if (!bytes) return this.guest.remove(at);
        if (executable || isScript(bytes)) await this.guest.write(at, bytes, { mode: 0o755 });
        else await this.guest.write(at, bytes, executable === false ? { mode: 0o644 } : {});
    }

    async #marker(): Promise<string | undefined> {
        return (await this.guest.stat(MARKER)) ? new TextDecoder().decode(await this.guest.read(MARKER)) : undefined;
    }

    /** Takes over the guest's files; a file known here but missing there has been removed. */
    async #pullAll(): Promise<void> {
        const local = this.local();
        const there = new Set<string>();
        for (const entry of await this.guest.list(WORKSPACE, { recursive: true })) {
            there.add(entry.path);
            await this.#pull(entry.path);
        }
        for (const path of [...local.files.keys(), ...local.folders])
            if (!there.has(path) && !this.#mustWait(path)) this.#news.removed(path);
    }

    /** Takes over what is at these paths in the guest. */
    look(paths: readonly string[]): void {
        if (this.#stopped || paths.length === 0) return;
        this.#enqueue([], async () => {
            for (const path of new Set(paths)) await this.#pull(path);
        }).catch((thrown: unknown) => this.#pullFailed(thrown));
    }

    async #pull(path: string): Promise<void> {
        if (path === "" || this.#pending.has(path)) return;
        const entry = await this.guest.stat(`${WORKSPACE}/${path}`);
        if (this.#stopped || this.#mustWait(path, entry?.kind === "folder")) return;
        if (!entry) return this.#news.removed(path);
        if (entry.kind === "folder") return this.#news.folder(path);
        if (entry.kind !== "file") return this.#news.other(path);
        if (!this.#news.hasRoom(path, entry.size)) return this.#news.unread(path, entry.size);
        try {
            const bytes = await this.guest.read(`${WORKSPACE}/${path}`);
            if (!this.#mustWait(path)) this.#news.changed(path, bytes, (entry.mode & 0o100) !== 0);
        } catch (thrown) {
            if (await this.guest.stat(`${WORKSPACE}/${path}`)) throw thrown;
            if (!this.#mustWait(path)) this.#news.removed(path); // removed since the look
        }
    }

    /**
     * Whether news about `path` would undo a change that is on its way to the guest: that "app" is gone, while
     * "app/main.py" waits to be written. If that change is above or below `path`, it is looked at again afterwards.
     */
    #mustWait(path: string, isFolder = false): boolean {
        if (this.#pending.has(path)) return true;
        const isBelow = (one: string): boolean => one.startsWith(`${path}/`);
        const overlaps =
            foldersAbove(path).some(one => this.#pending.has(one)) ||
            (!isFolder && [...this.#pending.keys()].some(isBelow));
        if (!overlaps) return false;
        const { files, folders } = this.local();
        this.look([path, ...[...files.keys(), ...folders].filter(isBelow)]);
        return true;
    }

    #watch(): void {
        this.#stopWatch = this.guest.watch(
            WORKSPACE,
            changes => this.look(changes.map(change => change.path)),
            error => this.#watchFailed(error),
        );
    }

    #watchFailed(error: unknown): void {
        if (this.#stopped) return;
        if (isGone(error)) return this.#lost();
        if (error instanceof DrydockError && error.code === "agent.watch-lost") {
            // there were more changes than the guest could report: start again by looking at everything
            this.#watch();
            this.#enqueue([], () => this.#pullAll()).catch((thrown: unknown) => this.#pullFailed(thrown));
            return;
        }
        this.#news.problem(
            new DrydockError(
                "workspace.not-watched",
                msg("The file list no longer follows changes that programs in the machine make."),
                adviceFor({ page: msg("Reload the page."), commandLine: RUN_AGAIN }),
                { cause: error },
            ),
        );
    }

    #pullFailed(thrown: unknown): void {
        if (isGone(thrown)) return;
        this.#news.problem(
            new DrydockError(
                "workspace.not-read",
                msg("A change in the machine could not be read: {reason}", { reason: textOf(thrown) }),
                adviceFor({ page: msg("Reload the page if a file looks out of date."), commandLine: RUN_AGAIN }),
                { cause: thrown },
            ),
        );
    }

    #lost(): void {
        if (this.#stopped) return;
        this.stop();
        this.news.gone();
    }
}

export async function listGuest(guest: GuestFiles, shell: GuestShell | undefined): Promise<Listing> {
    return {
        fromGuest: true,
        entries: await guest.list(WORKSPACE, { recursive: true }),
        read: (path, limit) => guest.read(`${WORKSPACE}/${path}`, { limit }),
        readLinks: shell && (paths => readLinks(shell, paths)),
    };
}

/** True if the agent or its machine is gone; false for a refusal by one of them. */
export function isGone(thrown: unknown): boolean {
    return (
        thrown instanceof DrydockError &&
        (thrown.code === "agent.gone" || thrown.code === "agent.silent" || thrown.code.startsWith("vm."))
    );
}
