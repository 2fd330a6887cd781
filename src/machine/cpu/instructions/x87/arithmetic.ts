/** x87's arithmetic, comparisons and transcendental functions. */
import * as extended from "../../float/extended";
import { EMPTY, signAndExponentAt, significandAt, SoftFpu, softOperation, STATUS } from "../../float/extended";
import * as soft from "../../float/softfloat";
import * as transcendental from "../../float/transcendental";
import type { Host } from "../../host";
import type { Definition, Instruction, Semantics } from "../../instruction";
import { fpu } from "../../state";
import { hostFunction, type Callable } from "../../wasm/linker";
import { pin, when } from "../../wasm/statements";
import { I32, select, type Operand, type Value } from "../../wasm/value";
import { loadFloat, loadInteger, type Load } from "./data-transfer";
import { addressOf, clearC1, copy, destination, operand, physical, pop, push, TEMPORARY, waiting } from "./stack";

const CONDITION_CODES = STATUS.c0 | STATUS.c1 | STATUS.c2 | STATUS.c3;

/** By opcode. */
const MEMORY_OPERANDS: [opcode: string, infix: string, Load][] = [
    ["D8", "", loadFloat(4)],
    ["DA", "i", loadInteger(4)],
    ["DC", "", loadFloat(8)],
    ["DE", "i", loadInteger(2)],
];

/** With ModRM.reg, and whether ST(0) is the second operand. Which of the two takes the result does not change that. */
const OPERATIONS: [string, number, Callable, isReversed?: boolean][] = [
    ["add", 0, extended.add],
    ["mul", 1, extended.multiply],
    ["sub", 4, extended.subtract],
    ["subr", 5, extended.subtract, true],
    ["div", 6, extended.divide],
    ["divr", 7, extended.divide, true],
];

function operationForms([stem, reg, operation, isReversed]: (typeof OPERATIONS)[number]): Definition[] {
    const apply = (other: Value, into: Operand, pops = 0): void => {
        const top = operand(0);
        operation(destination(into), isReversed ? other : top, isReversed ? top : other);
        pop(pops);
    };
    return [
        ...MEMORY_OPERANDS.map(([opcode, infix, load]) =>
            waiting(`f${infix}${stem}`, `${opcode} /${reg} mem`, x => apply(load(x, false), 0)),
        ),
        waiting(`f${stem}`, `D8 /${reg} reg`, x => apply(operand(x.fields.rm), 0)),
        waiting(`f${stem}`, `DC /${reg} reg`, x => apply(operand(x.fields.rm), x.fields.rm)),
        waiting(`f${stem}p`, `DE /${reg} reg`, x => apply(operand(x.fields.rm), x.fields.rm, 1)),
    ];
}

type Source = (x: Instruction) => Value;

const register: Source = x => operand(x.fields.rm);
const second: Source = () => operand(1);

const compare =
    (source: Source, signals: number, pops: number): Semantics =>
    x => {
        const other = source(x);
        // C0, C2 and C3 lie 8 bits above CF, PF and ZF
        const codes = extended.compare(operand(0), other, signals).shl(8);
        fpu.status.set(fpu.status.and(~CONDITION_CODES).or(codes));
        pop(pops);
    };

const compareToFlags =
    (signals: number, pops: number): Semantics =>
    x => {
        clearC1();
        x.flags.setBits(extended.compare(operand(0), register(x), signals));
        pop(pops);
    };

const changeSign =
    (change: (signAndExponent: Value) => Value): Semantics =>
    () => {
        clearC1();
        const value = operand(0);
        const result = destination(0);
        copy(result, value);
        when(value.ne(EMPTY), () => signAndExponentAt(result).set(change(signAndExponentAt(result))));
    };

function examine(): void {
    const address = pin(addressOf(physical(0)));
    const [significand, exponent] = [significandAt(address), pin(signAndExponentAt(address).and(0x7fff))];
    const { c0, c1, c2, c3 } = STATUS;
    const special = select(significand.shl(1).isZero(), c2 | c0, c0);
    const withExponent = select(significand.less(0), select(exponent.eq(0x7fff), special, c2), 0);
    const kind = select(exponent, withExponent, select(significand.isZero(), c3, c3 | c2));
    const sign = select(signAndExponentAt(address).and(0x8000), c1, 0);
    fpu.status.set(
        fpu.status
            .and(~CONDITION_CODES)
            .or(select(fpu.valid.bit(physical(0)), kind, c3 | c0))
            .or(sign),
    );
}

/** The operation gets ST(0), and ST(1) if it has two operands. */
const onStack =
    (operation: Callable, operands: number, into = 0): Semantics =>
    () => {
        const [a, b] = [operand(0), operand(operands - 1)];
        operation(destination(into), a, b);
        pop(into);
    };

const remainder = (toNearest: boolean): Callable =>
    hostFunction([I32, I32, I32], undefined, (host: Host, result: number, a: number, b: number) => {
        const unit = new SoftFpu(host);
        const { remainder: value, quotient } = transcendental.partialRemainder(
            unit.environment,
            unit.read(a),
            unit.read(b),
            toNearest,
        );
        unit.write(result, value);
        const codes = (quotient & 1 ? STATUS.c1 : 0) | (quotient & 2 ? STATUS.c3 : 0) | (quotient & 4 ? STATUS.c0 : 0);
        unit.finish(CONDITION_CODES, codes);
    });

/** `results` replaces ST(0) with its first, and pushes any second. Without results, the operand is out of range. */
function replacing(
    count: number,
    results: (environment: soft.Environment, a: soft.Float) => soft.Float[] | undefined,
    setsC2: boolean,
): Semantics {
    const run = hostFunction([I32, I32, I32], I32, (host: Host, first: number, second: number, a: number) => {
        const unit = new SoftFpu(host);
        const value = unit.read(a);
        const nan = soft.propagateNaN(unit.environment, value);
        const values = nan ? [nan, nan] : results(unit.environment, value);
        values?.slice(0, count).forEach((result, index) => unit.write(index === 0 ? first : second, result));
        unit.finish(setsC2 ? STATUS.c2 : 0, values ? 0 : STATUS.c2);
        return Number(values !== undefined);
    });
    return () => {
        const value = operand(0);
        const hasResults = run(destination(0), TEMPORARY, value);
        if (count === 2) when(hasResults, () => push(TEMPORARY));
    };
}

const trigonometric = (count: number, results: (a: soft.Float) => soft.Float[]): Semantics =>
    replacing(
        count,
        (environment, a) => {
            if (a.kind === "infinity") return [soft.invalid(environment), soft.INDEFINITE];
            soft.noteDenormals(environment, a);
            return a.kind === "finite" && soft.magnitude(a) >= 63 ? undefined : results(a);
        },
        true,
    );

function exponentAndSignificand(environment: soft.Environment, a: soft.Float): soft.Float[] {
    if (a.kind === "zero") environment.exceptions |= soft.Exception.ZeroDivide;
    if (a.kind !== "finite") return [soft.infinity(a.kind === "zero"), a];
    soft.noteDenormals(environment, a);
    const power = soft.magnitude(a);
    return [soft.fromInteger(BigInt(power)), { ...a, exponent: a.exponent - power }];
}

const { sineAndCosine } = transcendental;

export const x87Arithmetic: Definition[] = [
    ...OPERATIONS.flatMap(operationForms),
    ...MEMORY_OPERANDS.flatMap(([opcode, infix, load]) => [
        waiting(
            `f${infix}com`,
            `${opcode} /2 mem`,
            compare(x => load(x, false), 1, 0),
        ),
        waiting(
            `f${infix}comp`,
            `${opcode} /3 mem`,
            compare(x => load(x, false), 1, 1),
        ),
    ]),
    ...["D8 D0+i", "DC D0+i"].map(encoding => waiting("fcom", encoding, compare(register, 1, 0))),
    ...["D8 D8+i", "DC D8+i", "DE D0+i"].map(encoding => waiting("fcomp", encoding, compare(register, 1, 1))),
    waiting("fcompp", "DE D9", compare(second, 1, 2)),
    waiting("fucom", "DD E0+i", compare(register, 0, 0)),
    waiting("fucomp", "DD E8+i", compare(register, 0, 1)),
    waiting("fucompp", "DA E9", compare(second, 0, 2)),
    waiting(
        "ftst",
        "D9 E4",
        compare(() => (extended.fromInteger(TEMPORARY, 0), TEMPORARY), 1, 0),
    ),
    waiting("fcomi", "DB F0+i", compareToFlags(1, 0)),
    waiting("fcomip", "DF F0+i", compareToFlags(1, 1)),
    waiting("fucomi", "DB E8+i", compareToFlags(0, 0)),
    waiting("fucomip", "DF E8+i", compareToFlags(0, 1)),
    waiting("fxam", "D9 E5", examine),

    waiting(
        "fchs",
        "D9 E0",
        changeSign(top => top.xor(0x8000)),
    ),
    waiting(
        "fabs",
        "D9 E1",
        changeSign(top => top.and(0x7fff)),
    ),
    waiting("fsqrt", "D9 FA", onStack(softOperation(soft.squareRoot, true), 1)),
    waiting("frndint", "D9 FC", onStack(extended.roundToIntegral, 1)),
    waiting("fscale", "D9 FD", onStack(softOperation(transcendental.scale), 2)),
    waiting("fprem", "D9 F8", onStack(remainder(false), 2)),
    waiting("fprem1", "D9 F5", onStack(remainder(true), 2)),
    waiting("fxtract", "D9 F4", replacing(2, exponentAndSignificand, false)),

    waiting("f2xm1", "D9 F0", onStack(softOperation(transcendental.twoToThePowerMinusOne), 1)),
    waiting("fyl2x", "D9 F1", onStack(softOperation(transcendental.multiplyByLogarithm), 2, 1)),
    waiting("fyl2xp1", "D9 F9", onStack(softOperation(transcendental.multiplyByLogarithmOfSum), 2, 1)),
    waiting("fpatan", "D9 F3", onStack(softOperation(transcendental.angle), 2, 1)),
    waiting(
        "fsin",
        "D9 FE",
        trigonometric(1, a => [sineAndCosine(a).sine]),
    ),
    waiting(
        "fcos",
        "D9 FF",
        trigonometric(1, a => [sineAndCosine(a).cosine]),
    ),
    waiting(
        "fsincos",
        "D9 FB",
        trigonometric(2, a => Object.values(sineAndCosine(a))),
    ),
    waiting(
        "fptan",
        "D9 F2",
        trigonometric(2, a => [transcendental.tangent(a), transcendental.ONE]),
    ),
];
