// @debian binutils-x86-64-linux-gnu
/** FMA and F16C are built from other arithmetic, which random operands would seldom catch rounding twice. */
import { afterAll, expect, test } from "vitest";
import { Mode } from "../../../../src/machine/cpu/state";
import { ARENA, DATA, differences, observe, PAGE, type Case } from "./case";
import { buildHostCpu } from "./host";
import { Random, randomXsave, SEEDS } from "./random";
import { assembly } from "./scenario";
import { DENORMAL } from "./single-instruction";
import { EAGER, TestMachine } from "./test-machine";

const host = buildHostCpu();
afterAll(() => host?.remove());

/** A record has three vectors, and then MXCSR. The program replaces the first vector and MXCSR with their results. */
const [RECORD_BYTES, MXCSR_AT, RECORDS] = [128, 96, 64];

const program = (instruction: string): Uint8Array =>
    assembly(
        `mov esi, DATA
        next: vmovups ymm0, [rsi]; vmovups ymm1, [rsi + 32]; vmovups ymm2, [rsi + 64]; ldmxcsr [rsi + ${MXCSR_AT}]
        ${instruction}
        vmovups [rsi], ymm0; stmxcsr [rsi + ${MXCSR_AT}]; and dword ptr [rsi + ${MXCSR_AT}], ~${DENORMAL}
        add esi, ${RECORD_BYTES}; cmp esi, DATA + ${RECORDS * RECORD_BYTES}; jb next
        ldmxcsr [rsi - ${RECORD_BYTES - MXCSR_AT}]; int3`,
        Mode.User,
    ).bytes;

/** Often a few bits away from a power of two, so that sums and products land on ties or just beside them. */
function nearPower(random: Random, precision: number, exponent: number): number {
    const step = random.pick([1, 1, 2, 3]) * 2 ** -random.pick([precision - 1, 2 + random.below(precision - 2)]);
    const significand = random.pick([
        1,
        1 + step,
        1 + step,
        2 - step,
        2 - 2 * step,
        1 + Number(random.bits(52)) / 2 ** 52,
    ]);
    return random.pick([1, -1]) * significand * 2 ** exponent;
}

type Operands = (random: Random, width: number) => number[];

const terms: Operands = (random, width) => {
    const [precision, limit] = width === 4 ? [24, 127] : [53, 1023];
    const nearLimit = random.pick([limit - random.below(3), random.below(5 * precision) - limit - 2 * precision]);
    const exponent = random.chance(0.95) ? random.below(20) - 10 : nearLimit;
    const share = random.chance(0.95) ? exponent >> 1 : random.below(2 * limit + precision) - limit - precision;
    const [a, b] = [share, exponent - share].map(part => nearPower(random, precision, part)) as [number, number];
    const distance = random.pick([0, 1, precision, precision, 2 * precision, random.below(3 * precision)]);
    const addend = nearPower(random, precision, exponent + random.pick([1, 1, -1]) * distance + random.below(3) - 1);
    const special = (): number => random.pick([0, -0, 0, -0, Infinity, NaN]);
    return [a, b, random.chance(0.15) ? -a * b : addend].map(term => (random.chance(0.02) ? special() : term));
};

const nearHalves: Operands = random => [0, nearPower(random, random.pick([12, 13, 24]), random.below(44) - 27), 0];

const anyBits: Operands = random => [0, new Float32Array(Uint32Array.of(random.word()).buffer)[0]!, 0];

function caseOf(random: Random, code: Uint8Array, operands: Operands, width: number): Case {
    const data = Buffer.alloc(2 * PAGE);
    const lanes = width === 4 ? new Float32Array(data.buffer) : new Float64Array(data.buffer);
    for (let record = 0; record < RECORDS * RECORD_BYTES; record += RECORD_BYTES) {
        for (let lane = 0; lane < 32; lane += width)
            operands(random, width).forEach((value, index) => (lanes[(record + 32 * index + lane) / width] = value));
        const unusual = 0x1f80 | (random.below(8) << 13) | (random.below(2) << 6);
        data.writeUInt32LE(random.pick([0x1fa0, 0x1fa0, 0x1f80, 0x1f80, unusual]), record + MXCSR_AT);
    }
    return {
        long: true,
        gprs: Array<bigint>(16).fill(0n),
        rip: BigInt(ARENA),
        rflags: 0x202,
        xsave: randomXsave(random, "integers", 0, false),
        memory: [
            { offset: 0, bytes: code },
            { offset: DATA, bytes: data },
        ],
    };
}

test.runIf(host).each<[string, Operands, number]>([
    ["vfmadd213ss xmm0, xmm1, xmm2", terms, 4],
    ["vfmadd213sd xmm0, xmm1, xmm2", terms, 8],
    ["vfmaddsub213ps ymm0, ymm1, ymm2", terms, 4],
    ["vfnmsub213pd ymm0, ymm1, ymm2", terms, 8],
    ["vcvtps2ph xmm0, xmm1, 0", nearHalves, 4],
    ["vcvtps2ph xmm0, xmm1, 4", nearHalves, 4],
    ["vcvtph2ps ymm0, xmm1", anyBits, 4],
])("%s rounds and sets MXCSR as this computer's CPU does", { timeout: 0 }, (instruction, operands, width) => {
    const [random, code, machine] = [new Random(1), program(instruction), new TestMachine({ tuning: EAGER })];
    const cases = Array.from({ length: 40 * SEEDS }, () => caseOf(random, code, operands, width));
    for (const [index, expected] of host!.run(cases).entries()) {
        const one = cases[index]!;
        expect(expected.vector).toBe(3);
        expect(differences(observe(one, expected), observe(one, machine.run(one))), `case ${index}`).toEqual([]);
    }
});
