import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { requirePip } from "../../stage-runner/host-packages";
import { run } from "../../stage-runner/program";
import type { StageContext } from "../../stage-runner/stage";

/** Offsets in the setup header: see the kernel's documentation, arch/x86/boot. */
const [SETUP_SECTORS, CODE32_START, PAYLOAD_OFFSET, PAYLOAD_LENGTH] = [0x1f1, 0x214, 0x248, 0x24c];
/** Where a boot loader puts what follows the setup code. */
const LOADED_AT = 0x100000;
const PT_LOAD = 1;

/** In place. Our xz library lacks the filter for x86 code; a Python that was built without lzma leaves the file as it is. */
const UNXZ = `
import importlib.util, pathlib, sys
if importlib.util.find_spec("_lzma"):
    import lzma
    file = pathlib.Path(sys.argv[1])
    file.write_bytes(lzma.decompress(file.read_bytes()))
`;

/**
 * The same 32-bit kernel as a bzImage that need not decompress itself, which takes the emulator 2,400 M instructions. It
 * has 30 MB, half of them zeros up to the kernel's own address, so it suits only a boot on this computer. Resolves to
 * `image` itself if it cannot be unpacked here.
 */
export async function unpackBzImage(image: Buffer, context: StageContext): Promise<Buffer> {
    const setup = Buffer.from(image.subarray(0, (image[SETUP_SECTORS]! + 1) * 512));
    const start = setup.length + setup.readUInt32LE(PAYLOAD_OFFSET);
    const payload = join(context.out, "vmlinux");
    // it ends with its unpacked size
    await writeFile(payload, image.subarray(start, start + setup.readUInt32LE(PAYLOAD_LENGTH) - 4));
    await run(requirePip(), ["-c", UNXZ, payload], context);
    const elf = await readFile(payload);
    await rm(payload);
    if (elf.toString("latin1", 1, 4) !== "ELF") return image;

    const [table, entryBytes, entries] = [elf.readUInt32LE(28), elf.readUInt16LE(42), elf.readUInt16LE(44)];
    const segments = Array.from({ length: entries }, (_, index) => elf.subarray(table + index * entryBytes))
        .filter(header => header.readUInt32LE(0) === PT_LOAD)
        .map(header => ({
            at: header.readUInt32LE(12) - LOADED_AT, // p_paddr
            bytes: elf.subarray(header.readUInt32LE(4), header.readUInt32LE(4) + header.readUInt32LE(16)),
        }));
    const memory = Buffer.alloc(Math.max(...segments.map(({ at, bytes }) => at + bytes.length)));
    for (const { at, bytes } of segments) bytes.copy(memory, at);
    setup.writeUInt32LE(elf.readUInt32LE(24), CODE32_START); // e_entry, a physical address
    return Buffer.concat([setup, memory]);
}
