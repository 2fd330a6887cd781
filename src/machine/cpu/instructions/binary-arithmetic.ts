/** Binary arithmetic and logical instructions. */
import { hex } from "../decoder/encoding";
import { Operation } from "../flags";
import { define, type Definition, type Instruction, type Use } from "../instruction";
import { Gpr } from "../state";
import { Vector } from "../system/faults";
import { pin, type Place } from "../wasm/statements";
import { constant, i64, I64, select, type Value } from "../wasm/value";
import { divideWide, multiplyHigh } from "../wasm/wide-arithmetic";
import { withSizes } from "./families";

/** Sets the flags, and returns the result, in which the bits above the operand size are undefined. */
type Calculation = (x: Instruction, a: Value, b: Value) => Value;

const arithmetic =
    (operation: Operation.Add | Operation.Subtract): Calculation =>
    (x, left, right) => {
        const [a, b] = [pin(left), pin(right)];
        x.flags.set(operation, x.size, a, b);
        return operation === Operation.Add ? a.add(b) : a.sub(b);
    };

export const [add, subtract] = [arithmetic(Operation.Add), arithmetic(Operation.Subtract)];

const logic =
    (method: "and" | "or" | "xor"): Calculation =>
    (x, a, b) => {
        const result = pin(a[method](b));
        x.flags.set(Operation.Logic, x.size, result);
        return result;
    };

const addWithCarry: Calculation = (x, left, right) => {
    const [a, b] = [pin(left), pin(right)];
    const sum = pin(a.add(b).add(x.flags.carry().to(a.type)).low(x.size));
    x.flags.set(Operation.Carries, x.size, sum, a.and(b).or(a.or(b).and(sum.not())));
    return sum;
};

const subtractWithBorrow: Calculation = (x, left, right) => {
    const [a, b] = [pin(left), pin(right)];
    const difference = pin(a.sub(b).sub(x.flags.carry().to(a.type)).low(x.size));
    x.flags.set(Operation.Carries, x.size, difference, a.not().and(b).or(a.not().or(b).and(difference)));
    return difference;
};

function apply(x: Instruction, calculate: Calculation, use: Use, destination: Place, source: Value): void {
    const result = calculate(x, destination, source);
    if (use === "write") destination.set(result);
}

/** In the order of their opcodes. */
const ALU: [string, Calculation][] = [
    ["add", add],
    ["or", logic("or")],
    ["adc", addWithCarry],
    ["sbb", subtractWithBorrow],
    ["and", logic("and")],
    ["sub", subtract],
    ["xor", logic("xor")],
    ["cmp", subtract],
];

function aluForms([mnemonic, calculate]: [string, Calculation], number: number): Definition[] {
    const [use, lock] = mnemonic === "cmp" ? (["read", ""] as const) : (["write", "lock"] as const);
    const withImmediate = (x: Instruction): void => apply(x, calculate, use, x.rm(use), x.immediate());
    return [
        ...withSizes(mnemonic, `${hex(8 * number)} /r ${lock}`, x => apply(x, calculate, use, x.rm(use), x.reg())),
        ...withSizes(mnemonic, `${hex(8 * number + 2)} /r`, x => apply(x, calculate, use, x.reg(), x.rm("read"))),
        ...withSizes(mnemonic, `${hex(8 * number + 4)} iz`, x =>
            apply(x, calculate, use, x.gpr(Gpr.Ax), x.immediate()),
        ),
        ...withSizes(mnemonic, `80 /${number} iz ${lock}`, withImmediate),
        define(mnemonic, `82 /${number} ib byte i64 ${lock}`, withImmediate),
        define(mnemonic, `83 /${number} ib ${lock}`, withImmediate),
    ];
}

function step(x: Instruction, operation: Operation.Add | Operation.Subtract): void {
    const destination = x.rm("write");
    const value = pin(destination);
    x.flags.setKeepingCarry(operation, x.size, value, 1);
    destination.set(value.add(operation === Operation.Add ? 1 : -1));
}

/** The pair that holds a product or a dividend: AH and AL for bytes. */
const accumulators = (x: Instruction): { low: Place; high: Place } => ({
    low: x.gpr(Gpr.Ax),
    high: x.size === 1 ? x.ah : x.gpr(Gpr.Dx),
});

const widen = (value: Value, size: number, signed: boolean): Value =>
    signed ? value.signed(size, I64) : value.to(I64);

function multiply(x: Instruction, signed: boolean): void {
    const { size } = x;
    const { low, high } = accumulators(x);
    const [b, a] = [pin(x.rm("read")), pin(low)];
    x.flags.set(signed ? Operation.MultiplySigned : Operation.Multiply, size, a, b);
    const product = pin(widen(a, size, signed).mul(widen(b, size, signed)));
    high.set(size === 8 ? multiplyHigh(a, b, signed) : product.shr(8 * size));
    low.set(product);
}

function multiplyTruncated(x: Instruction, factor: Value): void {
    const [a, b] = [pin(x.rm("read")), pin(factor)];
    x.flags.set(Operation.MultiplySigned, x.size, a, b);
    x.reg().set(a.mul(b));
}

const negateIf = (condition: Value, value: Value): Value => select(condition, value.neg(), value);

/** The flags are undefined, and stay as they are. */
function divide(x: Instruction, signed: boolean): void {
    const { size } = x;
    const { low, high } = accumulators(x);
    const divisor = pin(widen(x.rm("read"), size, signed));
    const overflowIf = (condition: Value): void => x.faultIf(condition, Vector.DivideError);
    const dividend = pin(
        size === 8
            ? low
            : widen(high, size, signed)
                  .shl(8 * size)
                  .or(low.to(I64)),
    );
    let quotient: Value;
    if (!signed) {
        overflowIf(high.to(I64).aboveOrEqual(divisor));
        quotient = pin(size === 8 ? divideWide(high, low, divisor) : dividend.div(divisor));
    } else if (size < 8) {
        // WebAssembly would trap where this dividend meets -1; no quotient of it fits
        overflowIf(divisor.isZero().or(dividend.eq(-(2n ** 63n))));
        quotient = pin(dividend.divSigned(divisor));
        overflowIf(quotient.ne(quotient.signed(size)));
    } else {
        const [isNegative, signsDiffer] = [pin(high.less(0)), pin(high.xor(divisor).less(0))];
        const absoluteHigh = pin(select(isNegative, high.not().add(low.isZero().to(I64)), high));
        const absoluteDivisor = pin(negateIf(divisor.less(0), divisor));
        overflowIf(absoluteHigh.aboveOrEqual(absoluteDivisor));
        const absolute = pin(divideWide(absoluteHigh, negateIf(isNegative, low), absoluteDivisor));
        overflowIf(absolute.above(i64(2n ** 63n - 1n).add(signsDiffer.to(I64))));
        quotient = pin(negateIf(signsDiffer, absolute));
    }
    high.set(dividend.sub(quotient.mul(divisor)));
    low.set(quotient);
}

const test = logic("and");

export const binaryArithmetic: Definition[] = [
    ...ALU.flatMap(aluForms),
    ...withSizes("test", "84 /r", x => void test(x, x.rm("read"), x.reg())),
    ...withSizes("test", "A8 iz", x => void test(x, x.gpr(Gpr.Ax), x.immediate())),
    ...[0, 1].flatMap(reg => withSizes("test", `F6 /${reg} iz`, x => void test(x, x.rm("read"), x.immediate()))),
    ...withSizes("not", "F6 /2 lock", x => {
        const operand = x.rm("write");
        operand.set(operand.not());
    }),
    ...withSizes("neg", "F6 /3 lock", x => {
        const operand = x.rm("write");
        operand.set(subtract(x, constant(operand.type, 0), operand));
    }),
    ...withSizes("inc", "FE /0 lock", x => step(x, Operation.Add)),
    ...withSizes("dec", "FE /1 lock", x => step(x, Operation.Subtract)),
    define("inc", "40+r i64", x => step(x, Operation.Add)),
    define("dec", "48+r i64", x => step(x, Operation.Subtract)),
    ...withSizes("mul", "F6 /4", x => multiply(x, false)),
    ...withSizes("imul", "F6 /5", x => multiply(x, true)),
    ...withSizes("div", "F6 /6", x => divide(x, false)),
    ...withSizes("idiv", "F6 /7", x => divide(x, true)),
    define("imul", "0F AF /r", x => multiplyTruncated(x, x.reg())),
    define("imul", "69 /r iz", x => multiplyTruncated(x, x.immediate())),
    define("imul", "6B /r ib", x => multiplyTruncated(x, x.immediate())),
];
