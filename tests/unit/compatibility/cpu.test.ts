import { readFileSync } from "node:fs";
import { describe, expect, test, vi } from "vitest";
import { TABLE_AREA } from "../../../src/machine/cpu/layout";
import { X86_64Processor } from "../../../src/machine/emulator/pc/x86-64-processor";
import { AT, barePc } from "./bare-pc";
import { fixture, releasesWith } from "./releases";

function restored(release: string) {
    const state: unknown[] = Object.assign([], JSON.parse(readFileSync(fixture(release, "cpu-state.json"), "utf8")));
    const { pc, ram } = barePc(TABLE_AREA.end);
    const { cpu } = new X86_64Processor(pc, { onEnd: vi.fn(), onUnknownInstruction: vi.fn() });
    pc.set_state(state);
    return { state, pc, ram, cpu };
}

describe.each(releasesWith("cpu-state.json"))("the CPU's state of %s", release => {
    test("is restored whole, and its clock continues", () => {
        const { state, pc } = restored(release);
        const [then, now] = [state, pc.get_state()].map(list => JSON.parse(list[120] as string));
        expect(now).toMatchObject({ registers: then.registers, pic: then.pic });
        expect(BigInt(now.timestamp)).toBeGreaterThan(BigInt(then.timestamp));
    });

    test("keeps the CPU model that its guest booted with, which is zero if it names none", () => {
        const { state, pc } = restored(release);
        const [then, now] = [state, pc.get_state()].map(list => JSON.parse(list[120] as string));
        expect(now.registers.model).toBe(then.registers.model ?? "00000000");
    });

    test("resumes its program, with the registers, the carry flag and the PIC's mask", () => {
        const { cpu, ram } = restored(release);
        ram[AT.proceed] = 1;
        for (let slice = 0; slice < 100 && cpu.activity === "running"; slice++) cpu.run(100);
        expect(cpu.activity).toBe("stopped");
        expect(ram.readBigUInt64LE(AT.results)).toBe(2n * 0x0123_4567_89ab_cdefn + 1n);
        expect([ram.readDoubleLE(AT.results + 8), ram[AT.results + 16]]).toEqual([Math.PI, 0xfa]);
    });
});
