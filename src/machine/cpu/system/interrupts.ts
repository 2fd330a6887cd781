/** Delivering interrupts and exceptions through the IDT. */
import { Flags, storedFlags } from "../flags";
import { accessMemory, bouncedWrite, commitWrite } from "../memory/access";
import { Access } from "../memory/tlb";
import { controlFlags, cr2, Flag, gpr, Gpr, halted, idt, mode, Mode, rip, Segment, selector, tss } from "../state";
import { helper } from "../wasm/linker";
import { cell, leave, leaveIf, pin, repeatWhile, variable, when } from "../wasm/statements";
import { i32, I32, I64, select, type Value } from "../wasm/value";
import { debugTraps, hasBreakpoints } from "./debug";
import { failIf, fault, raise, Vector } from "./faults";
import { descriptorFields, privilegeLevel } from "./segments";

export const enum Cause {
    /** An interrupt from a device, or a trap. */
    External,
    /** INT and its kin, which the gate must allow. */
    Software,
    Fault,
}

/** Values of `halted`. */
export const enum Halt {
    None,
    UntilInterrupt,
    TripleFault,
}

const WITH_ERROR_CODE = [8, 10, 11, 12, 13, 14].reduce((bits, vector) => bits | (1 << vector), 0);
const CONTRIBUTORY = [0, 10, 11, 12, 13].reduce((bits, vector) => bits | (1 << vector), 0);

export const rflags = (flags: Flags): Value => flags.bits().or(controlFlags).or(Flag.AlwaysSet);

/** Enters the vector's handler, which returns to `returnTo`. If that raises a fault instead, nothing has changed. */
export const deliver = helper("deliver", [I32, I32, I64], undefined, (vector, cause, returnTo) => {
    const errorCode = pin(fault.errorCode);
    // the lowest bit of the error code is EXT, and the next says that it names a gate
    const refuseIf = (condition: Value, refusal = Vector.GeneralProtection): void =>
        failIf(condition, refusal, vector.shl(3).or(2).or(cause.ne(Cause.Software)));
    const read = (address: Value, size: number): Value => {
        const linear = accessMemory(address, size, Access.Read);
        leaveIf(linear.isZero());
        return linear;
    };
    refuseIf(vector.shl(4).add(15).above(idt.limit));
    const gateAt = read(idt.base.add(vector.shl(4).to(I64)), 16);
    const gate = pin(cell(8, gateAt));
    const handler = pin(
        gate
            .and(0xffff)
            .or(gate.shr(48).shl(16))
            .or(cell(8, gateAt, 8).shl(32)),
    );
    const { level, present } = descriptorFields(gate);
    // interrupt gates have the type 14, and trap gates 15
    refuseIf(
        gate
            .shr(41)
            .and(15)
            .ne(7)
            .or(cause.eq(Cause.Software).and(level.below(privilegeLevel()))),
    );
    refuseIf(present.isZero(), Vector.SegmentNotPresent);

    const stack = variable(gpr(Gpr.Sp));
    const stackIndex = pin(gate.shr(32).to(I32).and(7));
    when(stackIndex.or(mode), () => {
        const offset = select(stackIndex, stackIndex.shl(3).add(28), 4);
        stack.set(cell(8, read(tss.base.add(offset.to(I64)), 8)));
    });
    const isFault = cause.eq(Cause.Fault);
    const codeBytes = pin(isFault.and(i32(WITH_ERROR_CODE).bit(vector)).shl(3));
    stack.set(stack.and(-16).sub(codeBytes.add(40).to(I64)));
    const frame = accessMemory(stack, codeBytes.add(40), Access.Write);
    leaveIf(frame.isZero());
    cell(8, frame).set(errorCode);
    // RF keeps an instruction's breakpoint from firing again when the handler restarts it
    const flags = rflags(new Flags(storedFlags)).or(select(isFault.and(hasBreakpoints().ne(0)), Flag.Resume, 0));
    [returnTo, selector(Segment.Cs), flags, gpr(Gpr.Sp), selector(Segment.Ss)].forEach((value, index) =>
        cell(8, frame.add(codeBytes), 8 * index).set(value),
    );
    commitWrite();

    when(mode, () => selector(Segment.Ss).set(0));
    selector(Segment.Cs).set(gate.shr(16).and(0xfffc));
    const cleared = select(gate.bit(40), 0, Flag.Interrupt).or(Flag.Trap | Flag.NestedTask | Flag.Resume);
    controlFlags.set(controlFlags.and(cleared.not()));
    gpr(Gpr.Sp).set(stack);
    mode.set(Mode.Kernel);
    rip.set(handler);
    halted.set(Halt.None);
    debugTraps.set(0);
});

/** Delivers the fault that has been raised at `rip`, and any that this raises in turn. */
export const deliverFault = helper("deliverFault", [], undefined, () => {
    /** A stack or a table that is not there can raise one fault after the other, but only so many before #DF. */
    const severity = (vector: Value): Value => select(vector.eq(Vector.PageFault), 2, i32(CONTRIBUTORY).bit(vector));
    repeatWhile(fault.raised, () => {
        const vector = pin(fault.raised.sub(1));
        fault.raised.set(0);
        bouncedWrite.size.set(0);
        when(vector.eq(Vector.PageFault), () => cr2.set(fault.address));
        deliver(vector, Cause.Fault, rip);
        when(fault.raised.isZero(), () => leave(), "likely");
        when(vector.eq(Vector.DoubleFault), () => {
            fault.raised.set(0);
            debugTraps.set(0);
            halted.set(Halt.TripleFault);
            leave();
        });
        const next = pin(fault.raised.sub(1));
        when(next.eq(Vector.PageFault), () => cr2.set(fault.address));
        // #SS and #NP are contributory, so `next` has a severity of at least 1
        when(severity(next).belowOrEqual(severity(vector)), () => raise(Vector.DoubleFault));
    });
});
