/** Every instruction. A definition's place in this list is its number in a form. */
import type { Encoding } from "../decoder/encoding";
import { decoded, DEFINITION_LIMIT, DEFINITION_SHIFT } from "../decoder/record";
import type { Host } from "../host";
import { define, type Definition } from "../instruction";
import { Vector } from "../system/faults";
import { hostFunction } from "../wasm/linker";
import { binaryArithmetic } from "./binary-arithmetic";
import { bitAndByte } from "./bit-and-byte";
import { bitManipulation } from "./bit-manipulation";
import { controlTransfer } from "./control-transfer";
import { dataTransfer } from "./data-transfer";
import { decimalArithmetic } from "./decimal-arithmetic";
import { farTransfer } from "./far-transfer";
import { flagControl } from "./flag-control";
import { inputOutput } from "./input-output";
import { miscellaneous } from "./miscellaneous";
import { segmentRegisters } from "./segment-registers";
import { shiftAndRotate } from "./shift-and-rotate";
import { aes } from "./simd/aes";
import { carrylessMultiplication } from "./simd/carryless-multiplication";
import { floatArithmetic } from "./simd/float-arithmetic";
import { conversions } from "./simd/conversions";
import { fusedMultiplyAdd } from "./simd/fused-multiply-add";
import { gathers } from "./simd/gathers";
import { halfPrecision } from "./simd/half-precision";
import { integerArithmetic } from "./simd/integer-arithmetic";
import { moves } from "./simd/moves";
import { sha } from "./simd/sha";
import { shuffles } from "./simd/shuffles";
import { stringComparisons } from "./simd/string-comparisons";
import { stateManagement } from "./state-management";
import { strings } from "./strings";
import { system } from "./system";
import { x87Arithmetic } from "./x87/arithmetic";
import { x87Control } from "./x87/control";
import { x87DataTransfer } from "./x87/data-transfer";

export const DEFINITIONS: readonly Definition[] = [
    ...dataTransfer,
    ...binaryArithmetic,
    ...decimalArithmetic,
    ...shiftAndRotate,
    ...bitAndByte,
    ...controlTransfer,
    ...farTransfer,
    ...strings,
    ...inputOutput,
    ...flagControl,
    ...segmentRegisters,
    ...miscellaneous,
    ...system,
    ...stateManagement,
    ...x87DataTransfer,
    ...x87Arithmetic,
    ...x87Control,
    ...moves,
    ...shuffles,
    ...integerArithmetic,
    ...floatArithmetic,
    ...conversions,
    ...stringComparisons,
    ...sha,
    ...bitManipulation,
    ...gathers,
    ...fusedMultiplyAdd,
    ...halfPrecision,
    ...aes,
    ...carrylessMultiplication,
];

const reportUnknown = hostFunction([], undefined, ({ memory, bus }: Host) => {
    const start = memory.read(decoded.start);
    bus.onUnknownInstruction(memory.bytes.slice(start, start + memory.read(decoded.length)));
});

/** UNKNOWN and TOO_LONG. The decoder chooses them itself, so their encodings are not entered. */
const UNENCODED: readonly Definition[] = [
    define("(unknown)", "00 vvvv ymm", x => {
        reportUnknown();
        x.fault(Vector.InvalidOpcode);
    }),
    define("(too long)", "00 vvvv ymm", x => x.fault(Vector.GeneralProtection)),
];

const NUMBERED = [...UNENCODED, ...DEFINITIONS];

export const ENCODINGS: readonly (Encoding | undefined)[] = NUMBERED.map(definition =>
    UNENCODED.includes(definition) ? undefined : definition.encoding,
);

export const definitionOf = (form: number): Definition =>
    NUMBERED[(form >> DEFINITION_SHIFT) & (DEFINITION_LIMIT - 1)]!;
