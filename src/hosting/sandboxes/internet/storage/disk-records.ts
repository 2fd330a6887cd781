import * as v from "valibot";
import { oneAtATime } from "../../../../shared/async/exclusively";
import { decodeText, encodeText, type Bytes } from "../../../../shared/bytes/bytes";
import { DrydockError } from "../../../../shared/errors";
import { parseDigest } from "../../../../sandbox/internet/hub/digest";
import { isManifestType } from "../../../../sandbox/internet/hub/manifest";
import { isRepositoryName, isTag, randomUuid } from "../../../../sandbox/internet/hub/names";
import { keyOf, tables, type Change, type Table } from "../../../../sandbox/internet/hub/records";
import { MemoryRecords } from "../../../../sandbox/internet/hub/storage/memory-storage";
import { parseRow } from "../../../../sandbox/internet/hub/storage/stored-rows";
import { RECORDS, REQUESTS } from "../limits";
import type { Disk } from "./disk";

/** One `Change` in each line, with a manifest's bytes in base64. */
const FILE = "records.jsonl";

const lineSchema = v.object({ table: v.picklist(tables), key: v.string(), row: v.record(v.string(), v.unknown()) });

const isDigest = (text: string): boolean => parseDigest(text) !== undefined;

const KEY_PARTS: Record<Table, readonly ((part: string) => boolean)[]> = {
    blobs: [isDigest],
    links: [isRepositoryName, isDigest],
    manifests: [isRepositoryName, isDigest],
    tags: [isRepositoryName, isTag],
    referrers: [isRepositoryName, isDigest, isDigest],
    accounts: [isRepositoryName],
};

/** Read once, since an agent has one session at a time. Each change replaces the file in one step. */
export class DiskRecords extends MemoryRecords {
    /** The file's lines, by table and key. */
    #lines = new Map<string, string>();
    readonly #inOrder = oneAtATime();

    private constructor(private readonly disk: Disk) {
        super();
    }

    /** A damaged file is renamed, and the hub starts empty: pulls must keep working. */
    static async open(disk: Disk): Promise<DiskRecords> {
        const records = new DiskRecords(disk);
        await records.#load();
        return records;
    }

    /** Rejects with "sandboxes.hub-full" or "sandboxes.storage". */
    override write(changes: readonly Change[]): Promise<void> {
        return this.#inOrder(async () => {
            const lines = this.#linesAfter(changes);
            const content = encodeText([...lines.values()].join("\n"));
            if (lines.size > RECORDS.rows || content.byteLength > RECORDS.bytes)
                throw new DrydockError(
                    "sandboxes.hub-full",
                    `This sandbox's Docker Hub is full: its list of layers, manifests, tags and accounts is limited to ${RECORDS.rows} entries and ${RECORDS.bytes >> 20} MB.`,
                    "Restart the machine to empty it.",
                );
            await this.disk.write(FILE, content);
            this.#lines = lines;
            await super.write(changes);
        });
    }

    async #load(): Promise<void> {
        const content = await this.disk.read(FILE, RECORDS.bytes);
        if (content === "missing") return;
        const changes = content === "unfit" ? undefined : parseFile(content);
        if (!changes) return this.disk.rename(FILE, `damaged-${randomUuid()}`);
        this.#lines = this.#linesAfter(changes);
        await super.write(changes);
    }

    #linesAfter(changes: readonly Change[]): Map<string, string> {
        const lines = new Map(this.#lines);
        for (const { table, key, row } of changes) {
            const stored =
                table === "manifests" && row ? { ...row, bytes: Buffer.from(row.bytes).toString("base64") } : row;
            if (stored) lines.set(keyOf(table, key), JSON.stringify({ table, key, row: stored }));
            else lines.delete(keyOf(table, key));
        }
        return lines;
    }
}

/** undefined if the hub cannot have written it. */
function parseFile(content: Bytes): Change[] | undefined {
    const lines = content.byteLength === 0 ? [] : decodeText(content).split("\n", RECORDS.rows + 1);
    try {
        const changes = lines.map(parseLine);
        return changes.length <= RECORDS.rows && changes.every(isPlausible) ? changes : undefined;
    } catch {
        return undefined; // not JSON, or not a row
    }
}

function parseLine(line: string): Change {
    const { table, key, row } = v.parse(lineSchema, JSON.parse(line));
    if (table === "manifests") row.bytes = new Uint8Array(Buffer.from(v.parse(v.string(), row.bytes), "base64"));
    return { table, key, row: parseRow(table, key, row) } as Change;
}

/** The hub repeats keys and rows in its responses, and relies on their form to bound those. */
function isPlausible({ table, key, row }: Change): boolean {
    const parts = key.split("\n");
    const checks = KEY_PARTS[table];
    if (!row || parts.length !== checks.length || !checks.every((check, at) => check(parts[at]!))) return false;
    if (table === "blobs") return /^[0-9a-f-]{36}$/.test(row.file);
    return table !== "manifests" || (isManifestType(row.mediaType) && row.bytes.byteLength <= REQUESTS.manifest);
}
