/** The published v86 with our CPU, running a few bytes of machine code in the place of Linux. */
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { onTestFinished, vi } from "vitest";
import { ChunkStore } from "../../../../../src/machine/emulator/disk/chunk-store";
import { GuestDisk } from "../../../../../src/machine/emulator/disk/guest-disk";
import type { V86, V86Module, V86Settings } from "../../../../../src/machine/v86/v86";
import { Emulator } from "../../../../../src/machine/emulator/worker/emulator";
import { BASE, fakeImage } from "../fake-image";
import { fakeKernel } from "./fake-kernel";

export const RAM_BYTES = 16 << 20;

const { V86: Published } = (await import("v86")) as unknown as V86Module;
const wasm = await WebAssembly.compile(await readFile(createRequire(import.meta.url).resolve("v86/build/v86.wasm")));

export const bytesOf = (size: number, value: number): number[] =>
    Array.from({ length: size }, (_, at) => (value >> (8 * at)) & 0xff);

/** mov dx, port; mov eax, value; out dx, al/ax/eax */
export const output = (port: number, size: number, value: number): number[] => [
    ...[0x66, 0xba, ...bytesOf(2, port), 0xb8, ...bytesOf(4, value)],
    ...(size === 1 ? [0xee] : size === 2 ? [0x66, 0xef] : [0xef]),
];

/** mov dx, port; in al/ax/eax, dx */
export const input = (port: number, size: number): number[] => [
    ...[0x66, 0xba, ...bytesOf(2, port)],
    ...(size === 1 ? [0xec] : size === 2 ? [0x66, 0xed] : [0xed]),
];

/** mov [address], rax */
export const storeRax = (address: number): number[] => [0x48, 0x89, 0x04, 0x25, ...bytesOf(4, address)];

export const HLT = 0xf4;

/** Without `code`, it waits for a state to be restored. */
export async function realPc(code?: number[]) {
    let v86!: V86;
    const image = fakeImage(16);
    const [onEnd, onUnknownInstruction, onDiskFailure] = [vi.fn(), vi.fn(), vi.fn()];
    const disk = new GuestDisk(new ChunkStore({ base: BASE, ...image }), onDiskFailure);
    const emulator = await Emulator.create({
        module: {
            V86: class extends Published {
                constructor(settings: V86Settings) {
                    super(settings);
                    v86 = this as V86;
                }
            },
        },
        wasm,
        cpu: "x86-64",
        memory: RAM_BYTES >> 20,
        disk,
        ...(code && { boot: { kernel: fakeKernel([...code, HLT]), commandLine: "" } }),
        portsOpen: true,
        ports: { output: () => undefined, accepted: () => undefined },
        onSerialByte: () => undefined,
        onEnd,
        onUnknownInstruction,
        crashed: new Promise<never>(() => undefined),
    });
    onTestFinished(() => emulator.destroy());
    const pc = v86.v86.cpu;
    return {
        emulator,
        pc,
        disk,
        image,
        onEnd,
        onUnknownInstruction,
        onDiskFailure,
        /** Until the guest has switched off or restarted. */
        runToEnd(): void {
            while (onEnd.mock.calls.length === 0) pc.main_loop();
        },
        ram(): Buffer {
            const { memory, at, bytes } = emulator.guestMemory;
            return Buffer.from(memory.buffer, at, bytes);
        },
    };
}
