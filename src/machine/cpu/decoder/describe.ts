/** Names an instruction that the CPU lacks, for people. */
import { hex } from "./encoding";

/** By the bytes up to the opcode, after any legacy prefixes. Those of VEX are "VEX", its map and the opcode. */
const EXTENSIONS: [RegExp, string][] = [
    [/^62/, "AVX-512"],
    [/^VEX (38 F[2-7]|3A F0)/, "BMI"],
    [/^VEX 38 [9AB][6-F]/, "FMA"],
    [/^VEX (38 13|3A 1D)/, "F16C"],
    [/^(VEX|0F) (38 D[B-F]|3A DF)/, "AES"],
    [/^(VEX|0F) 3A 44/, "PCLMULQDQ"],
    [/^0F 38 F6/, "ADX"],
    [/^VEX/, "AVX2"],
];

const PREFIX = /^(26|2E|36|3E|4.|6[4-7]|F[023])$/;

/** Such as "C4 E2 7D 58 C0 (AVX2)". `bytes`: as far as the decoder has read. */
export function describeInstruction(bytes: Uint8Array): string {
    const all = [...bytes].map(hex);
    const code = all.slice(all.findIndex(byte => !PREFIX.test(byte)));
    const [first, second, , fourth] = code;
    const map = ["", "0F", "38", "3A"][parseInt(second ?? "0", 16) & 3];
    const key = first === "C5" ? "VEX 0F" : first === "C4" ? `VEX ${map} ${fourth}` : code.join(" ");
    const extension = EXTENSIONS.find(([pattern]) => pattern.test(key))?.[1];
    return all.join(" ") + (extension ? ` (${extension})` : "");
}
