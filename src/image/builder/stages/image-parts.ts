/** What a draft (for the snapshot's boot) and the final image share. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { IMAGE_FORMAT, type ImageManifest } from "../../../machine/image/image";
import { DISK_BYTES } from "../disk/ext4-layout";
import { HASH_BYTES, LayeredDisk, type ChangedBlock } from "../formats/chunks";
import { addBytes, addFile } from "../formats/manifest-files";
import type { Stage } from "../stage-runner/stage";

/** Bytes in a chunk of the disk. */
const CHUNK_BYTES = 256 * 1024;
/** The zstd level for a draft, and for a base until it is compressed for the network. */
export const QUICK_LEVEL = 1;
/** Guest memory of the snapshot in MB. */
export const MEMORY = 512;

const COMMAND_LINE = [
    "console=ttyS0 root=/dev/sda rw init=/sbin/drydock-init",
    // the VM's hardware: one CPU whose counter runs at 1 GHz, a PIC and a PIT
    "acpi=off nolapic noapic nosmp no_timer_check tsc_early_khz=1000000",
    // a tab can sleep, and then the clock jumps
    "tsc=reliable nowatchdog rcupdate.rcu_cpu_stall_suppress=1",
    // no wait for entropy; the page reseeds after a restore
    "random.trust_cpu=on",
    // freed pages are zeros, which halves the snapshot
    "init_on_free=1 init_on_alloc=0",
    // what costs an emulated CPU instructions or memory, and serves no lesson
    "mitigations=off nokaslr preempt=none psi=0 transparent_hugepage=never audit=0 lsm=capability",
    "hardened_usercopy=off randomize_kstack_offset=off cryptomgr.notests",
    "cgroup_disable=cpuset,hugetlb,rdma,misc,perf_event",
].join(" ");

export interface BootParts {
    emulator: Stage;
    kernel: Stage;
}

export interface ImageParts extends BootParts {
    disk: Stage;
}

/** `file`: as `writeExt4` writes it. */
export const openDisk = (file: string, changes: readonly ChangedBlock[] = []): Promise<LayeredDisk> =>
    LayeredDisk.open(file, CHUNK_BYTES, changes, DISK_BYTES);

type Boot = Pick<ImageManifest, "format" | "emulator" | "kernel" | "initrd" | "commandLine" | "builtAt">;

export async function addBootParts(folder: string, parts: BootParts): Promise<Boot> {
    const identity = JSON.parse(await readFile(join(parts.emulator.folder, "version.json"), "utf8")) as {
        version: string;
    };
    return {
        format: IMAGE_FORMAT,
        emulator: {
            version: identity.version,
            cpu: "x86-64",
            module: await addFile(folder, join(parts.emulator.folder, "libv86.mjs")),
            wasm: await addFile(folder, join(parts.emulator.folder, "v86.wasm")),
        },
        kernel: await addFile(folder, join(parts.kernel.folder, "bzImage")),
        initrd: await addFile(folder, join(parts.kernel.folder, "initrd")),
        commandLine: COMMAND_LINE,
        builtAt: new Date().toISOString(),
    };
}

export async function addTable(
    folder: string,
    table: Buffer,
    bytes: number,
    prefetch: number[],
): Promise<ImageManifest["disk"]> {
    // the first prompt waits for the table, and most of the disk is empty
    const used = table.subarray(0, Math.ceil((table.findLastIndex(byte => byte !== 0) + 1) / HASH_BYTES) * HASH_BYTES);
    return { bytes, chunkBytes: CHUNK_BYTES, table: await addBytes(folder, used, "chunks.bin"), prefetch };
}
