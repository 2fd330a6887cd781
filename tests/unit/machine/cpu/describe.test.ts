import { expect, test } from "vitest";
import { describeInstruction } from "../../../../src/machine/cpu/decoder/describe";

const describeHex = (text: string): string => describeInstruction(Buffer.from(text.replaceAll(" ", ""), "hex"));

test.each([
    ["vaddps zmm", "62 F1 7C 48 58", "AVX-512"],
    ["kmovw", "C5 F8 92", "AVX-512"],
    ["kshiftlw", "C4 E3 F9 32", "AVX-512"],
    ["vpdpbusd", "C4 E2 79 50", "AVX-VNNI"],
    ["vaesenc ymm", "C4 E2 7D DC C1", "VAES"],
    ["vpclmulqdq ymm", "C4 E3 7D 44 C1 00", "VPCLMULQDQ"],
    ["vfmaddps", "C4 E3 79 68", "FMA4"],
    ["gf2p8mulb", "66 0F 38 CF", "GFNI"],
    ["adcx with REX", "66 48 0F 38 F6", "ADX"],
])("%s is named with its extension", (_, bytes, extension) => {
    expect(describeHex(bytes)).toBe(`${bytes} (${extension})`);
});

test.each(["0F 0F", "66 66", ""])("bytes of no known extension stand alone: '%s'", bytes => {
    expect(describeHex(bytes)).toBe(bytes);
});
