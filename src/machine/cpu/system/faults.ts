/** An exception that has been raised, and waits for the dispatcher to deliver it. */
import { statePart } from "../state-area";
import { leave, when } from "../wasm/statements";
import type { Operand, Value } from "../wasm/value";

const { scratch } = statePart("faults");

export const enum Vector {
    DivideError = 0,
    Debug = 1,
    Breakpoint = 3,
    Overflow = 4,
    BoundRange = 5,
    InvalidOpcode = 6,
    DoubleFault = 8,
    SegmentNotPresent = 11,
    StackFault = 12,
    GeneralProtection = 13,
    PageFault = 14,
    FloatingPoint = 16,
    SimdFloatingPoint = 19,
}

export const fault = {
    /** The vector plus one, or zero. */
    raised: scratch(4),
    errorCode: scratch(4),
    /** For CR2. */
    address: scratch(8),
};

export function raise(vector: Vector, errorCode: Operand = 0): void {
    fault.raised.set(vector + 1);
    fault.errorCode.set(errorCode);
}

/** Raises the exception, and returns `result` from the function. */
export function failIf(condition: Value, vector: Vector, errorCode: Operand, result?: Value): void {
    const fail = (): void => {
        raise(vector, errorCode);
        leave(result);
    };
    when(condition, fail, "unlikely");
}
