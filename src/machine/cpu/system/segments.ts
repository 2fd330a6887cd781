/**
 * Segment descriptors. Only FS and GS may have a base, and limits are not checked: that is all that 64-bit mode has, and
 * all that Linux's 32-bit programs use. A 16-bit or non-flat segment raises #GP when it is loaded.
 */
import { accessMemory } from "../memory/access";
import { Access } from "../memory/tlb";
import { gdt, ldt, mode, Mode, Segment, segmentBase, selector } from "../state";
import { helper } from "../wasm/linker";
import { cell, leave, leaveIf, pin, when } from "../wasm/statements";
import { i32, I32, i64, I64, select, type Value } from "../wasm/value";
import { failIf, fault, Vector } from "./faults";

export const privilegeLevel = (): Value => select(mode, 3, 0);

export const isNull = (value: Value): Value => value.and(0xfffc).isZero();

/** The fields of a descriptor. */
export const descriptorFields = (descriptor: Value) => ({
    base: descriptor.shr(16).and(0xff_ffff).or(descriptor.shr(56).shl(24)),
    limit: limitOf(descriptor),
    /** Of code: readable. */
    writable: descriptor.bit(41),
    code: descriptor.bit(43),
    /** Code or data. */
    ordinary: descriptor.bit(44),
    level: descriptor.shr(45).to(I32).and(3),
    present: descriptor.bit(47),
    long: descriptor.bit(53),
    default32: descriptor.bit(54),
});

function limitOf(descriptor: Value): Value {
    const units = descriptor.to(I32).and(0xffff).or(descriptor.shr(32).to(I32).and(0xf_0000));
    return select(descriptor.bit(55), units.shl(12).or(0xfff), units);
}

/** Returns zero for a null selector, for one beyond its table, and after a fault. */
export const readDescriptor = helper("readDescriptor", [I32], I64, value => {
    const isLocal = value.and(4);
    const offset = pin(value.and(0xfff8));
    leaveIf(isNull(value).or(offset.add(7).above(select(isLocal, ldt.limit, gdt.limit))), i64(0));
    const linear = accessMemory(select(isLocal, ldt.base, gdt.base).add(offset.to(I64)), 8, Access.Read);
    leaveIf(linear.isZero(), i64(0));
    return cell(8, linear);
});

/** Raises a fault unless the selector may be loaded at the privilege level. Returns the segment's base. */
export const checkDataSegment = helper("checkDataSegment", [I32, I32, I32], I64, (segment, value, level) => {
    const isStack = pin(segment.eq(Segment.Ss));
    const refuseIf = (condition: Value, vector = Vector.GeneralProtection): void =>
        failIf(condition, vector, value.and(0xfffc), i64(0));
    when(isNull(value), () => {
        refuseIf(isStack.and(level.ne(0)));
        leave(i64(0));
    });
    const fields = descriptorFields(readDescriptor(value));
    leaveIf(fault.raised, i64(0));
    const requested = value.and(3);
    refuseIf(fields.ordinary.isZero().or(fields.code.and(fields.writable.isZero())));
    refuseIf(fields.level.below(level).or(fields.level.below(requested)));
    refuseIf(isStack.and(fields.code.or(fields.writable.isZero()).or(fields.level.ne(level)).or(requested.ne(level))));
    refuseIf(isStack.and(fields.present.isZero()), Vector.StackFault);
    refuseIf(fields.present.isZero(), Vector.SegmentNotPresent);
    refuseIf(segment.below(Segment.Fs).and(fields.base.ne(0)));
    return fields.base;
});

export const loadDataSegment = helper("loadDataSegment", [I32, I32], undefined, (segment, value) => {
    const base = checkDataSegment(segment, value, privilegeLevel());
    leaveIf(fault.raised);
    selector(segment).set(value);
    when(segment.aboveOrEqual(Segment.Fs), () => segmentBase(segment.sub(Segment.Fs - 1)).set(base));
});

/** Raises a fault unless a far transfer may go to the selector, at its own privilege level. Returns the new Mode. */
export const checkCodeSegment = helper("checkCodeSegment", [I32], I32, value => {
    const refuseIf = (condition: Value, vector = Vector.GeneralProtection): void =>
        failIf(condition, vector, value.and(0xfffc), i32(0));
    const fields = descriptorFields(readDescriptor(value));
    leaveIf(fault.raised, i32(0));
    const level = pin(value.and(3));
    refuseIf(fields.ordinary.and(fields.code).isZero().or(fields.level.ne(level)).or(level.below(privilegeLevel())));
    refuseIf(fields.present.isZero(), Vector.SegmentNotPresent);
    refuseIf(fields.long.eq(fields.default32).or(fields.default32.and(fields.base.ne(0))));
    refuseIf(level.ne(3).and(level.or(fields.default32).ne(0)));
    return select(fields.long, select(level, Mode.User, Mode.Kernel), Mode.Compatibility);
});
