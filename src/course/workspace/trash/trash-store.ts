/** The items of a lesson's trash in the workspace's store: a list under one key, and an archive for each. */
import * as v from "valibot";
import { decodeText, encodeText } from "../../../shared/bytes/bytes";
import { Store } from "../../../shared/state/store";
import type { WorkspaceStore } from "../../../shared/storage/stores";
import { foldersAbove, isPath } from "../saved-files";
import { contentsOf, fileEntries, loadArchive, saveArchive, type Archive } from "./archive";
import { TRASH_LIMITS, TRASH_REASONS, type TrashItem, type TrashReason } from "./trash";

/** Releases without a trash stored the files from before the last reset as a workspace with this suffix. */
const BEFORE_RESET = "before-reset";

const NAMED_PATHS = 4;

const itemSchema = v.pipe(
    v.string(),
    v.parseJson(),
    v.object({
        at: v.number(),
        reason: v.picklist(TRASH_REASONS),
        paths: v.array(v.string()),
        files: v.number(),
        bytes: v.number(),
    }),
);

export class TrashStore {
    readonly items = new Store<readonly TrashItem[]>([]);

    constructor(
        private readonly store: WorkspaceStore,
        private readonly lesson: string,
    ) {}

    /** A damaged or newer item is left in the store, and not listed. */
    async load(): Promise<void> {
        const items: TrashItem[] = [];
        for (const [id, bytes] of (await this.store.load(this.#key("trash"))) ?? []) {
            const parsed = v.safeParse(itemSchema, bytes && decodeText(bytes));
            if (parsed.success) items.push({ ...parsed.output, id });
        }
        const legacy = await this.archive(BEFORE_RESET);
        if (legacy) items.push({ ...summaryOf(legacy), id: BEFORE_RESET, reason: "reset" });
        this.items.set(items.sort((one, other) => (other.at ?? 0) - (one.at ?? 0)));
    }

    async archive(id: string): Promise<Archive | undefined> {
        if (id !== BEFORE_RESET) return loadArchive(this.store, this.#key(id));
        const stored = await this.store.load(this.#key(id));
        if (!stored) return undefined;
        const files = [...stored].flatMap(([path, bytes]) => (bytes && isPath(path) ? [[path, bytes] as const] : []));
        return { entries: fileEntries(new Map(files)), added: [] };
    }

    /** Resolves to the item's id. */
    async add(reason: TrashReason, archive: Archive): Promise<string> {
        // later than the newest, so that ids are unique and in order even if the clock is set back
        const at = Math.max(Date.now(), (this.items.state[0]?.at ?? 0) + 1);
        const [id, item] = [`trash-${at}`, { at, reason, ...summaryOf(archive) }];
        await saveArchive(this.store, this.#key(id), archive);
        await this.store.put(this.#key("trash"), id, encodeText(JSON.stringify(item)));
        this.items.set([{ ...item, id }, ...this.items.state]);
        return id;
    }

    /** Drops the oldest items that are over the limits. */
    async trim(): Promise<void> {
        let total = 0;
        for (const [index, { id, bytes }] of this.items.state.entries())
            if ((total += bytes) > TRASH_LIMITS.bytes || index >= TRASH_LIMITS.items) await this.remove(id);
    }

    async remove(id: string): Promise<void> {
        await this.store.clear(this.#key(id));
        await this.store.remove(this.#key("trash"), id);
        this.items.set(this.items.state.filter(item => item.id !== id));
    }

    #key(suffix: string): string {
        return `${this.lesson}~${suffix}`;
    }
}

function summaryOf({ entries }: Archive): Pick<TrashItem, "paths" | "files" | "bytes"> {
    const paths = new Set(entries.map(({ path }) => path));
    return {
        paths: [...paths].filter(path => !foldersAbove(path).some(one => paths.has(one))).slice(0, NAMED_PATHS),
        files: entries.filter(({ kind }) => kind !== "folder").length,
        bytes: contentsOf(entries).reduce((sum, { byteLength }) => sum + byteLength, 0),
    };
}
