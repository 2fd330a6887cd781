/**
 * Points in files. Each has four: a record, the page's text, the machine's state, and the pack of pages that were new
 * when it was kept; the other pages are in the packs of earlier points. The order of writing keeps all of them safe: first the new files, each read
 * back and compared; the record last, which makes the point; only then are the points that it replaces removed, records
 * first, and then the files that no record names any more. Wherever this is cut off, what a record names is there.
 * A record that cannot be read is set aside with its files (checkpoint-scan.ts); only `remove` deletes it.
 */
import { decodeText, encodeText, toHex, type Bytes } from "../../../shared/bytes/bytes";
import { noPointStorage, noRoomForPoint, notAPoint, pointDamaged, pointFileNewer, pointMissing } from "../../errors";
import { PAGE_BYTES } from "../saved-state";
import { DiskPageFiles, type DiskPages } from "./disk-pages";
import { endOf, type PackUse, type PointDraft } from "./draft";
import { exportFiles, importFiles, type NamedFile } from "./exported";
import { openPoint, RECORD, STATE, type OpenPoint } from "./open-checkpoint";
import { packPages } from "./page-pack";
import type { PointFiles } from "./checkpoint-files";
import { readRecord, RECORD_VERSION, writeRecord, type PointRecord } from "./checkpoint-record";
import { filesOf, PACK, scanPoints, TEXT, type Scan } from "./checkpoint-scan";
import type { KeptPoint, KeptPoints, SetAsidePoint } from "../../checkpoints";
import { seal, unseal } from "./sealed";
import { KIND, kindOf, numberOf } from "./source";
import { writeState } from "./state-file";

export interface Written {
    point: KeptPoint;
    /** The pack with the draft's new pages; undefined if there were none. */
    pack: PackUse | undefined;
    /** The disk's pages that the point names and of which there is no copy yet: see `writeDiskPages`. */
    uncopied: ReadonlySet<number>;
}

export class PointStore implements KeptPoints {
    readonly #files: PointFiles;
    readonly #diskPages: DiskPageFiles;

    constructor(files: PointFiles) {
        this.#files = files;
        this.#diskPages = new DiskPageFiles(files);
    }

    /**
     * Resolves to undefined if a pack that the draft counts on is gone, because the points that it belonged to have been
     * removed. Rejects with "point.no-room" or "point.no-storage". In these cases, the earlier points are unchanged.
     */
    async write(draft: PointDraft): Promise<Written | undefined> {
        const id = newId();
        const pages = draft.contents.reduce((sum, { byteLength }) => sum + byteLength, 0) / PAGE_BYTES;
        const pack = pages > 0 ? { name: id + PACK, first: endOf(draft.packs), pages } : undefined;
        const { label, page, image, memory, onSnapshot, prebuilt = [] } = draft;
        const packs = pack ? [...draft.packs, pack] : draft.packs;
        const files: NamedFile[] = [
            [id + STATE, await writeState(draft.state)],
            [id + TEXT, await seal([encodeText(page)])],
        ];
        if (pack) files.unshift([pack.name, await seal(await packPages(draft.contents))]);
        return this.#files.exclusively(async () => {
            const present = await this.#files.list();
            const lacking = new Map([
                ...prebuilt.filter(([name]) => !present.has(name)),
                ...(await this.#damagedOf(prebuilt)),
            ]);
            if (!draft.packs.every(({ name }) => present.has(name) || lacking.has(name))) return undefined;
            const order = await this.#nextOrder(present);
            const record: PointRecord = {
                version: RECORD_VERSION,
                id,
                at: Date.now(),
                order,
                ...label,
                image,
                memory,
                onSnapshot,
                packs,
            };
            await this.#writeAll([...lacking, ...files, [id + RECORD, await writeRecord(record)]]);
            await this.#clear(records => records.filter(found => isReplaced(found, record)).map(({ id }) => id));
            const uncopied = await this.#diskPages.missing(image, diskPagesOf(draft));
            return { point: await this.#listed(id), pack, uncopied };
        });
    }

    /**
     * Writes a part of a large draft's pages ahead of it, and resolves to the pack's name. Until a record names it, any
     * save may clear it away; `write` notices that. Rejects as `write` does, and then removes the parts before it too.
     */
    async writePack(contents: Bytes): Promise<string> {
        const file: NamedFile = [newId() + PACK, await seal(await packPages([contents]))];
        await this.#files.exclusively(() => this.#writeAll([file]));
        return file[0];
    }

    /** Makes the next start from a point quicker. The copies stay as long as there is a point of the base. */
    writeDiskPages(image: string, pages: DiskPages): Promise<void> {
        return this.#files.exclusively(() => this.#diskPages.write(image, pages));
    }

    /** Rejects with "point.missing", "point.newer" or "point.damaged". */
    async open(id: string): Promise<OpenPoint> {
        const point = await openPoint(id, name => this.#files.read(name));
        return { ...point, readDiskPages: visit => this.#diskPages.read(point.record.image, visit) };
    }

    async list(): Promise<KeptPoint[]> {
        const sizes = await this.#files.list();
        const scan = await scanPoints(this.#files, sizes);
        const bytesOf = ownBytes(scan, sizes);
        return scan.records
            .sort((one, other) => other.order - one.order || other.at - one.at)
            .map(record => {
                const { id, at, lesson, step, reason, name, image } = record;
                const bytes = bytesOf(filesOf(record));
                return { id, at, lesson, step, reason, ...(name !== undefined && { name }), image, bytes };
            });
    }

    async setAside(): Promise<SetAsidePoint[]> {
        const look = async (): Promise<SetAsidePoint[]> => {
            const sizes = await this.#files.list();
            const scan = await scanPoints(this.#files, sizes);
            const bytesOf = ownBytes(scan, sizes);
            return scan.setAside.map(({ id, why, files }) => ({ id, why, bytes: bytesOf(files) }));
        };
        // without the lock, a point that is being written or removed may look damaged
        return (await look()).length === 0 ? [] : this.#files.exclusively(look);
    }

    async bytes(): Promise<number> {
        return [...(await this.#files.list()).values()].reduce((sum, bytes) => sum + bytes, 0);
    }

    async latest(lesson: string): Promise<KeptPoint | undefined> {
        return (await this.list()).find(point => point.lesson === lesson);
    }

    async page(id: string): Promise<string> {
        const file = await this.#files.read(id + TEXT);
        if (!file) throw pointMissing(id);
        const text = await unseal(file);
        if (!text) throw pointDamaged("its text cannot be read");
        return decodeText(text);
    }

    name(id: string, name: string): Promise<void> {
        return this.#files.exclusively(async () => {
            const record = await this.#record(id);
            await this.#writeAll([[id + RECORD, await writeRecord({ ...record, reason: "named", name })]]);
        });
    }

    remove(id: string): Promise<void> {
        return this.#files.exclusively(() => this.#clear(() => [id]));
    }

    async export(id: string): Promise<Blob> {
        const record = await this.#record(id);
        const files: NamedFile[] = [];
        for (const name of filesOf(record)) {
            const bytes = await this.#files.read(name);
            if (!bytes || !(await unseal(bytes))) throw pointDamaged(`${name} is missing, altered or incomplete`);
            files.push([name, bytes]);
        }
        return exportFiles(files);
    }

    async import(exported: Blob): Promise<KeptPoint> {
        const files = await importFiles(exported);
        for (const [name, bytes] of files)
            if (!(await unseal(bytes))) throw pointDamaged(`${name} is altered or incomplete`);
        const record = files.length > 0 && (await readRecord(files.at(-1)![1]));
        if (record === "newer") throw pointFileNewer();
        if (typeof record !== "object" || filesOf(record).join() !== files.map(([name]) => name).join())
            throw notAPoint();
        return this.#files.exclusively(async () => {
            await this.#writeAll(await this.#damagedOf(files));
            const present = await this.#files.list();
            files.at(-1)![1] = await writeRecord({ ...record, order: await this.#nextOrder(present) });
            await this.#writeAll(files.filter(([name]) => !present.has(name)));
            return this.#listed(record.id);
        });
    }

    /** What is kept later counts as newer, even if somebody has set the clock back. */
    async #nextOrder(sizes: ReadonlyMap<string, number>): Promise<number> {
        const { records } = await scanPoints(this.#files, sizes);
        return 1 + records.reduce((last, { order }) => Math.max(last, order), 0);
    }

    async #listed(id: string): Promise<KeptPoint> {
        const point = (await this.list()).find(found => found.id === id);
        if (!point) throw pointDamaged("it is not there after it was written");
        return point;
    }

    /** Those that are here too, but altered or incomplete. */
    async #damagedOf(files: readonly NamedFile[]): Promise<NamedFile[]> {
        const damaged: NamedFile[] = [];
        for (const file of files) {
            const found = await this.#files.read(file[0]);
            if (found && !(await unseal(found))) damaged.push(file);
        }
        return damaged;
    }

    /** In this order; the record is the last. What was written before a failure is removed again. */
    async #writeAll(files: readonly NamedFile[]): Promise<void> {
        const present = await this.#files.list();
        try {
            for (const [name, bytes] of files) {
                await this.#files.write(name, bytes);
                const written = await this.#files.read(name);
                if (written?.byteLength !== bytes.byteLength || !(await unseal(written)))
                    throw new Error(`${name} is not there as it was written`);
            }
        } catch (thrown) {
            // what cannot be removed now goes with the next `#clear`
            for (const [name] of files) if (!present.has(name)) await this.#files.remove(name).catch(() => undefined);
            // the packs that were written ahead
            if (isFull(thrown)) await this.#clear(() => []).catch(() => undefined);
            throw isFull(thrown) ? noRoomForPoint(thrown) : noPointStorage(thrown);
        }
    }

    /** Removes the points whose ids `pick` returns, records first, and then every file that no other point may need. */
    async #clear(pick: (records: readonly PointRecord[]) => string[]): Promise<void> {
        const sizes = await this.#files.list();
        const { records, setAside } = await scanPoints(this.#files, sizes);
        const obsolete = pick(records);
        const isLeft = ({ id }: { id: string }): boolean => !obsolete.includes(id);
        for (const id of obsolete) if (sizes.has(id + RECORD)) await this.#files.remove(id + RECORD);
        const left = records.filter(isLeft);
        const needed = new Set([...left.flatMap(filesOf), ...setAside.filter(isLeft).flatMap(({ files }) => files)]);
        const images = new Set(left.map(({ image }) => image));
        for (const name of sizes.keys())
            if (!needed.has(name) && !DiskPageFiles.isOf(images, name)) await this.#files.remove(name);
    }

    async #record(id: string): Promise<PointRecord> {
        const file = await this.#files.read(id + RECORD);
        const record = file && (await readRecord(file));
        if (typeof record !== "object") throw pointMissing(id);
        return record;
    }
}

/** For the files of one point, the bytes of those that no other point needs. */
function ownBytes({ records, setAside }: Scan, sizes: ReadonlyMap<string, number>): (files: string[]) => number {
    const users = new Map<string, number>();
    for (const name of [...records.flatMap(filesOf), ...setAside.flatMap(({ files }) => files)])
        users.set(name, (users.get(name) ?? 0) + 1);
    return files => files.reduce((sum, name) => sum + (users.get(name) === 1 ? sizes.get(name)! : 0), 0);
}

const isReplaced = (earlier: PointRecord, by: PointRecord): boolean =>
    earlier.id !== by.id &&
    by.reason !== "named" &&
    earlier.reason === by.reason &&
    earlier.lesson === by.lesson &&
    (by.reason === "latest" || earlier.step === by.step);

function diskPagesOf({ state }: PointDraft): Set<number> {
    const numbers = new Set<number>();
    for (const source of state.memory) if (kindOf(source) === KIND.disk) numbers.add(numberOf(source));
    return numbers;
}

const isFull = (thrown: unknown): boolean => thrown instanceof Error && thrown.name === "QuotaExceededError";

/** Sorts by time, and no two tabs get the same. */
const newId = (): string => `${Date.now().toString(36)}-${toHex(crypto.getRandomValues(new Uint8Array(4)))}`;
