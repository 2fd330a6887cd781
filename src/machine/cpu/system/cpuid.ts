/**
 * What the CPU says about itself. It claims AMD's family 0Fh, for which Linux and glibc need no model-specific registers
 * and no cache leaves, and whose 32-bit programs enter the kernel by SYSCALL.
 */
import { PHYSICAL_ADDRESS_BITS } from "../memory/paging";

/** Saved with the registers. Every model runs all instructions, but an older one does not announce them. */
export const enum Model {
    /** x86-64-v2 with AVX and SHA: the CPU of release 1.2.0, whose states name no model. */
    V2,
    /** Adds x86-64-v3, AES and PCLMULQDQ. */
    V3,
}

const bits = (features: Record<string, number>): number =>
    Object.values(features).reduce((all, bit) => all | (1 << bit), 0);

const words = (text: string, bytes: number): number[] => [
    ...new Uint32Array(Uint8Array.from(text.padEnd(bytes, "\0"), character => character.charCodeAt(0)).buffer),
];

const [VENDOR_B, VENDOR_D, VENDOR_C] = words("AuthenticAMD", 12) as [number, number, number];
const BRAND = words("Virtual x86-64 CPU in WebAssembly", 48);
const SIGNATURE = 0x6_0fb1;

const COMMON = { fpu: 0, de: 2, pse: 3, tsc: 4, msr: 5, pae: 6, cx8: 8, pge: 13, cmov: 15, pat: 16, mmx: 23, fxsr: 24 };
const BASIC_D = bits({ ...COMMON, clflush: 19, sse: 25, sse2: 26 });
const BASIC_C = bits({
    sse3: 0,
    ssse3: 9,
    cx16: 13,
    sse41: 19,
    sse42: 20,
    movbe: 22,
    popcnt: 23,
    xsave: 26,
    avx: 28,
    rdrand: 30,
    hypervisor: 31,
});
const STRUCTURED_B = bits({ fsgsbase: 0, erms: 9, sha: 29 });
const V3_BASIC_C = bits({ pclmulqdq: 1, fma: 12, aes: 25, f16c: 29 });
const V3_STRUCTURED_B = bits({ bmi1: 3, avx2: 5, bmi2: 8 });
const EXTENDED_D = bits({ ...COMMON, syscall: 11, nx: 20, mmxext: 22, rdtscp: 27, lm: 29 });
const EXTENDED_C = bits({ lahf: 0, lzcnt: 5, prefetchw: 8 });

const [CR4_OSXSAVE_BIT, OSXSAVE_BIT] = [18, 27];

/** Offsets in the XSAVE area. */
export const XSAVE = { header: 512, avx: 576, end: 832 };

/** Returns EAX, EBX, ECX and EDX. Those that are left out are zero. */
export function identify(
    leaf: number,
    subleaf: number,
    { cr4, xcr0, model }: { cr4: number; xcr0: number; model: Model },
): number[] {
    const isV3 = model > Model.V2;
    switch (leaf) {
        case 0:
            return [0xd, VENDOR_B, VENDOR_C, VENDOR_D];
        case 1:
            // CLFLUSH works on 8 times 8 bytes
            return [
                SIGNATURE,
                8 << 8,
                BASIC_C | (isV3 ? V3_BASIC_C : 0) | (((cr4 >> CR4_OSXSAVE_BIT) & 1) << OSXSAVE_BIT),
                BASIC_D,
            ];
        case 7:
            return subleaf === 0 ? [0, STRUCTURED_B | (isV3 ? V3_STRUCTURED_B : 0)] : [];
        case 0xd:
            if (subleaf === 0) return [7, xcr0 & 4 ? XSAVE.end : XSAVE.avx, XSAVE.end];
            return subleaf === 2 ? [XSAVE.end - XSAVE.avx, XSAVE.avx] : [];
        case 0x8000_0000:
            return [0x8000_0008, VENDOR_B, VENDOR_C, VENDOR_D];
        case 0x8000_0001:
            return [SIGNATURE, 0, EXTENDED_C, EXTENDED_D];
        case 0x8000_0002:
        case 0x8000_0003:
        case 0x8000_0004:
            return BRAND.slice(4 * (leaf - 0x8000_0002));
        case 0x8000_0005:
            // 64 KB each for data and code, with lines of 64 bytes
            return [0, 0, 0x4002_0140, 0x4002_0140];
        case 0x8000_0006:
            // 512 KB at the second level, and 16 MB at the third
            return [0, 0, 0x0200_8140, 0x0080_8140];
        case 0x8000_0007:
            return [0, 0, 0, bits({ invariantTsc: 8 })];
        case 0x8000_0008:
            return [(48 << 8) | PHYSICAL_ADDRESS_BITS];
        default:
            return [];
    }
}
