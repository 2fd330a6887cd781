import { expect, test } from "vitest";
import { describeInstruction } from "../../../../src/machine/cpu/decoder/describe";

const describeHex = (text: string): string => describeInstruction(Buffer.from(text.replaceAll(" ", ""), "hex"));

test.each([
    ["vaddps zmm", "62 F1 7C 48 58", "AVX-512"],
    ["vpbroadcastd", "C4 E2 7D 58 C0", "AVX2"],
    ["vpaddd ymm", "C5 FD FE", "AVX2"],
    ["shlx", "C4 E2 79 F7", "BMI"],
    ["rorx", "C4 E3 7B F0", "BMI"],
    ["vfmadd132ps", "C4 E2 79 98", "FMA"],
    ["vcvtph2ps", "C4 E2 79 13", "F16C"],
    ["aesenc", "66 0F 38 DC", "AES"],
    ["vaesenc", "C4 E2 79 DC", "AES"],
    ["pclmulqdq", "66 0F 3A 44", "PCLMULQDQ"],
    ["adcx with REX", "66 48 0F 38 F6", "ADX"],
])("%s is named with its extension", (_, bytes, extension) => {
    expect(describeHex(bytes)).toBe(`${bytes} (${extension})`);
});

test.each(["0F 0F", "66 66", ""])("bytes of no known extension stand alone: '%s'", bytes => {
    expect(describeHex(bytes)).toBe(bytes);
});
