/** Shifts and rotates. With a count of zero they change no flag. OF is defined only for a count of one. */
import { Operation } from "../flags";
import { define, type Definition, type Instruction } from "../instruction";
import { Gpr } from "../state";
import { pin, repeatWhile, variable, type Place } from "../wasm/statements";
import { i32, I64, select, type Value } from "../wasm/value";
import { withSizes } from "./families";

type Shift = (x: Instruction, destination: Place, count: Value) => void;

const shift =
    (operation: Operation, result: (value: Value, count: Value, size: number) => Value): Shift =>
    (x, destination, count) => {
        const value = pin(destination);
        x.flags.setIf(count, operation, x.size, value, count);
        destination.set(result(value, count, x.size));
    };

/** `carry`: the new CF. */
function setRotateFlags(x: Instruction, left: boolean, result: Value, carry: Value, count: Value): void {
    const top = 8 * x.size - 1;
    x.flags.override(carry, result.bit(top).xor(left ? carry : result.bit(top - 1)), count);
}

const rotate =
    (left: boolean): Shift =>
    (x, destination, count) => {
        // repeated over 32 bits, a narrow operand rotates as they do
        const value = x.size < 4 ? destination.mul(x.size === 1 ? 0x0101_0101 : 0x1_0001) : destination;
        const result = pin(left ? value.rotl(count) : value.rotr(count));
        setRotateFlags(x, left, result, result.bit(left ? 0 : 8 * x.size - 1), count);
        destination.set(result);
    };

const rotateThroughCarry =
    (left: boolean): Shift =>
    (x, destination, count) => {
        const top = 8 * x.size - 1;
        const [value, carry, steps] = [variable(destination), variable(x.flags.carry()), variable(count)];
        repeatWhile(steps, () => {
            const incoming = pin(carry.to(value.type));
            carry.set(value.bit(left ? top : 0));
            value.set(left ? value.shl(1).or(incoming) : value.shr(1).or(incoming.shl(top)));
            steps.set(steps.sub(1));
        });
        setRotateFlags(x, left, value, carry, count);
        destination.set(value);
    };

/** For 16 bits, a count above 16 gives an undefined result. */
const doubleShift =
    (left: boolean): Shift =>
    (x, destination, count) => {
        const bits = 8 * x.size;
        const value = pin(destination);
        const [other, rest] = [x.reg().to(I64), i32(bits).sub(count)];
        // a shift by 64 would shift by nothing
        const incoming = select(count, left ? other.shr(rest) : other.shl(rest), 0);
        const result = pin((left ? value.shl(count) : value.shr(count)).or(incoming.to(value.type)).low(x.size));
        x.flags.setIf(count, Operation.Logic, x.size, result);
        x.flags.override(value.bit(left ? rest : count.sub(1)), value.xor(result).bit(bits - 1), count);
        destination.set(result);
    };

const shiftLeft = shift(Operation.ShiftLeft, (value, count) => value.shl(count));

/** By ModRM.reg. */
const SHIFTS: [string, Shift][] = [
    ["rol", rotate(true)],
    ["ror", rotate(false)],
    ["rcl", rotateThroughCarry(true)],
    ["rcr", rotateThroughCarry(false)],
    ["shl", shiftLeft],
    ["shr", shift(Operation.ShiftRight, (value, count) => value.shr(count))],
    ["shl", shiftLeft],
    ["sar", shift(Operation.ShiftArithmetic, (value, count, size) => value.signed(size).sar(count))],
];

const by =
    (count: (x: Instruction) => Value, action: Shift) =>
    (x: Instruction): void =>
        action(x, x.rm("write"), pin(count(x).and(x.size === 8 ? 63 : 31)));

const immediate = (x: Instruction): Value => x.immediate(1);
const cl = (x: Instruction): Value => x.gpr(Gpr.Cx, 1);

export const shiftAndRotate: Definition[] = [
    ...SHIFTS.flatMap(([mnemonic, action], reg) => [
        ...withSizes(mnemonic, `C0 /${reg} ib`, by(immediate, action)),
        ...withSizes(
            mnemonic,
            `D0 /${reg}`,
            by(() => i32(1), action),
        ),
        ...withSizes(mnemonic, `D2 /${reg}`, by(cl, action)),
    ]),
    define("shld", "0F A4 /r ib", by(immediate, doubleShift(true))),
    define("shld", "0F A5 /r", by(cl, doubleShift(true))),
    define("shrd", "0F AC /r ib", by(immediate, doubleShift(false))),
    define("shrd", "0F AD /r", by(cl, doubleShift(false))),
];
