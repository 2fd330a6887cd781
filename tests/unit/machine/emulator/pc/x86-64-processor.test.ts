import { expect, test } from "vitest";
import { readPieces, SavedState } from "../../../../../src/machine/emulator/saved-state";
import { ENTRY } from "./fake-kernel";
import { bytesOf, input, output, RAM_BYTES, realPc, storeRax } from "./real-pc";

const [FLAG, RESULT] = [0x500, 0x600];

/** cmp byte [FLAG], 0; je back */
const AWAIT_FLAG = [0x80, 0x3c, 0x25, ...bytesOf(4, FLAG), 0, 0x74, 0xf6];
/** rdtsc; shl rdx, 32; or rax, rdx */
const READ_CLOCK = [0x0f, 0x31, 0x48, 0xc1, 0xe2, 0x20, 0x48, 0x09, 0xd0];
const HOUR = 3_600_000;

test("another PC resumes a saved state with its registers, interrupt controller and clock", async () => {
    const first = await realPc([
        ...output(0x21, 1, 0xa5),
        ...[0x49, 0xbf, 1, 2, 3, 4, 5, 6, 7, 8], // mov r15, …
        ...AWAIT_FLAG,
        ...[0x4c, 0x89, 0xf8, ...storeRax(RESULT)], // mov rax, r15
        ...[...input(0x21, 1), ...storeRax(RESULT + 8)],
        ...[...READ_CLOCK, ...storeRax(RESULT + 16)],
    ]);
    first.emulator.processor.skipTime(HOUR);
    while (first.emulator.processor.instructions < 100) first.pc.main_loop();

    const { emulator, ram, runToEnd, onEnd } = await realPc();
    await emulator.restore(new SavedState(readPieces([await first.emulator.save()])));
    ram()[FLAG] = 1;
    runToEnd();
    expect([...ram().subarray(RESULT, RESULT + 9)]).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 0xa5]);
    expect(Math.floor(Number(ram().readBigUInt64LE(RESULT + 16)) / 1e6 / HOUR)).toBe(1);
    expect(onEnd.mock.calls[0]![0].message).toContain("switched off");
});

test.each(["write_blob", "write16", "write32"] as const)(
    "code that a device changes by %s is translated again",
    async how => {
        // jmp $; two nops
        const { emulator, pc, runToEnd, onEnd } = await realPc([0xeb, 0xfe, 0x90, 0x90]);
        while (emulator.processor.translations === 0) pc.main_loop();
        if (how === "write_blob") pc.write_blob(Uint8Array.of(0x90, 0x90), ENTRY);
        else pc[how](ENTRY, 0x9090_9090);
        runToEnd();
        expect(onEnd).toHaveBeenCalledOnce();
    },
);

test("a state of a newer format is refused", async () => {
    const { emulator } = await realPc([]);
    const state = Buffer.from(await emulator.save());
    state.write("2", state.indexOf('format\\":1') + 'format\\":'.length);
    await expect(emulator.restore(new SavedState(readPieces([state])))).rejects.toThrow("unknown format 2");
});

test("devices reach nothing beyond RAM", async () => {
    const { emulator, pc, ram } = await realPc([]);
    const { memory, at } = emulator.guestMemory;
    const outside = () =>
        Buffer.concat([new Uint8Array(memory.buffer, 0, at), new Uint8Array(memory.buffer, at + RAM_BYTES)]);
    const before = outside();
    for (const address of [RAM_BYTES, 0x7fff_ffff, 0xe000_0000, -at, -2, RAM_BYTES - 1]) {
        pc.zero_memory(address, -1);
        pc.write16(address, 0x5555);
        pc.write32(address, 0x5555_5555);
        pc.write_blob(new Uint8Array(4096).fill(0x55), address);
    }
    expect(outside().equals(before)).toBe(true);
    expect(ram().at(-1)).toBe(0x55);
    expect([pc.read16(RAM_BYTES - 1), pc.read32s(-8), [...pc.read_blob(RAM_BYTES - 1, 100)]]).toEqual([
        0xff55,
        -1,
        [0x55],
    ]);
});

test("an unknown instruction is reported, and without a handler the guest restarts", async () => {
    const { runToEnd, onEnd, onUnknownInstruction } = await realPc([0x0f, 0x38, 0xf6, 0xc0]);
    runToEnd();
    expect([...onUnknownInstruction.mock.calls[0]![0]].slice(0, 3)).toEqual([0x0f, 0x38, 0xf6]);
    expect(onEnd.mock.calls[0]![0].message).toContain("restarted");
});
