/**
 * The record from which the engine puts a layer's tar together again, byte for byte, for `docker save` and `push`: all
 * of the archive but the files' content, and a checksum of each file. The format is that of vbatts/tar-split.
 */
import { gzipSync } from "fflate";
import { createCRC64, type IHasher } from "hash-wasm";
import { encodeText, toBase64, type Bytes } from "../../shared/bytes/bytes";

const [FILE, SEGMENT] = [1, 2];

/** Of CRC-64/GO-ISO, reflected. */
const POLYNOMIAL = "d800000000000000";

/** Takes the parts of an archive in their order. */
export class TarSplit {
    readonly #lines: string[] = [];

    private constructor(private readonly checksum: IHasher) {}

    static async create(): Promise<TarSplit> {
        return new TarSplit(await createCRC64(POLYNOMIAL));
    }

    /** Headers and padding. */
    addSegment(bytes: Uint8Array): void {
        this.#add({ type: SEGMENT, payload: toBase64(bytes) });
    }

    /** A piece of the entry that `endEntry` names next. */
    addContent(bytes: Uint8Array): void {
        this.checksum.update(bytes);
    }

    /** Also for an entry without content. */
    endEntry(name: string, size: number): void {
        this.#add({ type: FILE, name, size, payload: size > 0 ? toBase64(this.checksum.digest("binary")) : null });
        if (size > 0) this.checksum.init();
    }

    /** Not the host's gzip, which writes its system into the header: the VM's disk is the same on every host. */
    finish(): Bytes {
        return gzipSync(encodeText(this.#lines.join("")), { mtime: 0, level: 1 });
    }

    #add(record: object): void {
        this.#lines.push(`${JSON.stringify({ ...record, position: this.#lines.length })}\n`);
    }
}
