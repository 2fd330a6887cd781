/** What a lesson's setups have put into the workspace, which a reset restores. */
import { sameBytes } from "../../../shared/bytes/same-bytes";
import type { WorkspaceStore } from "../../../shared/storage/stores";
import type { Listing, Setups, SetupsDone, Workspace } from "../workspace";
import { fileEntries, hasUsualMode, loadArchive, saveArchive, type ArchiveEntry } from "./archive";
import { copyEntries, type ListedEntry } from "./copy-entries";

type Files = ReadonlyMap<string, Uint8Array>;

/** The setup has worked all the same, and the next machine tries again. */
const warn = (thrown: unknown): undefined => void console.warn("Could not record the setup's files.", thrown);

const stateOf = ({ kind, size, mode, modified }: ListedEntry): string =>
    // a folder's time changes with its content
    (kind === "folder" ? [kind, mode] : [kind, mode, size, modified]).join();

/** Only a setup's first run is recorded: in a later machine, its commands find the student's files. */
export class SetupFiles implements Setups {
    #version = 0;
    #done: SetupsDone = () => [];
    #prebuilt: string | undefined;

    constructor(
        private readonly store: WorkspaceStore,
        private readonly lesson: string,
        private readonly workspace: Pick<Workspace, "list" | "changes" | "contents">,
    ) {}

    follow(version: number, done: SetupsDone): void {
        this.#version = version;
        this.#done = done;
    }

    async record<Failure>(place: string, run: () => Promise<Failure | undefined>): Promise<Failure | undefined> {
        if (await this.#isRecorded(place)) return run();
        const { workspace } = this;
        const written = new Map<string, Uint8Array>();
        const stop = workspace.changes(({ path, by }) => {
            const bytes = by === "guest" ? undefined : workspace.contents().get(path);
            if (bytes) written.set(path, bytes);
        });
        try {
            const before = await workspace.list().catch(warn);
            const failure = await run();
            const after = failure === undefined && before?.fromGuest && (await workspace.list().catch(warn));
            if (after && after.fromGuest) {
                const states = new Map(before.entries.map(entry => [entry.path, stateOf(entry)]));
                const entries = after.entries.filter(entry => states.get(entry.path) !== stateOf(entry));
                await this.#save(place, { ...after, entries }, written).catch(warn);
            }
            return failure;
        } finally {
            stop();
        }
    }

    expectPrebuilt(place: string): void {
        this.#prebuilt = place;
    }

    get expectsPrebuilt(): boolean {
        return this.#prebuilt !== undefined;
    }

    /** To be called before the prebuilt checkpoint gets the student's files. */
    async recordPrebuilt(list: () => Promise<Listing>, starter: Files): Promise<void> {
        const place = this.#prebuilt;
        this.#prebuilt = undefined;
        if (place === undefined || (await this.#isRecorded(place))) return;
        await list()
            .then(listing => this.#save(place, listing, starter))
            .catch(warn);
    }

    /** In the order in which they were written. */
    async entries(): Promise<ArchiveEntry[]> {
        const entries: ArchiveEntry[] = [];
        for (const { place, files } of this.#done())
            entries.push(...fileEntries(files), ...((await loadArchive(this.store, this.#key(place)))?.entries ?? []));
        return entries;
    }

    /** A record that cannot be read is not overwritten. */
    #isRecorded(place: string): Promise<boolean> {
        return this.store.load(this.#key(place)).then(
            stored => stored !== undefined,
            (thrown: unknown) => warn(thrown) ?? true,
        );
    }

    /** `others`: contents that did not come from the setup's commands. */
    async #save(place: string, listing: Listing, others: Files): Promise<void> {
        const { entries, skipped } = await copyEntries(listing.entries, listing, new Map());
        const own = entries.filter(entry => {
            const other = others.get(entry.path);
            return !(entry.kind === "file" && other && sameBytes(other, entry.bytes!) && hasUsualMode(entry));
        });
        const uncopied = skipped
            .filter(({ kind }) => kind === "file")
            .map(({ path }): ArchiveEntry => ({ kind: "file", path, bytes: undefined }));
        await saveArchive(this.store, this.#key(place), { entries: [...own, ...uncopied], added: [] });
    }

    #key(place: string): string {
        return `${this.lesson}~setup-${this.#version}-${place}`;
    }
}
