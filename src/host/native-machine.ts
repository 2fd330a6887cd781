/**
 * The guest without the emulator: the image's own programs (agent, containerd, dockerd, everything on its disk), run by
 * this computer's processor in namespaces of their own. What takes the emulated processor a minute takes a second, so an
 * author can try a lesson often. It needs Linux on x86-64 and root.
 *
 * It proves less than the real machine: the kernel is this computer's, with more memory and other limits, and nothing
 * is slow. So tests and the last word on a lesson belong to the real one.
 */
import { spawn, type ChildProcess } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, open, readFile, rename, rm, truncate } from "node:fs/promises";
import { join } from "node:path";
import { Duplex as NodeDuplex } from "node:stream";
import { fileURLToPath } from "node:url";
import type { Duplex } from "../base/duplex";
import { DrydockError } from "../base/errors";
import { Store } from "../base/store";
import { chunkPath, ChunkTable } from "../vm/disk/chunk-table";
import { baseIdOf } from "../vm/image/base";
import { decodeFrame } from "../vm/image/zstd";
import type { Machine, MachineState } from "../vm/machine";
import { stagesFolder } from "./cache";
import type { BuiltImage } from "./current-image";

const SCRIPT = fileURLToPath(new URL("./native-guest.sh", import.meta.url));

/** Lines of the script's complaints that an error shows. */
const TAIL = 8;

export const canRunNatively = (): boolean =>
    process.getuid?.() === 0 && process.platform === "linux" && process.arch === "x64";

/** Rejects with "native.not-root" or "native.failed" at its start. */
export function createNativeMachine(image: BuiltImage): Machine {
    const state = new Store<MachineState>({ kind: "off" });
    let child: ChildProcess | undefined;
    let port: Duplex | undefined;
    let ended: Promise<void> = Promise.resolve();
    const cannot = (what: string) =>
        Promise.reject(new DrydockError("native.cannot", `A guest without emulator cannot ${what}.`, ""));
    return {
        get state() {
            return state.state;
        },
        subscribe: listener => state.subscribe(listener),
        async start(signal) {
            if (!canRunNatively())
                throw new DrydockError(
                    "native.not-root",
                    "The guest's programs can run here only as root, on Linux for x86-64.",
                    "Run the command with sudo, or without --native.",
                );
            const disk = await diskOf(image);
            signal?.throwIfAborted();
            const namespaces = ["--mount", "--net", "--pid", "--uts", "--ipc", "--fork", "--kill-child"];
            const started = spawn("unshare", [...namespaces, SCRIPT, disk], {
                stdio: ["ignore", "ignore", "pipe", "pipe"],
            });
            child = started;
            const said: string[] = [];
            started.stderr!.on("data", (text: Buffer) => said.push(...text.toString().trimEnd().split("\n")));
            const link = started.stdio[3] as unknown as NodeDuplex;
            link.on("error", () => undefined); // the end of the process, which is reported below
            port = NodeDuplex.toWeb(link) as unknown as Duplex;
            state.set({ kind: "running", from: "cold" });
            ended = new Promise(resolve =>
                started.once("close", code => {
                    if (state.state.kind === "running")
                        state.set({
                            kind: "failed",
                            error: new DrydockError(
                                "native.failed",
                                `The guest's programs ended with status ${code}: ${said.slice(-TAIL).join("; ")}`,
                                "Run the command without --native.",
                            ),
                        });
                    resolve();
                }),
            );
        },
        port(number) {
            if (number !== 1 || !port) throw new Error("a guest without emulator has one port, once it has started");
            return port;
        },
        prefetch: () => undefined,
        forgetCode: () => undefined,
        skipTime: () => {
            throw new Error("A native guest has the host's clock, which cannot skip.");
        },
        statistics: () =>
            Promise.resolve({
                instructions: 0,
                compiledModules: 0,
                precompiledPages: 0,
                fetchedBytes: 0,
                diskChunksFetched: 0,
                diskBytesWritten: 0,
                standstill: 0,
            }),
        keep: () => cannot("be kept"),
        save: () => cannot("be saved"),
        async stop() {
            state.set({ kind: "stopped" });
            child?.kill("SIGKILL"); // unshare takes the namespaces with it
            await ended;
        },
    };
}

const disks = new Map<string, Promise<string>>();

/** The image's disk as one file, made once for each base; machines that start together wait for the same one. */
function diskOf(image: BuiltImage): Promise<string> {
    const path = join(stagesFolder(), `native-disk-${baseIdOf(image.manifest)}`, "disk.img");
    if (existsSync(path)) return Promise.resolve(path);
    const making = disks.get(path) ?? unpackDisk(image, path).finally(() => disks.delete(path));
    disks.set(path, making);
    return making;
}

async function unpackDisk({ folder, manifest: { disk } }: BuiltImage, path: string): Promise<string> {
    const part = `${path}.${process.pid}.part`;
    await mkdir(join(path, ".."), { recursive: true });
    console.error("Unpacking the VM's disk (once for each base) ...");
    const file = await open(part, "w");
    try {
        await truncate(part, disk.bytes);
        const table = new ChunkTable(await readFile(join(folder, disk.table.path)), disk.chunkBytes);
        for (let chunk = 0; chunk < table.length; chunk++) {
            const hash = table.hash(chunk);
            if (hash === undefined) continue;
            const bytes = await decodeFrame(await readFile(join(folder, chunkPath(hash))), disk.chunkBytes);
            await file.write(bytes, 0, bytes.length, chunk * disk.chunkBytes);
        }
        await file.close();
        await rename(part, path);
    } catch (thrown) {
        await file.close();
        await rm(part, { force: true });
        throw thrown;
    }
    return path;
}
