/** Drivers with mistakes, on v86's real devices. */
import { createHash } from "node:crypto";
import { afterEach, beforeEach, expect, test, vi, type MockInstance } from "vitest";
import { readPieces, SavedState } from "../../../../src/machine/emulator/saved-state";
import { randomNumbers } from "../emulator/fake-image";
import { input, output, RAM_BYTES, realPc, storeRax } from "../emulator/pc/real-pc";

const [DESCRIPTORS, AVAILABLE, USED] = [0x40_0000, 0x41_0000, 0x42_0000];
/** The first ports of each device's common configuration; its notifications are 0x100 higher. */
const VIRTIO = { console: 0xb800, network: 0xc800, balloon: 0xd800 };
const [ATA, BUS_MASTER] = [0x1f0, 0xb400];

let warn: MockInstance;
beforeEach(() => void (warn = vi.spyOn(console, "warn").mockImplementation(() => undefined)));
afterEach(() => warn.mockRestore());

/** Sets up queue 1, through which all three devices take data from the guest, and notifies it. */
const notify = (base: number, used = USED): number[] => [
    ...output(base + 22, 2, 1),
    ...output(base + 32, 4, DESCRIPTORS),
    ...output(base + 40, 4, AVAILABLE),
    ...output(base + 48, 4, used),
    ...output(base + 0x100 + (base === VIRTIO.balloon ? 0 : 2), 2, 1),
];

/** Reads one sector by DMA, with the table at DESCRIPTORS. */
const READ_SECTOR = [
    ...output(BUS_MASTER, 1, 0),
    ...output(BUS_MASTER + 4, 4, DESCRIPTORS),
    ...[1, 0, 0, 0, 0xe0, 0xc8].flatMap((value, at) => output(ATA + 2 + at, 1, value)),
    ...output(BUS_MASTER, 1, 9),
];

test("an access at which a device throws is ignored, with one warning", async () => {
    const writeToAbsentFunction = [...output(0xcf8, 4, 0x8000_ff00), ...output(0xcfc, 1, 1)];
    const { runToEnd, onEnd } = await realPc([...writeToAbsentFunction, ...writeToAbsentFunction]);
    runToEnd();
    expect(onEnd.mock.calls[0]![0].message).toContain("switched off");
    expect(warn.mock.calls).toEqual([[expect.stringContaining("port 0xcfc"), expect.any(TypeError)]]);
});

test.each(Object.entries(VIRTIO))("the %s takes an ordinary request, and refuses one of gigabytes", async (_, base) => {
    for (const [bytes, replies] of [
        [4096, 1],
        [2 ** 31 - 1, 0],
        [2 ** 32 - 1, 0],
    ] as const) {
        const { ram, runToEnd } = await realPc(notify(base));
        ram().writeUInt32LE(bytes, DESCRIPTORS + 8);
        ram().writeUInt16LE(1, AVAILABLE + 2);
        runToEnd();
        expect(ram().readUInt16LE(USED + 2)).toBe(replies);
    }
});

test("a ring whose replies are new requests comes to an end", async () => {
    const { ram, runToEnd } = await realPc(notify(VIRTIO.console, AVAILABLE));
    ram().writeUInt16LE(1, AVAILABLE + 2);
    runToEnd();
    expect(warn.mock.calls).toEqual([[expect.any(String), expect.any(RangeError)]]);
});

test("a full queue of circular descriptor chains comes to an end", async () => {
    const { ram, runToEnd } = await realPc(notify(VIRTIO.network));
    ram().writeUInt16LE(1, DESCRIPTORS + 12); // its next descriptor is itself
    ram().writeUInt16LE(0xffff, AVAILABLE + 2);
    runToEnd();
    expect(warn.mock.calls).toEqual([[expect.any(String), expect.any(RangeError)]]);
});

test("a DMA table without an end stops at its 64 KB boundary", async () => {
    const { pc, ram, disk, image, runToEnd } = await realPc(READ_SECTOR);
    ram().writeUInt32LE(0x50_0000, DESCRIPTORS);
    const write = vi.spyOn(pc, "write_blob");
    runToEnd();
    await disk.settled();
    expect(ram().subarray(0x50_0000, 0x50_0200).equals(image.content.subarray(0, 512))).toBe(true);
    expect(write).toHaveBeenCalledTimes(8192);
});

test("a loop of slow port accesses does not keep the thread, and its instructions count once", async () => {
    const access = output(0x3f8, 1, 0);
    const { emulator, pc } = await realPc([...access, 0xeb, 0xfe - access.length]);
    let now = performance.now();
    const clock = vi.spyOn(performance, "now").mockImplementation(() => now);
    const write = vi.spyOn(pc.io, "port_write8").mockImplementation(() => void (now += 50));
    pc.main_loop();
    clock.mockRestore();
    expect(write).toHaveBeenCalledOnce();
    expect(emulator.processor.instructions).toBe(3);
});

test("a serial port in loopback mode keeps only a few bytes", async () => {
    const send = Array.from({ length: 1000 }, () => output(0x3f8, 1, 65)).flat();
    const { pc, runToEnd } = await realPc([...output(0x3fc, 1, 0x10), ...send]);
    runToEnd();
    expect(pc.devices.uart0.input).toHaveLength(256);
});

test.each(Object.entries({ graphics: 0x3cc, sound: 0x22e, floppy: 0x3f4, DMA: 0x87, printer: 0x379 }))(
    "there is no %s controller",
    async (_, port) => {
        const { ram, runToEnd } = await realPc([...input(port, 1), ...storeRax(0x500)]);
        runToEnd();
        expect(ram()[0x500]).toBe(0xff);
    },
);

test.each(Array.from({ length: Number(process.env.DRYDOCK_SEEDS ?? 1) }, (_, seed) => seed))(
    "after random accesses to every port, the PC can be saved and restored (seed %i)",
    async seed => {
        const random = randomNumbers(seed);
        const below = (limit: number): number => Math.floor(random() * limit);
        const oneOf = (values: number[]): number => values[below(values.length)]!;
        const ports = (await realPc()).pc.io.ports.flatMap(({ device }, port) => (device ? [port] : []));
        const access = (): number[] => {
            const [port, size] = [oneOf(ports), oneOf([1, 2, 4])];
            const value = oneOf([below(4), below(256), below(RAM_BYTES), below(2 ** 32), -1, 0xc8, 0xca, 0x25, 0xa0]);
            return random() < 0.2 ? input(port, size) : output(port, size, value);
        };
        const { emulator, pc, ram, disk, runToEnd, onDiskFailure } = await realPc(
            Array.from({ length: 50_000 }, access).flat(),
        );
        ram().set(
            createHash("shake256", { outputLength: 8 << 20 })
                .update(String(seed))
                .digest(),
            8 << 20,
        );
        pc.reboot_internal = () => undefined;
        runToEnd();
        emulator.ports.input(1, new Uint8Array(10_000));
        await disk.settled();
        expect(emulator.processor.instructions).toBeGreaterThan(100_000);
        expect(onDiskFailure).not.toHaveBeenCalled();
        await (await realPc()).emulator.restore(new SavedState(readPieces([await emulator.save()])));
    },
);
