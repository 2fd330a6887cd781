/** x87's loads, stores and constants. */
import { Condition } from "../../flags";
import {
    double,
    fromInteger,
    signAndExponentAt,
    significandAt,
    single,
    SoftFpu,
    toInteger,
} from "../../float/extended";
import * as soft from "../../float/softfloat";
import { LN_2, LOG10_2, LOG2_10, LOG2_E, PI } from "../../float/transcendental";
import type { Host } from "../../host";
import type { Definition, Instruction, Semantics } from "../../instruction";
import { fpu } from "../../state";
import { hostFunction } from "../../wasm/linker";
import { cell, pin, when } from "../../wasm/statements";
import { I32, I64, select, type Value } from "../../wasm/value";
import { clearC1, copy, destination, operand, physical, pop, push, TEMPORARY, waiting } from "./stack";

/** Converts the operand in memory into TEMPORARY, and returns that. */
export type Load = (x: Instruction, quiets: boolean) => Value;

export const loadFloat =
    (size: number): Load =>
    (x, quiets) => {
        (size === 4 ? single : double).widen(TEMPORARY, x.rm("read", size).to(I64), Number(quiets));
        return TEMPORARY;
    };

export const loadInteger =
    (size: number): Load =>
    x => {
        fromInteger(TEMPORARY, x.rm("read", size).signed(size, I64));
        return TEMPORARY;
    };

/** `bytes`: ten of them in linear memory. */
export function readExtended(to: Value, bytes: Value): void {
    significandAt(to).set(cell(8, bytes));
    signAndExponentAt(to).set(cell(2, bytes, 8));
}

export function writeExtended(bytes: Value, from: Value): void {
    cell(8, bytes).set(significandAt(from));
    cell(2, bytes, 8).set(signAndExponentAt(from));
}

const pushing =
    (load: Load): Semantics =>
    x => {
        const value = load(x, true);
        clearC1();
        push(value);
    };

const storing =
    (size: number, convert: (address: Value) => Value, pops: number): Semantics =>
    x => {
        const target = x.rm("write", size);
        target.set(convert(operand(0)));
        pop(pops);
    };

const storeFloat = (size: number, pops: number): Semantics =>
    storing(size, (size === 4 ? single : double).narrow, pops);
const storeInteger = (size: number, pops: number, truncates = 0): Semantics =>
    storing(size, address => toInteger(address, size, truncates), pops);

const storeRegister =
    (pops: number): Semantics =>
    x => {
        clearC1();
        const value = operand(0);
        copy(destination(x.fields.rm), value);
        pop(pops);
    };

function exchange(x: Instruction): void {
    clearC1();
    const [top, other] = [operand(0), operand(x.fields.rm)];
    copy(TEMPORARY, top);
    copy(destination(0), other);
    copy(destination(x.fields.rm), TEMPORARY);
}

const moveIf =
    (code: number): Semantics =>
    x => {
        const isEmpty = pin(
            fpu.valid
                .bit(physical(0))
                .and(fpu.valid.bit(physical(x.fields.rm)))
                .isZero(),
        );
        const [top, other] = [operand(0), operand(x.fields.rm)];
        const chosen = select(isEmpty, select(fpu.valid.bit(physical(0)), other, top), other);
        when(x.flags.condition(code).or(isEmpty), () => {
            const value = pin(chosen);
            copy(destination(0), value);
        });
    };

const DECIMAL_DIGITS = 18;
const DECIMAL_SIGN = 1n << 79n;
const INDEFINITE_DECIMAL = 0xffff_c000_0000_0000_0000n;

const loadDecimal = hostFunction([I32, I32], undefined, (host: Host, result: number, bytes: number) => {
    const packed = host.memory.readBig(bytes >>> 0, 10);
    let value = 0n;
    for (let digit = DECIMAL_DIGITS - 1; digit >= 0; digit--)
        value = 10n * value + ((packed >> BigInt(4 * digit)) & 15n);
    new SoftFpu(host).write(result, { ...soft.fromInteger(value), negative: packed >= DECIMAL_SIGN });
});

const storeDecimal = hostFunction([I32, I32], undefined, (host: Host, bytes: number, address: number) => {
    const unit = new SoftFpu(host);
    const value = unit.read(address);
    const limit = 10n ** BigInt(DECIMAL_DIGITS);
    const whole = soft.toInteger(unit.environment, value, value.negative ? limit - 1n : limit);
    const digits = whole === undefined ? INDEFINITE_DECIMAL : BigInt(`0x${whole < 0n ? -whole : whole}`);
    host.memory.writeBig(bytes >>> 0, 10, digits | (value.negative ? DECIMAL_SIGN : 0n));
    unit.finish();
});

const CONSTANTS = [LOG2_10, LOG2_E, PI, LOG10_2, LN_2];

/** Rounding a constant raises nothing. */
const loadConstant = hostFunction([I32, I32], undefined, (host: Host, result: number, index: number) =>
    new SoftFpu(host).write(result, CONSTANTS[index]!),
);

/** `fill` writes to TEMPORARY. */
const pushingTemporary = (fill: (x: Instruction) => unknown): Semantics => pushing(x => (fill(x), TEMPORARY));

const CONDITIONS = [
    ["b", Condition.Below],
    ["e", Condition.Equal],
    ["be", Condition.BelowOrEqual],
    ["u", Condition.Parity],
] as const;

export const x87DataTransfer: Definition[] = [
    waiting("fld", "D9 /0 mem", pushing(loadFloat(4))),
    waiting("fld", "DD /0 mem", pushing(loadFloat(8))),
    waiting(
        "fld",
        "DB /5 mem",
        pushingTemporary(x => readExtended(TEMPORARY, x.bytes(x.address(), 10, "read"))),
    ),
    waiting(
        "fld",
        "D9 C0+i",
        pushing(x => operand(x.fields.rm)),
    ),
    waiting("fild", "DF /0 mem", pushing(loadInteger(2))),
    waiting("fild", "DB /0 mem", pushing(loadInteger(4))),
    waiting("fild", "DF /5 mem", pushing(loadInteger(8))),
    waiting(
        "fbld",
        "DF /4 mem",
        pushingTemporary(x => loadDecimal(TEMPORARY, x.bytes(x.address(), 10, "read"))),
    ),
    waiting(
        "fld1",
        "D9 E8",
        pushingTemporary(() => fromInteger(TEMPORARY, 1)),
    ),
    waiting(
        "fldz",
        "D9 EE",
        pushingTemporary(() => fromInteger(TEMPORARY, 0)),
    ),
    ...[
        ["l2t", "E9"],
        ["l2e", "EA"],
        ["pi", "EB"],
        ["lg2", "EC"],
        ["ln2", "ED"],
    ].map(([name, modrm], index) =>
        waiting(
            `fld${name}`,
            `D9 ${modrm}`,
            pushingTemporary(() => loadConstant(TEMPORARY, index)),
        ),
    ),

    waiting("fst", "D9 /2 mem", storeFloat(4, 0)),
    waiting("fst", "DD /2 mem", storeFloat(8, 0)),
    waiting("fst", "DD D0+i", storeRegister(0)),
    waiting("fstp", "D9 /3 mem", storeFloat(4, 1)),
    waiting("fstp", "DD /3 mem", storeFloat(8, 1)),
    ...["DD D8+i", "DF D0+i", "DF D8+i"].map(encoding => waiting("fstp", encoding, storeRegister(1))),
    waiting("fstp", "DB /7 mem", x => {
        const bytes = x.bytes(x.address(), 10, "write");
        clearC1();
        writeExtended(bytes, operand(0));
        pop();
    }),
    waiting("fist", "DF /2 mem", storeInteger(2, 0)),
    waiting("fist", "DB /2 mem", storeInteger(4, 0)),
    waiting("fistp", "DF /3 mem", storeInteger(2, 1)),
    waiting("fistp", "DB /3 mem", storeInteger(4, 1)),
    waiting("fistp", "DF /7 mem", storeInteger(8, 1)),
    waiting("fisttp", "DF /1 mem", storeInteger(2, 1, 1)),
    waiting("fisttp", "DB /1 mem", storeInteger(4, 1, 1)),
    waiting("fisttp", "DD /1 mem", storeInteger(8, 1, 1)),
    waiting("fbstp", "DF /6 mem", x => {
        storeDecimal(x.bytes(x.address(), 10, "write"), operand(0));
        pop();
    }),

    ...["D9 C8+i", "DD C8+i", "DF C8+i"].map(encoding => waiting("fxch", encoding, exchange)),
    ...CONDITIONS.flatMap(([name, code], reg) => [
        waiting(`fcmov${name}`, `DA /${reg} reg`, moveIf(code)),
        waiting(`fcmovn${name}`, `DB /${reg} reg`, moveIf(code + 1)),
    ]),
];
