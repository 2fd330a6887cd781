/** Segment registers and descriptors. */
import { Form } from "../decoder/record";
import { define, type Definition, type Instruction } from "../instruction";
import { Flag, fsBase, gsBase, msr, Segment, selector } from "../state";
import { isNotCanonical } from "../memory/paging";
import { fault, Vector } from "../system/faults";
import { descriptorFields, loadDataSegment, privilegeLevel, readDescriptor } from "../system/segments";
import { cell, pin, when, type Cell } from "../wasm/statements";
import { I64, select, type Operand, type Value } from "../wasm/value";

/** For interpreted instructions, after a helper that may have raised a fault. */
export const stopAfterFault = (x: Instruction): void => when(fault.raised, () => x.jump(x.next), "unlikely");

function load(x: Instruction, segment: Operand, value: Value): void {
    loadDataSegment(segment, value.low(2));
    stopAfterFault(x);
}

/** A selector takes 16 bits in memory, and is extended in a register. */
export const storeSelector = (x: Instruction, value: Value): void =>
    x.rm("write", x.has(Form.Memory) ? 2 : x.size).set(value);

const stackForms = (segment: Segment, push: string, pop?: string): Definition[] => [
    define("push", `${push} d64`, x => x.push(selector(segment))),
    ...(pop === undefined
        ? []
        : [
              define("pop", `${pop} d64 interpreted`, x => {
                  load(x, segment, x.peek());
                  x.stackPointer.set(x.stackPointer.add(x.size));
              }),
          ]),
];

const loadPointer = (mnemonic: string, encoding: string, segment: Segment): Definition =>
    define(mnemonic, `${encoding} /r mem interpreted`, x => {
        const pointer = x.bytes(x.address(), x.size + 2, "read");
        const offset = pin(cell(x.size, pointer));
        load(x, segment, cell(2, pointer, x.size));
        x.reg().set(offset);
    });

type Fields = ReturnType<typeof descriptorFields>;

/** Sets ZF if the descriptor is one of code or data that this privilege level may see, and `accepts` holds. */
function inspect(
    x: Instruction,
    accepts: (fields: Fields) => Operand,
    result?: (fields: Fields, descriptor: Value) => Value,
): void {
    const value = pin(x.rm("read", 2));
    const descriptor = readDescriptor(value);
    stopAfterFault(x);
    const fields = descriptorFields(descriptor);
    const isVisible = fields.level.aboveOrEqual(privilegeLevel()).and(fields.level.aboveOrEqual(value.and(3)));
    const isValid = pin(fields.ordinary.and(isVisible).and(accepts(fields)));
    if (result) when(isValid, () => x.reg().set(result(fields, descriptor)));
    x.flags.update(Flag.Zero, select(isValid, Flag.Zero, 0));
}

const baseForms = (name: string, reg: number, base: Cell): Definition[] => [
    define(`rd${name}base`, `F3 0F AE /${reg} reg o64`, x => x.rm("write", x.gprSize).set(base)),
    define(`wr${name}base`, `F3 0F AE /${reg + 2} reg o64`, x => {
        const value = pin(x.rm("read", x.gprSize).to(I64));
        x.faultIf(isNotCanonical(value), Vector.GeneralProtection);
        base.set(value);
    }),
];

const SEGMENTS = [Segment.Es, Segment.Cs, Segment.Ss, Segment.Ds, Segment.Fs, Segment.Gs];

export const segmentRegisters: Definition[] = [
    ...SEGMENTS.map(segment => define("mov", `8C /${segment}`, x => storeSelector(x, selector(segment)))),
    ...SEGMENTS.filter(segment => segment !== Segment.Cs).map(segment =>
        define("mov", `8E /${segment} interpreted`, x => load(x, segment, x.rm("read", 2))),
    ),
    ...stackForms(Segment.Es, "06 i64", "07 i64"),
    ...stackForms(Segment.Cs, "0E i64"),
    ...stackForms(Segment.Ss, "16 i64", "17 i64"),
    ...stackForms(Segment.Ds, "1E i64", "1F i64"),
    ...stackForms(Segment.Fs, "0F A0", "0F A1"),
    ...stackForms(Segment.Gs, "0F A8", "0F A9"),
    loadPointer("les", "C4 i64", Segment.Es),
    loadPointer("lds", "C5 i64", Segment.Ds),
    loadPointer("lss", "0F B2", Segment.Ss),
    loadPointer("lfs", "0F B4", Segment.Fs),
    loadPointer("lgs", "0F B5", Segment.Gs),
    ...baseForms("fs", 0, fsBase),
    ...baseForms("gs", 1, gsBase),
    define("swapgs", "0F 01 F8 o64 privileged", () => {
        const base = pin(gsBase);
        gsBase.set(msr.kernelGsBase);
        msr.kernelGsBase.set(base);
    }),
    define("lar", "0F 02 /r interpreted", x =>
        inspect(
            x,
            () => 1,
            (_, descriptor) => descriptor.shr(32).and(0xff_ff00),
        ),
    ),
    define("lsl", "0F 03 /r interpreted", x =>
        inspect(
            x,
            () => 1,
            ({ limit }) => limit,
        ),
    ),
    define("verr", "0F 00 /4 interpreted", x => inspect(x, ({ code, writable }) => code.isZero().or(writable))),
    define("verw", "0F 00 /5 interpreted", x => inspect(x, ({ code, writable }) => code.isZero().and(writable))),
    define("arpl", "63 /r i64", x => {
        const [destination, level] = [x.rm("write", 2), pin(x.reg(2).and(3))];
        const isRaised = pin(destination.and(3).below(level));
        destination.set(select(isRaised, destination.and(~3).or(level), destination));
        x.flags.update(Flag.Zero, select(isRaised, Flag.Zero, 0));
    }),
];
