/**
 * Points in files. Each has four: a record, the page's text, the machine's state, and the pack of pages that were new
 * when it was kept; the other pages are in the packs of earlier points. The order of writing keeps all of them safe: first the new files, each read
 * back and compared; the record last, which makes the point; only then are the points that it replaces removed, records
 * first, and then the files that no record names any more. Wherever this is cut off, what a record names is there.
 */
import { decodeText, encodeText, toHex } from "../../base/bytes";
import { noPointStorage, noRoomForPoint, notAPoint, pointDamaged, pointMissing } from "../errors";
import { PAGE_BYTES } from "../image/saved-state";
import { DiskPageFiles, type DiskPages } from "./disk-pages";
import type { PackUse, PointDraft } from "./draft";
import { exportFiles, importFiles, type NamedFile } from "./exported";
import { openPoint, RECORD, STATE, type OpenPoint } from "./open-point";
import { packPages } from "./pack";
import type { PointFiles } from "./point-files";
import { readRecord, writeRecord, type PointRecord } from "./point-record";
import type { KeptPoint, KeptPoints } from "./points";
import { seal, unseal } from "./sealed";
import { KIND, kindOf, numberOf } from "./source";
import { writeState } from "./state-file";

const TEXT = ".text";
const PACK = ".pages";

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
        const last = draft.packs.at(-1);
        const pack = pages > 0 ? { name: id + PACK, first: last ? last.first + last.pages : 0, pages } : undefined;
        const { label, page, image, memory, onSnapshot } = draft;
        const packs = pack ? [...draft.packs, pack] : draft.packs;
        const files: NamedFile[] = [
            [id + STATE, await writeState(draft.state)],
            [id + TEXT, await seal([encodeText(page)])],
        ];
        if (pack) files.unshift([pack.name, await seal(await packPages(draft.contents))]);
        return this.#files.exclusively(async () => {
            const present = await this.#files.list();
            if (!draft.packs.every(({ name }) => present.has(name))) return undefined;
            const order = await this.#nextOrder(present);
            const record: PointRecord = { id, at: Date.now(), order, ...label, image, memory, onSnapshot, packs };
            await this.#writeAll([...files, [id + RECORD, await writeRecord(record)]]);
            await this.#clear(found => isReplaced(found, record));
            const uncopied = await this.#diskPages.missing(image, diskPagesOf(draft));
            return { point: await this.#listed(id), pack, uncopied };
        });
    }

    /** Makes the next start from a point quicker. The copies stay as long as there is a point of the image. */
    writeDiskPages(image: string, pages: DiskPages): Promise<void> {
        return this.#files.exclusively(() => this.#diskPages.write(image, pages));
    }

    /** Rejects with "point.missing" or "point.damaged". */
    async open(id: string): Promise<OpenPoint> {
        const point = await openPoint(id, name => this.#files.read(name));
        return { ...point, readDiskPages: visit => this.#diskPages.read(point.record.image, visit) };
    }

    async list(): Promise<KeptPoint[]> {
        const sizes = await this.#files.list();
        const records = await this.#records(sizes);
        const users = new Map<string, number>();
        for (const { packs } of records) for (const { name } of packs) users.set(name, (users.get(name) ?? 0) + 1);
        return records
            .sort((one, other) => other.order - one.order || other.at - one.at)
            .map(({ id, at, lesson, step, reason, name, image, packs }) => {
                const own = [
                    id + RECORD,
                    id + TEXT,
                    id + STATE,
                    ...packs.map(pack => pack.name).filter(pack => users.get(pack) === 1),
                ];
                const bytes = own.reduce((sum, file) => sum + (sizes.get(file) ?? 0), 0);
                return { id, at, lesson, step, reason, ...(name !== undefined && { name }), image, bytes };
            });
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
            const file = await this.#files.read(id + RECORD);
            const record = file && (await readRecord(file));
            if (!record) throw pointMissing(id);
            await this.#writeAll([[id + RECORD, await writeRecord({ ...record, reason: "named", name })]]);
        });
    }

    remove(id: string): Promise<void> {
        return this.#files.exclusively(() => this.#clear(record => record.id === id));
    }

    async export(id: string): Promise<Blob> {
        const file = await this.#files.read(id + RECORD);
        const record = file && (await readRecord(file));
        if (!record) throw pointMissing(id);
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
        if (!record || filesOf(record).join() !== files.map(([name]) => name).join()) throw notAPoint();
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
        return 1 + (await this.#records(sizes)).reduce((last, { order }) => Math.max(last, order), 0);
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
            throw isFull(thrown) ? noRoomForPoint(thrown) : noPointStorage(thrown);
        }
    }

    /** Removes the records that `isObsolete` picks, and then every file that no record names. */
    async #clear(isObsolete: (record: PointRecord) => boolean): Promise<void> {
        const sizes = await this.#files.list();
        const records = await this.#records(sizes);
        for (const record of records) if (isObsolete(record)) await this.#files.remove(record.id + RECORD);
        const left = records.filter(record => !isObsolete(record));
        const needed = new Set(left.flatMap(filesOf));
        const images = new Set(left.map(({ image }) => image));
        for (const name of sizes.keys())
            if (!needed.has(name) && !DiskPageFiles.isOf(images, name)) await this.#files.remove(name);
    }

    /** The points that are whole. */
    async #records(sizes: ReadonlyMap<string, number>): Promise<PointRecord[]> {
        const names = [...sizes.keys()].filter(name => name.endsWith(RECORD));
        const records = await Promise.all(
            names.map(async name => {
                const file = await this.#files.read(name);
                return file && readRecord(file);
            }),
        );
        return records.filter(
            record => record !== undefined && filesOf(record).every(name => sizes.has(name)),
        ) as PointRecord[];
    }
}

/** The record last. */
const filesOf = ({ id, packs }: PointRecord): string[] => [
    ...packs.map(({ name }) => name),
    id + STATE,
    id + TEXT,
    id + RECORD,
];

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
