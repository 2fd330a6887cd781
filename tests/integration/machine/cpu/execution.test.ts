// @debian binutils-x86-64-linux-gnu
/** A run's result does not depend on how it is interrupted, or on what the code cache holds. */
import { expect, onTestFinished, test, vi } from "vitest";
import type { CodeBudget } from "../../../../src/machine/cpu/execution/code-cache";
import { REGION } from "../../../../src/machine/cpu/execution/dispatcher";
import { Mode } from "../../../../src/machine/cpu/state";
import { Linker } from "../../../../src/machine/cpu/wasm/linker";
import { PAGE } from "./case";
import { assembly, expectSameEnd, ScenarioMachine, VECTOR, type End, type Setup } from "./scenario";
import { ARENA_FRAMES, AT, bytesOf, EAGER, INTERPRETED, numberOf } from "./test-machine";

const PAGES = 24;
const ROUTINES = 6;

/** Has lazy flags, x87's stack, AVX and a string instruction in use at any moment, and calls code in many pages. */
const WORK = assembly(
    `fld1; fldpi; mov r8d, 12; mov r10, 0x9e3779b97f4a7c15; vcvtsi2sd xmm1, xmm1, r10; vinsertf128 ymm1, ymm1, xmm1, 1
    round: mov r9d, ARENA + ${8 * PAGE}
    page: mov ebx, ${ROUTINES - 1}
    routine: imul edx, ebx, 32; add rdx, r9; cmp rax, r10; call rdx; rcl rax, 1; dec ebx; jns routine
    fadd st, st(1); vaddpd ymm0, ymm0, ymm1; mov edi, DATA + ${PAGE - 20}; mov ecx, 5; rep stosq
    add r9d, ${PAGE}; cmp r9d, ARENA + ${(8 + PAGES) * PAGE}; jb page; dec r8d; jnz round
    fbstp [DATA]; int3`,
    Mode.User,
);

const ROUTINE = assembly("adc rax, 0x12345678; imul rax, r10; inc rsi; ret", Mode.User).bytes;

/** Each routine adds a constant of its own. */
const WITH_PAGES: Setup = {
    prepare(ram) {
        for (let page = 0; page < PAGES; page++) {
            const frame = AT.free + page * PAGE;
            ram.set(bytesOf(frame | 5), AT.userTable + 8 * (8 + page));
            for (let number = 0; number < ROUTINES; number++)
                ram.set(Uint8Array.from(ROUTINE).fill(ROUTINES * page + number, 2, 3), frame + 32 * number);
        }
    },
};

const expected: End = new ScenarioMachine(INTERPRETED).run(WORK, Mode.User, WITH_PAGES);

test("the work calls every routine", () => {
    expect(expected).toMatchObject({ vector: VECTOR.bp, rsi: BigInt(12 * PAGES * ROUTINES) });
});

test("a run can be saved at any moment, and restored on another CPU", () => {
    const pair = [new ScenarioMachine(EAGER), new ScenarioMachine({ threshold: 3, delay: 20 })];
    for (const scenario of pair) scenario.start(WORK, Mode.User, WITH_PAGES);
    let moves = 0;
    for (; pair[0]!.machine.cpu.run(1 + (moves % 50)) === "running"; moves++, pair.reverse()) {
        const [from, to] = pair.map(scenario => scenario.machine);
        to!.ram.set(from!.ram.subarray(0, AT.free));
        to!.cpu.restore(structuredClone(from!.cpu.save()));
    }
    expect(moves).toBeGreaterThan(300);
    expectSameEnd(pair[0]!.finish(WORK), expected);
});

const AMPLE: CodeBudget = { pages: 100, regions: 1000, bytes: 1 << 20, modules: 1000 };

test.each<[keyof CodeBudget, CodeBudget]>([
    ["pages", { ...AMPLE, pages: 1 }],
    ["pages", { ...AMPLE, pages: 20 }],
    ["regions", { ...AMPLE, regions: 10 }],
    ["bytes", { ...AMPLE, bytes: 8000 }],
    ["modules", { ...AMPLE, modules: 5 }],
])("the code cache evicts to stay within its %s: %o", (scarce, budget) => {
    const scenario = new ScenarioMachine(EAGER, { budget });
    const { cpu } = scenario.machine;
    const peak: CodeBudget = { pages: 0, regions: 0, bytes: 0, modules: 0 };
    scenario.start(WORK, Mode.User, WITH_PAGES);
    while (cpu.run(100) === "running")
        for (const name of ["pages", "regions", "bytes", "modules"] as const)
            peak[name] = Math.max(peak[name], cpu.codeUsage[name]);
    expectSameEnd(scenario.finish(WORK), expected);
    expect(peak.pages).toBeLessThanOrEqual(budget.pages);
    expect(peak.regions).toBeLessThanOrEqual(budget.regions);
    expect(peak.modules).toBeLessThanOrEqual(budget.modules);
    // a module's size is known only when it has been made, so the last one may go beyond
    expect(peak.bytes).toBeLessThanOrEqual(budget.bytes + 4000);
    expect(peak[scarce]).toBeGreaterThan(0.8 * budget[scarce]);
    cpu.forgetCode();
    expect(cpu.codeUsage).toEqual({ pages: 0, regions: 0, bytes: 0, modules: 0 });
});

test("the guest goes on when the engine has no room for further regions", () => {
    const failures: unknown[] = [];
    const scenario = new ScenarioMachine(EAGER, { onFailedCompilation: thrown => failures.push(thrown) });
    const { compile } = Linker.prototype;
    const full = vi.spyOn(Linker.prototype, "compile").mockImplementation(function (this: Linker, sources) {
        if (sources[0]!.params === REGION.params && scenario.machine.cpu.codeUsage.modules >= 8)
            throw new RangeError("out of memory");
        return compile.call(this, sources);
    });
    onTestFinished(() => full.mockRestore());
    expectSameEnd(scenario.run(WORK, Mode.User, WITH_PAGES), expected);
    // each failure has made room, or the next would have followed at once
    expect(failures.length).toBeGreaterThan(10);
    expect(full.mock.results.filter(({ type }) => type === "return").length).toBeGreaterThan(3 * failures.length);
});

test("RAM can lie above 2 GB, where addresses are negative as 32-bit integers", () => {
    const scenario = new ScenarioMachine(EAGER, { ram: { start: 3 * 2 ** 30, bytes: 1 << 20 } });
    expectSameEnd(scenario.run(WORK, Mode.User, WITH_PAGES), expected);
    const selfChanging = assembly(
        "mov ecx, 50; again: add eax, 0x1000; inc byte ptr [again + 1]; loop again",
        Mode.User,
    );
    expect(scenario.run(selfChanging, Mode.User).rax).toBe(BigInt(50 * 0x1000 + (49 * 50) / 2));
});

test("a device's write to running code takes effect", () => {
    const code = assembly("again: mov eax, 1; jmp again", Mode.User);
    const scenario = new ScenarioMachine(EAGER);
    const { cpu, ram } = scenario.machine;
    const afterSlices = (): bigint => {
        for (let slice = 0; slice < 10; slice++) cpu.run(100);
        return numberOf(cpu.save().gprs);
    };
    scenario.start(code, Mode.User);
    expect([afterSlices(), cpu.codeUsage.regions]).toEqual([1n, 1]);
    ram[ARENA_FRAMES[0]! + 1] = 2;
    cpu.invalidate(ARENA_FRAMES[0]! - 100, 102);
    expect(afterSlices()).toBe(2n);
});

test.each(["fld1; fsin; fstp st", "xorps xmm0, xmm0; divps xmm0, xmm0"])(
    "a slice is shorter if it is full of %s",
    slow => {
        const scenario = new ScenarioMachine(EAGER);
        scenario.start(assembly(`again: ${slow}; inc eax; jmp again`, Mode.User), Mode.User);
        for (let slice = 0; slice < 10; slice++) scenario.machine.cpu.run(10_000);
        expect(numberOf(scenario.machine.cpu.save().gprs)).toBeLessThan(2000n);
    },
);
