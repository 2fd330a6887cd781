/** What a draft (for the snapshot's boot) and the final image share. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { IMAGE_FORMAT, type ImageManifest } from "../../../machine/image/image";
import { DISK_BYTES } from "../disk/ext4-layout";
import { LayeredDisk, type ChangedBlock } from "../formats/chunks";
import { addBytes, addFile } from "../formats/manifest-files";
import type { Stage } from "../stage-runner/stage";

/** Bytes in a chunk of the disk. */
const CHUNK_BYTES = 256 * 1024;
/** The zstd level for a draft and for a quick base, which come from this very computer. */
export const QUICK_LEVEL = 1;
/** Guest memory of the snapshot in MB. */
export const MEMORY = 512;

/**
 * `tsc=reliable`, no watchdogs: a tab can sleep, and then the clock jumps. `init_on_free`: freed pages are zeros, which
 * halves the snapshot. `dummy.numdummies=0`: no network card that nobody asked for. `random.trust_cpu`: no wait for
 * entropy; the page reseeds after a restore.
 */
export const COMMAND_LINE =
    "console=ttyS0 root=/dev/sda rw init=/sbin/drydock-init tsc=reliable mitigations=off random.trust_cpu=on nowatchdog rcupdate.rcu_cpu_stall_suppress=1 init_on_free=1 dummy.numdummies=0";

/** For Debian's kernel: turns off what kernel.config leaves out, as far as that is possible at boot. */
const DEBIAN_OPTIONS = [
    "acpi=off pnpbios=off nolapic nosmp nokaslr preempt=none psi=0 transparent_hugepage=never",
    "audit=0 lsm=capability init_on_alloc=0 hardened_usercopy=off randomize_kstack_offset=off cryptomgr.notests",
    "cgroup_disable=cpuset,hugetlb,rdma,misc,perf_event",
].join(" ");

export interface BootParts {
    emulator: Stage;
    bios: Stage;
    /** Debian's has an initrd. */
    kernel: Stage;
}

export interface ImageParts extends BootParts {
    disk: Stage;
}

/** `file`: as `writeExt4` writes it. */
export const openDisk = (file: string, changes: readonly ChangedBlock[] = []): Promise<LayeredDisk> =>
    LayeredDisk.open(file, CHUNK_BYTES, changes, DISK_BYTES);

type Boot = Pick<
    ImageManifest,
    "format" | "emulator" | "bios" | "vgaBios" | "kernel" | "initrd" | "commandLine" | "builtAt"
>;

export async function addBootParts(folder: string, parts: BootParts): Promise<Boot> {
    const initrd = join(parts.kernel.folder, "initrd");
    const identity = JSON.parse(await readFile(join(parts.emulator.folder, "version.json"), "utf8")) as {
        version: string;
    };
    return {
        format: IMAGE_FORMAT,
        emulator: {
            version: identity.version,
            module: await addFile(folder, join(parts.emulator.folder, "libv86.mjs")),
            wasm: await addFile(folder, join(parts.emulator.folder, "v86.wasm")),
        },
        bios: await addFile(folder, join(parts.bios.folder, "bios.bin")),
        vgaBios: await addFile(folder, join(parts.bios.folder, "vgabios-stdvga.bin")),
        kernel: await addFile(folder, join(parts.kernel.folder, "bzImage")),
        ...(existsSync(initrd)
            ? { initrd: await addFile(folder, initrd), commandLine: `${COMMAND_LINE} ${DEBIAN_OPTIONS}` }
            : { commandLine: COMMAND_LINE }),
        builtAt: new Date().toISOString(),
    };
}

export async function addTable(
    folder: string,
    table: Buffer,
    bytes: number,
    prefetch: number[],
): Promise<ImageManifest["disk"]> {
    return { bytes, chunkBytes: CHUNK_BYTES, table: await addBytes(folder, table, "chunks.bin"), prefetch };
}
