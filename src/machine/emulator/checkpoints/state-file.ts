import { decodeText, encodeText, type Bytes } from "../../../shared/bytes/bytes";
import { deflate, inflate } from "../../image/deflate";
import type { PointState } from "./draft";
import type { Unreadable } from "../../checkpoints";
import { seal, unseal } from "./sealed";

/** Version 1 is the same without the first line. It cannot be mistaken for one: no deflate stream begins with "v". */
const VERSION = 2;
const FIRST_LINE = /^version (\d{1,6})\n/;
const FIRST_LINE_BYTES = 16;

const bytesOf = ({ buffer }: Uint32Array<ArrayBuffer>): Bytes => new Uint8Array(buffer);

/** Tables first: they have to begin at a multiple of four bytes. */
export async function writeState({ devices, memory, disk }: PointState): Promise<Bytes> {
    const sizes = Uint32Array.of(memory.length, disk.length);
    const raw = await new Blob([sizes, bytesOf(memory), bytesOf(disk), devices]).arrayBuffer();
    return seal([encodeText(`version ${VERSION}\n`), await deflate(new Uint8Array(raw))]);
}

export async function readState(file: Bytes): Promise<PointState | Unreadable> {
    const content = await unseal(file);
    if (!content) return "damaged";
    const [line = "", version = "1"] = FIRST_LINE.exec(decodeText(content.subarray(0, FIRST_LINE_BYTES))) ?? [];
    if (Number(version) > VERSION) return "newer";
    const { buffer } = await inflate(content.subarray(line.length));
    const [memory, disk] = new Uint32Array(buffer, 0, 2) as unknown as [number, number];
    const diskAt = 8 + 4 * memory;
    return {
        memory: new Uint32Array(buffer, 8, memory),
        disk: new Uint32Array(buffer, diskAt, disk),
        devices: new Uint8Array(buffer.slice(diskAt + 4 * disk)),
    };
}
