/** The same disk and kernel under qemu-system-x86_64 (TCG), for comparison on the same machine in the same run. */
import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, openSync, readFileSync, writeSync, ftruncateSync, closeSync, rmSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Duplex as NodeDuplex } from "node:stream";
import { ZSTDDecoder } from "zstddec";
import { connectAgent } from "../../src/machine/agent/connect";
import type { Agent } from "../../src/machine/agent/agent";
import type { Duplex } from "../../src/shared/bytes/duplex";
import { DrydockError } from "../../src/shared/errors";
import { toHex } from "../../src/shared/bytes/bytes";
import type { ImageManifest } from "../../src/machine/image/image";
import { createDocker } from "../../src/machine/docker/client";
import { engineAnswers } from "../../src/machine/guest/guest";
import { createInternet } from "../../src/sandbox/internet/router";
import { createFileBundle } from "../../src/image/store/file-bundle";
import { findProgram } from "../../src/shared/node/debian-packages";

const HASH_BYTES = 16;

/** These describe our PC. QEMU's has APICs and ACPI's timers, and its time stamp counter runs at the host's rate. */
const OUR_HARDWARE = /^(tsc_early_khz=\d+|acpi=off|nolapic|noapic|nosmp)$/;

/** Five levels of page tables, which our CPU lacks, would slow down each of QEMU's TLB misses. */
const CPU = "max,la57=off";

export interface QemuGuest {
    agent: Agent;
    pid: number;
    stop(): void;
}

/** Puts the chunks together into one sparse raw disk. */
async function assembleDisk(folder: string, manifest: ImageManifest, to: string): Promise<void> {
    const decoder = new ZSTDDecoder();
    await decoder.init();
    const table = readFileSync(join(folder, manifest.disk.table.path));
    const file = openSync(to, "w");
    ftruncateSync(file, manifest.disk.bytes);
    for (let at = 0, chunk = 0; at < table.length; at += HASH_BYTES, chunk++) {
        const hash = table.subarray(at, at + HASH_BYTES);
        if (hash.every(byte => byte === 0)) continue;
        const name = toHex(hash);
        const stored = readFileSync(join(folder, "disk", name.slice(0, 2), `${name}.zst`));
        writeSync(
            file,
            decoder.decode(stored, manifest.disk.chunkBytes),
            0,
            manifest.disk.chunkBytes,
            chunk * manifest.disk.chunkBytes,
        );
    }
    closeSync(file);
}

/** Throws "bench.no-qemu". */
export function findQemu(): string {
    const program = findProgram("qemu-system-x86_64");
    if (!program)
        throw new DrydockError(
            "bench.no-qemu",
            "qemu-system-x86_64 is not installed.",
            "Install Debian's package qemu-system-x86, or use --no-qemu.",
        );
    return program;
}

/** Boots the image cold under QEMU and connects to its agent over the same virtio port. */
export async function startQemu(folder: string, manifest: ImageManifest): Promise<QemuGuest> {
    const program = findQemu();
    const work = mkdtempSync(join(tmpdir(), "drydock-qemu-"));
    const disk = join(work, "disk.img");
    const path = join(work, "agent.sock");
    await assembleDisk(folder, manifest, disk);

    const options = manifest.commandLine.split(" ").filter(option => !OUR_HARDWARE.test(option));
    let connected!: (socket: Socket) => void;
    const socket = new Promise<Socket>(resolve => (connected = resolve));
    const server = createServer(connected).listen(path);
    const child = spawn(
        program,
        [
            ...[
                "-accel",
                "tcg",
                "-cpu",
                CPU,
                "-smp",
                "1",
                "-m",
                String(manifest.snapshot.memory),
                "-display",
                "none",
                "-no-reboot",
                "-serial",
                "none",
                "-monitor",
                "none",
                "-nodefaults",
            ],
            ...["-kernel", join(folder, manifest.kernel.path), "-append", options.join(" ")],
            ...(manifest.initrd ? ["-initrd", join(folder, manifest.initrd.path)] : []),
            ...["-drive", `file=${disk},format=raw,if=ide,cache=unsafe`],
            ...[
                "-device",
                "virtio-serial-pci,disable-modern=on",
                "-chardev",
                `socket,id=agent,path=${path}`,
                "-device",
                "virtserialport,chardev=agent,name=virtio-1",
            ],
        ],
        { stdio: ["ignore", "ignore", "inherit"] },
    );
    const stop = () => {
        child.kill("SIGKILL");
        server.close();
        if (existsSync(work)) rmSync(work, { recursive: true, force: true });
    };
    try {
        const died = new Promise<never>((_, reject) =>
            child.once("exit", code =>
                reject(new DrydockError("bench.qemu-died", `QEMU ended with status ${code}.`, "Its message is above.")),
            ),
        );
        died.catch(() => undefined); // after the race, this is the caller's own stop
        const port = NodeDuplex.toWeb(await Promise.race([socket, died])) as unknown as Duplex;
        // the guest needs a while to boot; anything sent before it has opened the port is lost, so ask until it answers
        const agent = await Promise.race([connectAgent(port, { timeout: 120_000 }), died]);
        agent.serve(createInternet(createFileBundle(folder)));
        await Promise.race([engineAnswers(createDocker(agent)), died]);
        return {
            agent,
            pid: child.pid!,
            stop: () => {
                agent.close();
                stop();
            },
        };
    } catch (thrown) {
        stop();
        throw thrown;
    }
}
