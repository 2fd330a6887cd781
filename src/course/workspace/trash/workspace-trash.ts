/** Every change that can be undone goes one way: plan it, store what it displaces, then apply it. */
import { oneAtATime } from "../../../shared/async/exclusively";
import { asDrydockError, DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { KeptFiles } from "../saved-files";
import { FILE_LIMIT, type Listing, type Workspace } from "../workspace";
import { fileEntries, hasUsualMode, modeOf, usualMode, type ArchiveEntry } from "./archive";
import { copyEntries } from "./copy-entries";
import { planChange, type Goal, type Plan } from "./plan";
import type { Loss, Trash, TrashOptions, TrashReason, TrashResult } from "./trash";
import type { TrashStore } from "./trash-store";

type Files = ReadonlyMap<string, Uint8Array>;

export interface TrashedFiles extends Pick<Workspace, "list" | "contents" | "idle"> {
    /** What a reset leaves. */
    original(starterOnly: boolean): Promise<ArchiveEntry[]>;
    apply(plan: Pick<Plan, "remove" | "write">): Promise<void>;
}

export class WorkspaceTrash implements Trash {
    readonly items;
    readonly #inTurn = oneAtATime();

    constructor(
        private readonly store: TrashStore,
        private readonly files: TrashedFiles,
    ) {
        this.items = store.items;
    }

    remove(top: string, options: TrashOptions = {}): Promise<TrashResult> {
        const removes = (path: string): boolean => path === top || path.startsWith(`${top}/`);
        return this.#change("deleted", { entries: [], removes }, options);
    }

    async reset(options: TrashOptions & { starterOnly?: boolean } = {}): Promise<TrashResult> {
        const entries = await this.files.original(options.starterOnly ?? false);
        return this.#change("reset", { entries, removes: () => true }, options);
    }

    async restore(id: string, options: TrashOptions = {}): Promise<TrashResult> {
        const archive = await this.store.archive(id);
        if (!archive) throw nothingToUndo();
        const added = new Set(archive.added);
        return this.#change("restored", { entries: archive.entries, removes: path => added.has(path) }, options);
    }

    backUp(paths: readonly string[], options: TrashOptions = {}): Promise<TrashResult> {
        return this.#backUp("replaced", path => paths.includes(path), options);
    }

    purge(id: string): Promise<void> {
        return this.#inTurn(() => this.store.remove(id));
    }

    /** Copies everything, before a checkpoint's machine brings its own files. */
    async backUpAll(): Promise<void> {
        await this.#backUp("checkpoint", () => true, {});
    }

    /** Takes a checkpoint's files. It has only contents, so what the browser does not store stays. */
    async replace(files: Files): Promise<void> {
        const stored = this.files.contents();
        await this.#change("checkpoint", { entries: fileEntries(files), removes: path => stored.has(path) }, {});
    }

    #backUp(reason: TrashReason, wants: (path: string) => boolean, options: TrashOptions): Promise<TrashResult> {
        return this.#inTurn(async () => {
            const listing = await this.#list();
            const displaced = listing.entries.filter(({ path }) => wants(path));
            const item = await this.#store(reason, { displaced, added: [] }, listing, options);
            await this.store.trim();
            return { item, leftOut: [] };
        });
    }

    #change(reason: TrashReason, goal: Goal, options: TrashOptions): Promise<TrashResult> {
        return this.#inTurn(async () => {
            const listing = await this.#list();
            const plan = await planChange(goal, listing, this.files.contents());
            const leftOut = options.recordable ? plan.write.filter(entry => !isRecordable(entry)) : [];
            const write = options.recordable ? plan.write.flatMap(withoutMode) : plan.write;
            if (!listing.fromGuest) requireRoom(write, plan, this.files.contents());
            // undoing a restore that only filled gaps is a deletion, which the student can do directly
            const added = reason === "restored" && plan.displaced.length === 0 ? [] : plan.added;
            const item = await this.#store(reason, { displaced: plan.displaced, added }, listing, options);
            await this.files.apply({ remove: plan.remove, write });
            if (item) await this.store.trim();
            return { item, leftOut: leftOut.map(({ path }) => path) };
        });
    }

    async #list(): Promise<Listing> {
        await this.files.idle();
        return this.files.list();
    }

    async #store(
        reason: TrashReason,
        { displaced, added }: Pick<Plan, "displaced" | "added">,
        listing: Listing,
        { confirm }: TrashOptions,
    ): Promise<string | undefined> {
        if (displaced.length + added.length === 0) return undefined;
        const ask = async (loss: Loss): Promise<void> => {
            if (confirm && !(await confirm(loss))) throw new DOMException("The student cancelled.", "AbortError");
        };
        const { entries, skipped } = await copyEntries(displaced, listing, this.files.contents());
        if (skipped.length > 0) await ask({ kind: "limit", paths: skipped.map(({ path }) => path) });
        if (entries.length + added.length === 0) return undefined;
        try {
            return await this.store.add(reason, { entries, added });
        } catch (thrown) {
            // deleting files must remain possible in a full storage, since that is what frees it
            if (!confirm) throw thrown;
            const error = asDrydockError(thrown, "workspace.not-saved", msg("The browser could not store a copy."), "");
            await ask({ kind: "storage", error });
            return undefined;
        }
    }
}

const isStorable = (entry: ArchiveEntry): boolean =>
    entry.kind === "folder" || (entry.kind === "file" && (entry.bytes?.byteLength ?? 0) <= FILE_LIMIT);

const isRecordable = (entry: ArchiveEntry): boolean => isStorable(entry) && hasUsualMode(entry);

const withoutMode = (entry: ArchiveEntry): ArchiveEntry[] =>
    entry.kind !== "link" && isStorable(entry) ? [{ ...entry, mode: undefined }] : [];

/** Without a machine, links, large files and modes other than the executable bit would be nowhere. */
function requireRoom(write: readonly ArchiveEntry[], { displaced }: Plan, stored: Files): void {
    const trial = new KeptFiles();
    for (const [path, bytes] of stored) trial.set(path, bytes);
    for (const { path } of displaced) trial.delete(path);
    const refused = write.find(
        entry =>
            !isStorable(entry) ||
            ![usualMode(entry), 0o755].includes(modeOf(entry)) ||
            (entry.kind === "file" && trial.set(entry.path, entry.bytes!) !== undefined),
    );
    if (refused)
        throw new DrydockError(
            "workspace.needs-machine",
            msg('"{path}" can be restored only while the machine runs.', { path: refused.path }),
            msg("Nothing has changed. Try again when the terminal shows a prompt."),
        );
}

const nothingToUndo = (): DrydockError =>
    new DrydockError(
        "workspace.nothing-to-undo",
        msg("These files are no longer in the trash."),
        msg("Nothing has changed."),
    );
