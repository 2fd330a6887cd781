/** Names an instruction that the CPU lacks, for people. */
import { hex } from "./encoding";

/** By the bytes up to the opcode, after any legacy prefixes. Those of VEX are "VEX", its map and the opcode. */
const EXTENSIONS: [RegExp, string][] = [
    [/^62/, "AVX-512"],
    [/^VEX (0F (4[1-7AB]|9[0-389])|3A 3[0-3])/, "AVX-512"],
    [/^VEX 38 5[0-3]/, "AVX-VNNI"],
    [/^VEX 38 D[C-F]/, "VAES"],
    [/^VEX 3A 44/, "VPCLMULQDQ"],
    [/^VEX 3A (5[C-F]|[67][89A-F])/, "FMA4"],
    [/^(VEX|0F) (38 CF|3A C[EF])/, "GFNI"],
    [/^0F 38 F6/, "ADX"],
];

const PREFIX = /^(26|2E|36|3E|4.|6[4-7]|F[023])$/;

/** Such as "C4 E2 7D DC C1 (VAES)". `bytes`: as far as the decoder has read. */
export function describeInstruction(bytes: Uint8Array): string {
    const all = [...bytes].map(hex);
    const code = all.slice(all.findIndex(byte => !PREFIX.test(byte)));
    const [first, second, third, fourth] = code;
    const map = ["", "0F", "38", "3A"][parseInt(second ?? "0", 16) & 3];
    const key = first === "C5" ? `VEX 0F ${third}` : first === "C4" ? `VEX ${map} ${fourth}` : code.join(" ");
    const extension = EXTENSIONS.find(([pattern]) => pattern.test(key))?.[1];
    return all.join(" ") + (extension ? ` (${extension})` : "");
}
