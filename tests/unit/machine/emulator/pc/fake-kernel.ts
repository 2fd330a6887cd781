import type { Bytes } from "../../../../../src/shared/bytes/bytes";

export const KERNEL_AT = 0x20_0000;
export const ENTRY = KERNEL_AT + 0x200;

/** A bzImage with one setup sector, and `code` at its 64-bit entry point. It needs 2 MB to start. */
export function fakeKernel(code: readonly number[]): Bytes {
    const file = Buffer.alloc(1024 + 0x200 + code.length);
    file[0x1f1] = 1;
    file[0x201] = 0x6a;
    file.write("HdrS", 0x202);
    file.writeUInt16LE(1, 0x236);
    file.writeUInt32LE(15, 0x238); // the longest command line
    file.writeUInt32LE(KERNEL_AT, 0x258);
    file.writeUInt32LE(2 << 20, 0x260);
    file.set(code, 1024 + 0x200);
    return new Uint8Array(file);
}
