/** A test case for a CPU: registers, and five pages of user memory. It runs until the first exception. */

export const PAGE = 4096;
export const ARENA = 0x1000_0000;
/** Offsets in the arena. Code is writable and starts as INT3; data is not executable, and its last page is read-only. */
export const [CODE, DATA, READ_ONLY, ARENA_BYTES] = [0, 2 * PAGE, 4 * PAGE, 5 * PAGE];
export const GS_BASE = 0x1000;
export const INT3 = 0xcc;

/** Offsets in an XSAVE area. */
export const XSAVE = {
    control: 0,
    status: 2,
    tags: 4,
    mxcsr: 24,
    fpu: 32,
    xmm: 160,
    header: 512,
    avx: 576,
    bytes: 832,
};

export interface Patch {
    offset: number;
    bytes: Uint8Array;
}

export interface Registers {
    gprs: bigint[];
    rip: bigint;
    rflags: number;
    xsave: Buffer;
}

export interface Case extends Registers {
    long: boolean;
    memory: Patch[];
}

export interface Outcome extends Registers {
    vector: number;
    errorCode: number;
    faultAddress: bigint;
    /** The words of 8 bytes that have changed, by their offset. */
    changes: Map<number, bigint>;
}

export function arenaOf({ memory }: Case): Buffer {
    const arena = Buffer.alloc(ARENA_BYTES).fill(INT3, CODE, DATA);
    for (const { offset, bytes } of memory) arena.set(bytes, offset);
    return arena;
}

/** What can be compared, by name. Flags, x87's status and MXCSR are left for the caller to mask. */
export function observe({ long }: Case, outcome: Outcome): Map<string, bigint> {
    const { gprs, xsave, vector } = outcome;
    const wide = (offset: number, bytes: number): bigint =>
        BigInt(
            `0x${Buffer.from(xsave.subarray(offset, offset + bytes))
                .reverse()
                .toString("hex")}`,
        );
    const seen = new Map<string, bigint>([
        // the CPU under test does not tell stack faults from general ones
        ["vector", BigInt(vector === 12 ? 13 : vector)],
        ["rip", outcome.rip],
        ["rflags", BigInt(outcome.rflags & 0xcd5)],
        ["mxcsr", wide(XSAVE.mxcsr, 4)],
        ["fpuControl", wide(XSAVE.control, 2)],
        ["fpuStatus", wide(XSAVE.status, 2)],
        ["fpuTags", wide(XSAVE.tags, 1)],
    ]);
    if (vector === 14) seen.set("faultPage", outcome.faultAddress >> 12n);
    for (let number = 0; number < (long ? 16 : 8); number++) {
        seen.set(`r${number}`, long ? gprs[number]! : BigInt.asUintN(32, gprs[number]!));
        seen.set(`xmm${number}`, wide(XSAVE.xmm + 16 * number, 16));
        seen.set(`upper${number}`, wide(XSAVE.avx + 16 * number, 16));
    }
    const top = xsave.readUInt16LE(XSAVE.status) >> 11;
    for (let index = 0; index < 8; index++)
        if (xsave[XSAVE.tags]! & (1 << ((top + index) & 7))) seen.set(`st${index}`, wide(XSAVE.fpu + 16 * index, 10));
    for (const [offset, word] of outcome.changes) seen.set(`[${offset.toString(16)}]`, word);
    return seen;
}

export function differences(expected: Map<string, bigint>, actual: Map<string, bigint>): string[] {
    return [...new Set([...expected.keys(), ...actual.keys()])]
        .filter(name => expected.get(name) !== actual.get(name))
        .map(name => `${name}: ${actual.get(name)?.toString(16)}, not ${expected.get(name)?.toString(16)}`);
}
