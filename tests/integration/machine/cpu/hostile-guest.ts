/** A guest for the fuzzer: random code, page tables and descriptors, which are valid often enough to get somewhere. */
import type { CpuState } from "../../../../src/machine/cpu/cpu";
import { Flow, type Definition } from "../../../../src/machine/cpu/instruction";
import { DEFINITIONS } from "../../../../src/machine/cpu/instructions/all";
import { Mode } from "../../../../src/machine/cpu/state";
import { assemble } from "./assemble";
import { ARENA, DATA, PAGE, type Case } from "./case";
import { fill, littleEndian, randomXsave, type Random } from "./random";
import { ARENA_FRAMES, AT, bytesOf, KERNEL, NO_EXECUTE, SELECTORS, wordsOf } from "./test-machine";

export const GUEST_RAM_BYTES = AT.free;

export interface Start {
    registers: Case;
    overrides: CpuState;
    isInterrupted: boolean;
}

export interface Guest {
    ram: Buffer;
    /** They run one after the other on the same RAM, each until it halts. */
    starts: Start[];
    /** Any memory may serve as a page table, so what the TLBs happen to hold can show. */
    hasWildTables: boolean;
}

const isGeneral = ({ encoding: { vex, prefix, map, opcode, traits } }: Definition): boolean =>
    !vex && prefix === undefined && (map !== 0 || opcode >> 3 !== 0x1b) && !traits.has("interpreted");
const GENERAL = DEFINITIONS.filter(isGeneral);
const SYSTEM = DEFINITIONS.filter(({ encoding }) => encoding.traits.has("interpreted"));
const BRANCHES = DEFINITIONS.filter(({ flow }) => flow === Flow.Branch || flow === Flow.Jump);

const PREFIXES = [0x66, 0x67, 0xf0, 0xf2, 0xf3, 0x26, 0x2e, 0x64, 0x65, 0x41, 0x48, 0x4f, 0x0f, 0xc4, 0xc5];
const POINTERS = [3, 4, 5, 6, 7];
const MODEL_SPECIFIC = [0x10, 0x277, 0xc000_0080, 0xc000_0081, 0xc000_0082, 0xc000_0084, 0xc000_0100, 0xc000_0102];
const MAPPED_PAGES = 8;

function randomInstruction(random: Random, long: boolean): number[] {
    if (random.chance(0.05)) return random.bytes(1 + random.below(15));
    const definition = random.pick(
        random.pick([DEFINITIONS, DEFINITIONS, GENERAL, GENERAL, GENERAL, SYSTEM, BRANCHES]),
    );
    const registers = random.chance(0.2) ? [0, 1, 2, ...POINTERS] : long ? [0, 1, 2, 8, 9, 15] : [0, 1, 2];
    const address = { base: random.pick(POINTERS), scale: 0, displacement: random.pick([0, 0, random.below(64) - 32]) };
    const { bytes, immediateAt } = assemble(random, definition, { long, registers, address, mistakes: 0.01 });
    if (BRANCHES.includes(definition) || (definition.mnemonic === "call" && !definition.encoding.modrm))
        bytes.splice(
            immediateAt,
            4,
            ...littleEndian(BigInt(random.pick([0, 0, random.below(60) - 20])), bytes.length - immediateAt),
        );
    while (random.chance(0.12)) {
        if (random.chance(0.5)) bytes[random.below(bytes.length)]! ^= 1 << random.below(8);
        else bytes.unshift(...Array.from({ length: random.pick([1, 1, 1, 13]) }, () => random.pick(PREFIXES)));
    }
    return bytes;
}

const randomSelector = (random: Random): number =>
    random.chance(0.6) ? random.pick([0, ...Object.values(SELECTORS)]) : random.below(0x90);

function randomPointer(random: Random): bigint {
    const near = BigInt((random.below(128) - 64) & -random.pick([1, 8, 64]));
    if (random.chance(0.75)) return BigInt(ARENA + DATA + PAGE) + near;
    if (random.chance(0.7)) return BigInt(ARENA + PAGE * random.pick([1, 1, random.below(MAPPED_PAGES + 1)])) + near;
    const edges = [0n, 1n << 32n, 1n << 47n, KERNEL + BigInt(random.pick([AT.gdt, AT.idt, GUEST_RAM_BYTES, 2 << 20]))];
    return BigInt.asUintN(64, random.pick(edges) + near);
}

const randomFlags = (random: Random): number => random.word() & (random.chance(0.1) ? 0x25_7fd5 : 0x3ad5);

function flipBits(random: Random, ram: Buffer, start: number, bytes: number, count: number): void {
    for (let done = 0; done < count; done++) ram[start + random.below(bytes)]! ^= 1 << random.below(8);
}

function writePageTables(random: Random, ram: Buffer, isWild: boolean): void {
    const frames = [...ARENA_FRAMES, GUEST_RAM_BYTES - PAGE, GUEST_RAM_BYTES, 2 ** 32, 2 ** 40 - PAGE];
    for (let page = 0; page < MAPPED_PAGES; page++) {
        if (page < ARENA_FRAMES.length && random.chance(0.93)) continue;
        const rare = random.pick([0n, 0n, 0n, NO_EXECUTE, 1n << BigInt(40 + random.below(23))]);
        const entry = BigInt(random.pick(frames)) | BigInt(random.below(PAGE) | random.pick([0, 1, 7, 7])) | rare;
        ram.writeBigUInt64LE(entry, AT.userTable + 8 * page);
    }
    // the ends of the address space, where an access wraps around, show the same pages
    ram.writeBigUInt64LE(BigInt(AT.userTable | 7), AT.userDirectory);
    ram.writeBigUInt64LE(BigInt(AT.userTable | 7), AT.userDirectory + 8 * 511);
    ram.writeBigUInt64LE(BigInt(ARENA_FRAMES[1]! | 7), AT.userTable + 8 * 511);
    for (const index of [3, 511]) ram.writeBigUInt64LE(BigInt(AT.userDirectory | 7), AT.userPdpt + 8 * index);
    ram.writeBigUInt64LE(BigInt(AT.userPdpt | 7), AT.pml4 + 8 * 255);
    if (!isWild) return;
    const entries = [AT.pml4, AT.userPdpt, AT.userDirectory + 8 * (ARENA >> 21), AT.kernelDirectory];
    if (random.chance(0.3)) flipBits(random, ram, random.pick(entries), 8, 1);
    for (let count = 0; count < 3; count++) {
        const entry = PAGE * random.below(GUEST_RAM_BYTES / PAGE + 1) + (random.below(PAGE) | 7);
        ram.writeBigUInt64LE(BigInt(entry), AT.userTable + 8 * (1 + random.below(MAPPED_PAGES)));
    }
}

function writeDescriptors(random: Random, ram: Buffer, code: bigint[]): void {
    for (let index = 7; index < 16; index++) {
        const model = AT.gdt + 8 * (2 + random.below(5));
        ram.copy(ram, AT.gdt + 8 * index, model, model + 8);
        // an LDT, a TSS, or anything
        if (random.chance(0.4)) ram[AT.gdt + 8 * index + 5] = random.pick([0x82, 0x89, random.below(256)]);
    }
    flipBits(random, ram, AT.gdt, 128, random.below(6));
    flipBits(random, ram, AT.idt, 16 * 33, random.pick([0, 0, 4, 100]));
    flipBits(random, ram, AT.tss, 104, random.pick([0, 0, 0, 10]));
    if (random.chance(0.7)) return;
    const gate = AT.idt + 16 * random.pick([0, 1, 3, 6, 8, 13, 14, 32]);
    const handler = Number(random.pick(code));
    ram.set(wordsOf((SELECTORS.kernelCode << 16) | (handler & 0xffff), (handler & ~0xffff) | 0xee00, 0, 0), gate);
}

function randomData(random: Random, code: bigint[], long: boolean): Buffer {
    const data = Buffer.alloc(512);
    fill(random, data, random.pick(["integers", "integers", "single", "double", "extended"]), 0.3);
    // what RET, RETF and IRET find at the commonest pointer
    const frame = [
        random.pick(code),
        randomSelector(random),
        randomFlags(random),
        randomPointer(random),
        randomSelector(random),
    ];
    if (random.chance(0.6))
        data.set(
            frame.flatMap(value => littleEndian(BigInt(value), long && random.chance(0.95) ? 8 : 4)),
            256,
        );
    return data;
}

function randomStart(random: Random, long: boolean, code: bigint[]): Start {
    const mode = random.chance(0.05)
        ? random.below(3)
        : long
          ? random.pick([Mode.Kernel, Mode.User])
          : Mode.Compatibility;
    const isLong = mode !== Number(Mode.Compatibility);
    const gprs = Array.from({ length: 16 }, (_, number) => {
        if (POINTERS.includes(number)) return random.chance(0.4) ? BigInt(ARENA + DATA + PAGE) : randomPointer(random);
        const special = [randomSelector(random), random.pick(MODEL_SPECIFIC), random.pick(code), random.below(40)];
        return random.chance(0.5) ? random.integer() : BigInt(random.pick(special));
    });
    const xsave = randomXsave(random, random.pick(["integers", "single", "double"]), 0.3, random.chance(0.5));
    const overrides: CpuState = {
        mode: wordsOf(mode),
        controlFlags: wordsOf(randomFlags(random) & ~0x8d5),
        star: bytesOf(0x0023_0010n << 32n),
        lstar: bytesOf(random.pick(code)),
        cstar: bytesOf(KERNEL + BigInt(AT.handlers)),
        syscallMask: bytesOf(randomFlags(random)),
    };
    if (mode === Number(Mode.Kernel)) overrides.selectors = wordsOf(0, SELECTORS.kernelCode, SELECTORS.kernelData);
    if (random.chance(0.1)) overrides.mxcsr = wordsOf(random.below(0x1_0000));
    if (random.chance(0.1)) overrides.fpuControl = wordsOf((random.word() & 0x1f3f) | 0x40);
    if (random.chance(0.05)) {
        overrides.breakpoints = bytesOf(random.pick(code), ...[1, 2, 3].map(() => randomPointer(random)));
        overrides.dr7 = wordsOf(random.word() & 0xfff0_00ff);
    }
    const registers = { gprs, rip: random.pick(code), rflags: random.word(), long: isLong, xsave, memory: [] };
    return { registers, overrides, isInterrupted: random.chance(0.1) };
}

/** `tables`: the RAM of a new TestMachine. */
export function hostileGuest(random: Random, tables: Buffer): Guest {
    const ram = Buffer.from(tables);
    const write = (offset: number, bytes: Iterable<number>): void => {
        for (const byte of bytes) ram[ARENA_FRAMES[offset >> 12]! + (offset++ % PAGE)] = byte;
    };
    const long = random.chance(0.7);
    const code: bigint[] = [];
    for (const frame of ARENA_FRAMES.slice(0, 2)) ram.fill(0xcc, frame, frame + PAGE);
    const isNoise = random.chance(0.15);
    for (let offset = PAGE - random.below(200); code.length < 40;) {
        const bytes = isNoise ? random.bytes(5) : randomInstruction(random, long);
        code.push(BigInt(ARENA + offset));
        write(offset, bytes);
        offset += bytes.length;
    }
    write(DATA + PAGE - 256, randomData(random, code, long));
    ram.set(random.bytes(32), GUEST_RAM_BYTES - 32);
    const hasWildTables = random.chance(0.15);
    writePageTables(random, ram, hasWildTables);
    writeDescriptors(random, ram, code);
    return { ram, hasWildTables, starts: Array.from({ length: 10 }, () => randomStart(random, long, code)) };
}
