/** Moves, exchanges, conversions and the stack. */
import { hex } from "../decoder/encoding";
import { Form } from "../decoder/record";
import { define, type Definition, type Instruction, type Use } from "../instruction";
import { Flag, Gpr } from "../state";
import { cell, pin, when, type Place } from "../wasm/statements";
import { I64, select, typeOfSize, type Value } from "../wasm/value";
import { add, subtract } from "./binary-arithmetic";
import { withConditions, withSizes } from "./families";

function exchange(one: Place, other: Place): void {
    const value = pin(one);
    one.set(other);
    other.set(value);
}

export function swapBytes(operand: Value, size: number): Value {
    const value = pin(operand);
    if (size === 2) return value.shl(8).or(value.shr(8)).low(2);
    if (size === 4) return value.and(0x00ff_00ff).rotr(8).or(value.rotl(8).and(0x00ff_00ff));
    return swapBytes(value.low(4), 4)
        .to(I64)
        .shl(32)
        .or(swapBytes(value.shr(32).low(4), 4).to(I64));
}

const absolute = (x: Instruction, use: Use): Place => x.memory(x.address(x.immediate(x.addressSize)), x.size, use);

function extend(x: Instruction, from: number, signed: boolean): void {
    const value = x.rm("read", from);
    x.reg().set(signed ? value.signed(from, typeOfSize(x.size)) : value);
}

/** A 32-bit register that keeps its value also keeps its upper half. */
function setIf(x: Instruction, condition: Value, number: Value | Gpr, value: Value): void {
    const register = x.gpr(number, x.size === 4 ? x.wordSize : x.size);
    register.set(select(condition, value.to(register.type), register));
}

function compareAndExchange(x: Instruction): void {
    const destination = x.rm("write");
    const [expected, found, replacement] = [pin(x.gpr(Gpr.Ax)), pin(destination), pin(x.reg())];
    subtract(x, expected, found);
    setIf(x, expected.ne(found), Gpr.Ax, found);
    if (x.has(Form.Memory)) destination.set(select(expected.eq(found), replacement, found));
    else setIf(x, expected.eq(found), x.fields.rm, replacement);
}

function compareAndExchangePair(x: Instruction): void {
    const size = x.gprSize;
    const bytes = x.bytes(size === 8 ? x.aligned(x.address(), 16) : x.address(), 2 * size, "write");
    const [low, high] = [cell(size, bytes), cell(size, bytes, size)];
    const isEqual = pin(low.eq(x.gpr(Gpr.Ax, size)).and(high.eq(x.gpr(Gpr.Dx, size))));
    when(isEqual, () => {
        low.set(x.gpr(Gpr.Bx, size));
        high.set(x.gpr(Gpr.Cx, size));
    });
    when(isEqual.isZero(), () => {
        x.gpr(Gpr.Ax, size).set(low);
        x.gpr(Gpr.Dx, size).set(high);
    });
    x.flags.update(Flag.Zero, select(isEqual, Flag.Zero, 0));
}

function pop(x: Instruction): void {
    const { stackPointer, size } = x;
    const value = x.peek();
    if (x.has(Form.Memory)) {
        // the address is computed with the stack pointer after the pop
        const offset = x.offset();
        const adjusted = offset.add(select(x.fields.base.eq(Gpr.Sp), size, 0).to(offset.type)).low(x.addressSize);
        x.memory(x.address(adjusted), size, "write").set(value);
    }
    stackPointer.set(stackPointer.add(size));
    if (!x.has(Form.Memory)) x.rm("write").set(value);
}

const LEGACY_REGISTERS = [Gpr.Di, Gpr.Si, Gpr.Bp, Gpr.Sp, Gpr.Bx, Gpr.Dx, Gpr.Cx, Gpr.Ax];

function pushAll(x: Instruction): void {
    const { stackPointer, size } = x;
    const bytes = x.bytes(stackPointer.sub(8 * size), 8 * size, "write");
    LEGACY_REGISTERS.forEach((register, index) => cell(size, bytes, index * size).set(x.gpr(register)));
    stackPointer.set(stackPointer.sub(8 * size));
}

function popAll(x: Instruction): void {
    const { stackPointer, size } = x;
    const bytes = x.bytes(stackPointer, 8 * size, "read");
    LEGACY_REGISTERS.forEach((register, index) => {
        if (register !== Gpr.Sp) x.gpr(register).set(cell(size, bytes, index * size));
    });
    stackPointer.set(stackPointer.add(8 * size));
}

export const dataTransfer: Definition[] = [
    ...withSizes("mov", "88 /r", x => x.rm("write").set(x.reg())),
    ...withSizes("mov", "8A /r", x => x.reg().set(x.rm("read"))),
    ...withSizes("mov", "C6 /0 iz", x => x.rm("write").set(x.immediate())),
    ...withSizes("mov", "A0 moffs", x => x.gpr(Gpr.Ax).set(absolute(x, "read"))),
    ...withSizes("mov", "A2 moffs", x => absolute(x, "write").set(x.gpr(Gpr.Ax))),
    define("mov", "B0+r ib byte", x => x.rm("write").set(x.immediate())),
    define("mov", "B8+r iv", x => x.rm("write").set(x.immediate())),
    define("movnti", "NP 0F C3 /r mem", x => x.rm("write").set(x.reg())),
    define("movzx", "0F B6 /r", x => extend(x, 1, false)),
    define("movzx", "0F B7 /r", x => extend(x, 2, false)),
    define("movsx", "0F BE /r", x => extend(x, 1, true)),
    define("movsx", "0F BF /r", x => extend(x, 2, true)),
    define("movsxd", "63 /r o64", x => extend(x, Math.min(x.size, 4), true)),
    ...["NP", "66"].flatMap(prefix => [
        define("movbe", `${prefix} 0F 38 F0 /r mem`, x => x.reg().set(swapBytes(x.rm("read"), x.size))),
        define("movbe", `${prefix} 0F 38 F1 /r mem`, x => x.rm("write").set(swapBytes(x.reg(), x.size))),
    ]),
    ...withConditions(
        "cmov",
        code => `0F ${hex(0x40 + code)} /r`,
        (x, code) => {
            const source = x.rm("read");
            x.reg().set(select(x.flags.condition(code), source, x.reg()));
        },
    ),
    define("lea", "8D /r mem", x => x.reg().set(x.offset())),
    define("xlat", "D7", x => {
        const [al, table] = [x.gpr(Gpr.Ax, 1), x.gpr(Gpr.Bx, x.addressSize)];
        al.set(x.memory(x.address(table.add(al.to(table.type)).low(x.addressSize)), 1, "read"));
    }),
    define("cwde", "98", x => x.gpr(Gpr.Ax).set(x.gpr(Gpr.Ax).signed(x.size / 2))),
    define("cdq", "99", x =>
        x.gpr(Gpr.Dx).set(
            x
                .gpr(Gpr.Ax)
                .signed(x.size)
                .sar(x.size === 8 ? 63 : 31),
        ),
    ),
    // for 16 bits the result is undefined
    define("bswap", "0F C8+r", x => x.rm("write").set(swapBytes(x.rm("read"), x.size))),

    ...withSizes("xchg", "86 /r lock", x => exchange(x.rm("write"), x.reg())),
    // with RAX itself this is NOP or PAUSE, which clear no upper half
    define("xchg", "90+r", x => when(x.fields.rm, () => exchange(x.rm("write"), x.gpr(Gpr.Ax)))),
    ...withSizes("xadd", "0F C0 /r lock", x => {
        const destination = x.rm("write");
        const before = pin(destination);
        const sum = add(x, before, x.reg());
        x.reg().set(before);
        destination.set(sum);
    }),
    ...withSizes("cmpxchg", "0F B0 /r lock", compareAndExchange),
    define("cmpxchg8b", "0F C7 /1 mem lock", compareAndExchangePair),

    define("push", "50+r d64", x => x.push(x.rm("read"))),
    define("push", "FF /6 d64", x => x.push(pin(x.rm("read")))),
    define("push", "68 iz d64", x => x.push(x.immediate())),
    define("push", "6A ib d64", x => x.push(x.immediate())),
    define("pop", "58+r d64", pop),
    define("pop", "8F /0 d64", pop),
    define("pusha", "60 i64", pushAll),
    define("popa", "61 i64", popAll),
];
