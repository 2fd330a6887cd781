/** x87's stack of registers. Numbers are passed by their address. */
import { EMPTY, signAndExponentAt, significandAt, STATUS } from "../../float/extended";
import { Exception } from "../../float/softfloat";
import { define, type Definition, type Instruction, type Semantics } from "../../instruction";
import { fpu } from "../../state";
import { Vector } from "../../system/faults";
import { statePart } from "../../state-area";
import { helper } from "../../wasm/linker";
import { pin, variable, when } from "../../wasm/statements";
import { i32, I32, select, type Operand, type Value } from "../../wasm/value";

const { allocate } = statePart("x87");

/** For an operand from memory, or a result on its way to the stack. */
export const TEMPORARY = i32(allocate(16));

const unmasked = (): Value => fpu.status.and(fpu.control.not()).and(Exception.All);

export const waitForFpu = (x: Instruction): void => x.faultIf(unmasked(), Vector.FloatingPoint);

/** An instruction that first reports a pending exception, as all but the FN… do. */
export const waiting = (mnemonic: string, encoding: string, semantics: Semantics): Definition =>
    define(mnemonic, encoding, x => {
        waitForFpu(x);
        semantics(x);
    });

const [TOP_SHIFT, SUMMARY_AND_BUSY] = [11, 0x8080];

export const statusWord = (): Value =>
    fpu.status.or(fpu.top.shl(TOP_SHIFT)).or(select(unmasked(), SUMMARY_AND_BUSY, 0));

export function setStatusWord(word: Value): void {
    fpu.top.set(word.shr(TOP_SHIFT).and(7));
    fpu.status.set(word.and(~(SUMMARY_AND_BUSY | (7 << TOP_SHIFT))));
}

export const setControlWord = (word: Value): void => fpu.control.set(word.and(0x1f3f).or(0x40));

export const clearC1 = (): void => fpu.status.set(fpu.status.and(~STATUS.c1));

/** The number of the register that is ST(index). */
export const physical = (index: Operand): Value => fpu.top.add(index).and(7);
export const addressOf = (register: Value): Value => register.shl(4).add(fpu.registers);

export function copy(to: Value, from: Value): void {
    significandAt(to).set(significandAt(from));
    signAndExponentAt(to).set(signAndExponentAt(from));
}

/** Returns the address of the indefinite NaN. `c1`: set for an overflow. */
const stackFault = helper("x87StackFault", [I32], I32, c1 => {
    fpu.status.set(
        fpu.status
            .and(~STATUS.c1)
            .or(c1)
            .or(STATUS.stackFault | Exception.Invalid),
    );
    significandAt(EMPTY).set(0xc000_0000_0000_0000n);
    signAndExponentAt(EMPTY).set(0xffff);
    return i32(EMPTY);
});

/** ST(index), for reading. */
export function operand(index: Operand): Value {
    const register = pin(physical(index));
    const address = variable(addressOf(register));
    when(fpu.valid.bit(register).isZero(), () => address.set(stackFault(0)), "unlikely");
    return address;
}

/** ST(index), for writing. Take the operands first. */
export function destination(index: Operand): Value {
    const register = pin(physical(index));
    fpu.valid.set(fpu.valid.or(i32(1).shl(register)));
    return pin(addressOf(register));
}

export const free = (index: Operand): void => fpu.valid.set(fpu.valid.and(i32(1).shl(physical(index)).not()));

export function pop(count = 1): void {
    for (let popped = 0; popped < count; popped++) {
        free(0);
        fpu.top.set(physical(1));
    }
}

export function push(value: Value): void {
    const address = variable(value);
    fpu.top.set(physical(-1));
    const overflow = (): void => address.set(stackFault(select(address.eq(EMPTY), 0, STATUS.c1)));
    when(fpu.valid.bit(fpu.top), overflow, "unlikely");
    copy(destination(0), address);
}
