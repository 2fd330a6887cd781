/** Transfers that load CS: system calls, interrupts, and far jumps, calls and returns. There are no call gates. */
import { Form } from "../decoder/record";
import { define, Flow, type Definition, type Instruction, type Semantics } from "../instruction";
import { isNotCanonical } from "../memory/paging";
import { controlFlags, dr6, Flag, gpr, Gpr, mode, Mode, msr, rip, Segment, selector } from "../state";
import { debugTraps } from "../system/debug";
import { Vector } from "../system/faults";
import { Cause, deliver, rflags } from "../system/interrupts";
import { checkCodeSegment, checkDataSegment } from "../system/segments";
import { cell, pin, when } from "../wasm/statements";
import { i32, I64, select, type Operand, type Value } from "../wasm/value";
import { loadFlags } from "./flag-control";
import { stopAfterFault } from "./segment-registers";

const far = (mnemonic: string, encoding: string, semantics: Semantics): Definition =>
    define(mnemonic, `${encoding} interpreted`, semantics, Flow.Indirect);

function interrupt(x: Instruction, vector: Operand, cause = Cause.Software): void {
    deliver(vector, cause, x.next.to(I64));
    x.jump(rip);
}

interface FarTarget {
    selector: Value;
    offset: Value;
    mode: Value;
}

function checkTarget(x: Instruction, segment: Value, offset: Value): FarTarget {
    const value = pin(segment.low(2));
    const newMode = checkCodeSegment(value);
    stopAfterFault(x);
    const address = pin(select(newMode.eq(Mode.Compatibility), offset.low(4).to(I64), offset.to(I64)));
    x.faultIf(isNotCanonical(address), Vector.GeneralProtection);
    return { selector: value, offset: address, mode: newMode };
}

function enter(x: Instruction, target: FarTarget): void {
    // translated 32-bit code has no room for the operands of a 64-bit operation
    x.flags.setBits(x.flags.bits());
    selector(Segment.Cs).set(target.selector);
    mode.set(target.mode);
    x.jump(target.offset);
}

/** Returns the function that loads them. */
function checkStack(x: Instruction, target: FarTarget, offset: Value): () => void {
    const at = x.stackPointer.add(offset.to(x.stackPointer.type));
    const bytes = x.bytes(at, 2 * x.size, "read");
    const [pointer, segment] = [pin(cell(x.size, bytes)), pin(cell(2, bytes, x.size))];
    checkDataSegment(Segment.Ss, segment, target.selector.and(3));
    stopAfterFault(x);
    return () => {
        gpr(Gpr.Sp).set(pointer);
        selector(Segment.Ss).set(segment);
    };
}

function interruptReturn(x: Instruction): void {
    const { size, stackPointer } = x;
    x.faultIf(controlFlags.and(Flag.NestedTask), Vector.GeneralProtection);
    const [offset, segment, flags] = [x.peek(0), x.peek(size), x.peek(2 * size)];
    const target = checkTarget(x, segment, offset);
    if (x.long) checkStack(x, target, i32(3 * size))();
    else stackPointer.set(stackPointer.add(3 * size));
    loadFlags(x, flags);
    controlFlags.set(controlFlags.and(~Flag.Resume).or(flags.low(4).and(Flag.Resume)));
    enter(x, target);
}

function returnFar(x: Instruction, released: Value): void {
    const { size, stackPointer } = x;
    const target = checkTarget(x, x.peek(size), x.peek(0));
    const popped = pin(released.add(2 * size));
    const pop = (bytes: Value): void => stackPointer.set(stackPointer.add(bytes.to(stackPointer.type)));
    if (!x.isUser)
        when(target.mode, () => {
            checkStack(x, target, popped)();
            pop(released);
            enter(x, target);
        });
    pop(popped);
    enter(x, target);
}

function jumpFar(x: Instruction, isCall: boolean): void {
    const { size } = x;
    const pointer = x.has(Form.Memory) ? x.bytes(x.address(), size + 2, "read") : undefined;
    const offset = pin(pointer ? cell(size, pointer) : x.immediate());
    const target = checkTarget(x, pointer ? cell(2, pointer, size) : x.fields.immediate.shr(8 * size), offset);
    x.faultIf(target.mode.ne(Mode.Kernel).ne(Number(x.isUser)), Vector.GeneralProtection, target.selector.and(0xfffc));
    if (isCall) {
        const frame = x.bytes(x.stackPointer.sub(2 * size), 2 * size, "write");
        cell(size, frame).set(x.next);
        cell(size, frame, size).set(selector(Segment.Cs));
        x.stackPointer.set(x.stackPointer.sub(2 * size));
    }
    enter(x, target);
}

const EFER_SYSCALL_BIT = 0;

const requireSystemCalls = (x: Instruction): void =>
    x.faultIf(msr.efer.bit(EFER_SYSCALL_BIT).isZero(), Vector.InvalidOpcode);

function systemCall(x: Instruction): void {
    requireSystemCalls(x);
    const flags = pin(rflags(x.flags).and(~Flag.Resume));
    gpr(Gpr.Cx).set(x.next);
    gpr(Gpr.R11).set(flags);
    const masked = pin(flags.and(msr.syscallMask.low(4).not()));
    controlFlags.set(masked.and(~(Flag.Status | Flag.AlwaysSet)));
    x.flags.setBits(masked.and(Flag.Status));
    // the new TF decides whether this instruction traps
    debugTraps.set(select(masked.and(Flag.Trap), debugTraps, 0));
    const code = pin(msr.star.shr(32).low(2).and(0xfffc));
    selector(Segment.Ss).set(code.add(8));
    enter(x, { selector: code, offset: x.long ? msr.lstar : msr.cstar, mode: i32(Mode.Kernel) });
}

function systemReturn(x: Instruction): void {
    requireSystemCalls(x);
    const toLong = x.size === 8;
    const base = pin(msr.star.shr(48).low(2));
    loadFlags(x, gpr(Gpr.R11), 8);
    selector(Segment.Ss).set(base.add(8).or(3));
    enter(x, {
        selector: base.add(toLong ? 16 : 0).or(3),
        offset: x.gpr(Gpr.Cx, x.gprSize),
        mode: i32(toLong ? Mode.User : Mode.Compatibility),
    });
}

export const farTransfer: Definition[] = [
    far("syscall", "0F 05", systemCall),
    far("sysret", "0F 07 privileged", systemReturn),
    far("int", "CD ib", x => interrupt(x, x.immediate(1))),
    far("int3", "CC", x => interrupt(x, Vector.Breakpoint)),
    far("int1", "F1", x => {
        dr6.set(dr6.and(~15));
        interrupt(x, Vector.Debug, Cause.External);
    }),
    far("into", "CE i64", x => {
        when(x.flags.bits().and(Flag.Overflow), () => interrupt(x, Vector.Overflow));
        x.jump(x.next);
    }),
    far("iret", "CF", interruptReturn),
    far("retf", "CB", x => returnFar(x, i32(0))),
    far("retf", "CA iw", x => returnFar(x, x.immediate(2))),
    far("jmpf", "FF /5 mem", x => jumpFar(x, false)),
    far("jmpf", "EA pointer i64", x => jumpFar(x, false)),
    far("callf", "FF /3 mem", x => jumpFar(x, true)),
    far("callf", "9A pointer i64", x => jumpFar(x, true)),
];
