/** Runs the program of bare-pc.ts on a release's CPU until it waits, and keeps what the CPU adds to v86's state. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { AT, barePc } from "../bare-pc.ts";
import { load } from "./tree.mjs";

const { X86_64Processor } = await load("src/machine/v86/pc/x86-64-processor.ts");
const { TABLE_AREA } = await load("src/machine/cpu/layout.ts");
const { bytesOf } = await load("tests/integration/machine/cpu/test-machine.ts");

const { pc } = barePc(TABLE_AREA.end);
const processor = new X86_64Processor(pc, {});
const registers = {
    rip: AT.program,
    cr0: 0x8001_0033,
    cr3: AT.pageTables,
    cr4: 0x5_06a0,
    efer: 0xd01,
    xcr0: 7,
    mxcsr: 0x1f80,
    idtBase: 0xffff_fe00_0000_0000n,
    idtLimit: 0xfff,
    lstar: 0xffff_ffff_8100_0080n,
    kernelGsBase: 0x7f00_1234_5000,
};
processor.cpu.restore(Object.fromEntries(Object.entries(registers).map(([name, value]) => [name, bytesOf(value)])));
processor.skipTime(60_000);
for (let slice = 0; slice < 100; slice++) processor.cpu.run(100);
// as an object, because the list is nearly empty
writeFileSync(join(process.argv[3], "cpu-state.json"), `${JSON.stringify({ ...pc.get_state() })}\n`);
