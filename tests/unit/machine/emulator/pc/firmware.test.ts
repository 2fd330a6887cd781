import { expect, test } from "vitest";
import { Model } from "../../../../../src/machine/cpu/system/cpuid";
import { loadLinux } from "../../../../../src/machine/emulator/pc/firmware";
import { ENTRY, fakeKernel } from "./fake-kernel";
import { input, output, realPc, storeRax } from "./real-pc";

const MB = 1 << 20;

test("Linux finds its code, initrd, command line and memory map by the boot protocol", () => {
    const ram = Buffer.alloc(8 * MB);
    const initrd = new Uint8Array(5000).fill(7);
    const state = loadLinux(ram, { kernel: fakeKernel([1, 2, 3]), initrd, commandLine: "root=/dev/sda rw quiet" });
    const register = (name: string, index = 0) => Number(Buffer.from(state[name]!).readBigUInt64LE(8 * index));
    expect(register("rip")).toBe(ENTRY);
    expect(Buffer.from(state.model!).readUInt32LE()).toBe(Model.V3);
    expect([...ram.subarray(ENTRY, ENTRY + 3)]).toEqual([1, 2, 3]);

    const params = ram.subarray(register("gprs", 6));
    const field = (offset: number) => params.readUInt32LE(offset);
    expect(params.toString("latin1", 0x202, 0x206)).toBe("HdrS");
    expect(field(0x218) % 4096).toBe(0);
    expect(ram.subarray(field(0x218), field(0x218) + field(0x21c)).equals(initrd)).toBe(true);
    expect(ram.toString("latin1", field(0x228), field(0x228) + 16)).toBe("root=/dev/sda r\0");
    const ranges = Array.from({ length: params[0x1e8]! }, (_, at) =>
        [0, 8, 16].map(part => field(0x2d0 + 20 * at + part)),
    );
    expect(ranges).toEqual([
        [0, 0x9f000, 1],
        [MB, 7 * MB, 1],
    ]);
});

test.each([
    ["an empty file", new Uint8Array(0), 8, "not Linux for x86-64"],
    ["another format", new Uint8Array(4096), 8, "not Linux for x86-64"],
    ["a 32-bit kernel", fakeKernel([]).fill(0, 0x236, 0x237), 8, "not Linux for x86-64"],
    ["a kernel that is too large", fakeKernel([]), 3, "does not fit into 3 MB"],
])("%s is refused", (_, kernel, megabytes, reason) => {
    expect(() => loadLinux(new Uint8Array(megabytes * MB), { kernel, commandLine: "" })).toThrow(
        expect.objectContaining({ code: "image.wrong-format", message: expect.stringContaining(reason) }),
    );
});

test.each(["virtio_console", "virtio_net", "virtio_balloon"] as const)(
    "%s interrupts on the line that its PCI configuration names",
    async name => {
        const { pci_id: id } = (await realPc()).pc.devices[name]!.virtio;
        const readLine = [...output(0xcf8, 4, 0x8000_003c | (id << 8)), ...input(0xcfc, 1), ...storeRax(0x500)];
        const { pc, ram, runToEnd } = await realPc(readLine);
        runToEnd();
        const raised: number[] = [];
        pc.device_raise_irq = line => void raised.push(line);
        pc.devices.pci.raise_irq(id);
        expect(raised).toEqual([ram()[0x500]]);
        expect([10, 11]).toContain(raised[0]);
    },
);
