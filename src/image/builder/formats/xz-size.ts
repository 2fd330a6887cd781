/**
 * Our xz library has no limit on its output, and the version that can stream needs Node.js 22. This can go when Node.js 20
 * does. The sizes in the file's index are of no use: a decoder compares them only after it has decoded the data.
 */

/** Bytes of a stream's header, and of its footer. */
const FRAME = 12;
const CRC32 = 4;

const aligned = (offset: number): number => offset + (-offset & 3);

/** The most bytes that an .xz file can decompress to: the sum in its LZMA2 chunks' headers. Throws if it ends early. */
export function xzSize(file: Buffer): number {
    let at = 0;
    let size = 0;

    function readInteger(): number {
        let value = 0;
        for (let weight = 1; ; weight *= 0x80) {
            const byte = file.readUInt8(at++);
            value += (byte & 0x7f) * weight;
            if (byte < 0x80) return value;
        }
    }

    function readChunks(): void {
        for (let control: number; (control = file.readUInt8(at++)) !== 0;) {
            const low = file.readUInt16BE(at) + 1;
            const isCompressed = control >= 0x80;
            size += isCompressed ? ((control & 0x1f) << 16) + low : low;
            // from 0xc0 on, a byte of properties follows the two sizes
            at += isCompressed ? (control >= 0xc0 ? 5 : 4) + file.readUInt16BE(at + 2) + 1 : 2 + low;
        }
    }

    while (at < file.length) {
        const checkType = file.readUInt8(at + 7) & 0x0f;
        const checkBytes = checkType === 0 ? 0 : 4 << Math.floor((checkType - 1) / 3);
        at += FRAME;
        // a block begins with the size of its header, and the index with 0
        while (file.readUInt8(at) !== 0) {
            at += (file.readUInt8(at) + 1) * 4;
            readChunks();
            at = aligned(at) + checkBytes;
        }
        at++;
        for (let integers = 2 * readInteger(); integers > 0; integers--) readInteger();
        at = aligned(at) + CRC32 + FRAME;
        while (file[at] === 0) at++; // padding before the next stream
    }
    return size;
}
