/** Instructions that read and write RFLAGS. */
import { define, type Definition, type Instruction } from "../instruction";
import { controlFlags, Flag, Gpr, interruptRequest, interruptShadow } from "../state";
import { Vector } from "../system/faults";
import { rflags } from "../system/interrupts";
import { pin } from "../wasm/statements";
import { i32, I64, select, type Value } from "../wasm/value";

const IN_AH = Flag.Status & 0xff;
const UNPRIVILEGED = Flag.Trap | Flag.Direction | Flag.NestedTask | Flag.AlignmentCheck | Flag.Id;

const hasIoPrivilege = (): Value => controlFlags.and(Flag.Iopl).eq(Flag.Iopl);

/** The TSS's bitmap of ports is not consulted. */
export function requireIoPrivilege(x: Instruction): void {
    if (x.isUser) x.faultIf(hasIoPrivilege().isZero(), Vector.GeneralProtection);
}

/** Loads the flags that this privilege level may change, apart from RF. */
export function loadFlags(x: Instruction, operand: Value, size = x.size): void {
    const value = pin(operand.low(4));
    const privileged = x.isUser ? select(hasIoPrivilege(), Flag.Interrupt, 0) : i32(Flag.Interrupt | Flag.Iopl);
    const changed = pin(privileged.or(UNPRIVILEGED).low(Math.min(size, 4)));
    controlFlags.set(controlFlags.and(changed.not()).or(value.and(changed)));
    x.flags.setBits(value.and(Flag.Status));
}

export const flagControl: Definition[] = [
    define("clc", "F8", x => x.flags.override(i32(0))),
    define("stc", "F9", x => x.flags.override(i32(1))),
    define("cmc", "F5", x => x.flags.override(x.flags.carry().isZero())),
    define("cld", "FC", () => controlFlags.set(controlFlags.and(~Flag.Direction))),
    define("std", "FD", () => controlFlags.set(controlFlags.or(Flag.Direction))),
    define("lahf", "9F", x => x.ah.set(x.flags.bits().and(IN_AH).or(Flag.AlwaysSet))),
    define("sahf", "9E", x => x.flags.update(IN_AH, x.ah.and(IN_AH))),
    define("salc", "D6 i64", x => x.gpr(Gpr.Ax, 1).set(x.flags.carry().neg())),
    define("pushf", "9C d64", x => x.push(rflags(x.flags).and(~Flag.Resume))),
    define("popf", "9D d64", x => {
        const value = x.peek();
        x.interpretIf(value.low(4).and(Flag.Trap).or(interruptRequest));
        x.stackPointer.set(x.stackPointer.add(x.size));
        loadFlags(x, value);
    }),
    define("cli", "FA", x => {
        requireIoPrivilege(x);
        controlFlags.set(controlFlags.and(~Flag.Interrupt));
    }),
    define("sti", "FB", x => {
        requireIoPrivilege(x);
        x.interpretIf(interruptRequest);
        interruptShadow.set(x.next.to(I64));
        controlFlags.set(controlFlags.or(Flag.Interrupt));
    }),
];
