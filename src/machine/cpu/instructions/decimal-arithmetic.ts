/** Decimal arithmetic, which only 32-bit code has. */
import { Operation } from "../flags";
import { define, type Definition, type Instruction } from "../instruction";
import { Flag, Gpr } from "../state";
import { Vector } from "../system/faults";
import { pin } from "../wasm/statements";
import { select, type Value } from "../wasm/value";

const ADJUSTED = Flag.Carry | Flag.Auxiliary;

const lowDigitOverflowed = (x: Instruction): Value => pin(x.gpr(Gpr.Ax, 1).and(15).above(9).or(x.flags.bits().bit(4)));

function setAl(x: Instruction, value: Value): void {
    const result = pin(value.low(1));
    x.gpr(Gpr.Ax, 1).set(result);
    x.flags.set(Operation.Logic, 1, result);
}

/** OF is undefined. */
function adjustPacked(x: Instruction, sign: 1 | -1): void {
    const al = pin(x.gpr(Gpr.Ax, 1));
    const [low, high] = [lowDigitOverflowed(x), pin(al.above(0x99).or(x.flags.carry()))];
    setAl(x, al.add(select(low, 6 * sign, 0)).add(select(high, 0x60 * sign, 0)));
    const carry = sign === 1 ? high : high.or(low.and(al.below(6)));
    x.flags.update(ADJUSTED, carry.or(low.shl(4)));
}

/** Only CF and AF are defined. */
function adjustUnpacked(x: Instruction, sign: 1 | -1): void {
    const [ax, overflowed] = [x.gpr(Gpr.Ax, 2), lowDigitOverflowed(x)];
    ax.set(ax.add(select(overflowed, 0x106 * sign, 0)).and(0xff0f));
    x.flags.setBits(select(overflowed, ADJUSTED, 0));
}

export const decimalArithmetic: Definition[] = [
    define("daa", "27 i64", x => adjustPacked(x, 1)),
    define("das", "2F i64", x => adjustPacked(x, -1)),
    define("aaa", "37 i64", x => adjustUnpacked(x, 1)),
    define("aas", "3F i64", x => adjustUnpacked(x, -1)),
    define("aam", "D4 ib i64", x => {
        const [al, base] = [x.gpr(Gpr.Ax, 1), x.immediate(1)];
        x.faultIf(base.isZero(), Vector.DivideError);
        x.ah.set(al.div(base));
        setAl(x, al.rem(base));
    }),
    define("aad", "D5 ib i64", x => {
        setAl(x, x.gpr(Gpr.Ax, 1).add(x.ah.mul(x.immediate(1))));
        x.ah.set(0);
    }),
];
