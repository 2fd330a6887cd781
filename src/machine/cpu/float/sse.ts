/**
 * SSE's floating-point operations have three paths. WebAssembly's own instruction serves while MXCSR has its usual
 * value and the result is ordinary. A helper serves while the inexact flag is still clear, or denormals are flushed. The
 * rest goes to softfloat.ts. The first path does not notice a denormal operand, so it leaves MXCSR.DE as it is.
 */
import type { Host } from "../host";
import type { Instruction } from "../instruction";
import { mxcsr } from "../state";
import { Vector } from "../system/faults";
import { statePart } from "../state-area";
import { helper, hostFunction } from "../wasm/linker";
import { and, andNot, f32x4, i8x16, not, or, ZEROS, type FloatLanes } from "../wasm/simd";
import { cell, leave, pin, variable, when } from "../wasm/statements";
import { i32, I32, V128, type Type, type Value } from "../wasm/value";
import { chargeSoftOperation } from "./cost";
import { DOUBLE, Exception, SINGLE, type Environment, type Format } from "./softfloat";

const { allocate, scratch } = statePart("sse");

const MXCSR = { denormalsAreZero: 0x40, masksShift: 7, roundingShift: 13, flushToZero: 0x8000 };
const ROUNDING = 3 << MXCSR.roundingShift;
const MASKS = Exception.All << MXCSR.masksShift;

export const formatOf = (lanes: FloatLanes): Format => (lanes === f32x4 ? SINGLE : DOUBLE);

export interface FloatOperation {
    /** Of the operands, unless they are integers. */
    lanes?: FloatLanes;
    /** The widths of a lane of the operands and of the result. */
    from: number;
    to: number;
    /** Whether there is a third operand, `c`. Otherwise that is `b` again. */
    isTernary?: boolean;
    /** Right for rounding to nearest, where `isOrdinary` holds. */
    native: (a: Value, b: Value, c: Value) => Value;
    /** A mask: no operand is a NaN, and no exception but Inexact has occurred. */
    isOrdinary?: (a: Value, b: Value, result: Value) => Value;
    /** A mask, for operands and results that are moderate. Absent if the operation never rounds. */
    isExact?: (a: Value, b: Value, result: Value, c: Value) => Value;
    /** One lane, from the bits of the operands. */
    exact(environment: Environment, a: bigint, b: bigint, c: bigint): bigint;
}

const OPERANDS = allocate(3 * 16);
const isUnmasked = scratch(4);
const all = (mask: Value): Value => i8x16.allTrue(mask);

export const smallestNormal = (lanes: FloatLanes): Value => lanes.constant(lanes === f32x4 ? 2 ** -126 : 2 ** -1022);
export const isZero = (lanes: FloatLanes, a: Value): Value => lanes.eq(a, ZEROS);

/** Zero, or so far from the format's limits that a product of two such numbers and its error are normal. */
function isModerate(lanes: FloatLanes, a: Value): Value {
    const limit = lanes === f32x4 ? 2 ** 38 : 2 ** 400;
    const size = pin(lanes.abs(a));
    return or(
        isZero(lanes, a),
        and(lanes.less(size, lanes.constant(limit)), lanes.greater(size, lanes.constant(1 / limit))),
    );
}

const isDenormal = (lanes: FloatLanes, a: Value): Value =>
    andNot(lanes.less(lanes.abs(a), smallestNormal(lanes)), isZero(lanes, a));

/** Emits an operation. `count`: how many lanes count; the others must repeat them, and are undefined in the result. */
export type FloatEmitter = (x: Instruction, a: Value, b: Value, count?: number, c?: Value) => Value;

export function floatEmitter(operation: FloatOperation): FloatEmitter {
    const { lanes, from, to, native, isOrdinary, isExact } = operation;
    const arity = operation.isTernary ? 3 : 2;

    const exact = hostFunction([I32], undefined, ({ memory }: Host, count: number) => {
        chargeSoftOperation(memory);
        const control = memory.read(mxcsr);
        const environment: Environment = {
            rounding: (control & ROUNDING) >> MXCSR.roundingShift,
            masks: (control & MASKS) >> MXCSR.masksShift,
            exceptions: 0,
            denormalsAreZero: (control & MXCSR.denormalsAreZero) !== 0,
            flushToZero: (control & MXCSR.flushToZero) !== 0,
        };
        const results: bigint[] = [];
        for (let at = OPERANDS; results.length < count; at += from) {
            const [a, b] = [memory.readBig(at, from), memory.readBig(at + 16, from)];
            results.push(operation.exact(environment, a, b, arity === 3 ? memory.readBig(at + 32, from) : b));
        }
        memory.bytes.fill(0, OPERANDS, OPERANDS + 16);
        results.forEach((result, index) => memory.writeBig(OPERANDS + index * to, to, result));
        // an unmasked exception in the operands stops the instruction before it computes
        const early = environment.exceptions & (Exception.Invalid | Exception.Denormal | Exception.ZeroDivide);
        const exceptions = early & ~environment.masks ? early : environment.exceptions;
        memory.write(mxcsr, control | exceptions);
        memory.write(isUnmasked, exceptions & ~environment.masks);
    });

    const careful = helper("sseCareful", [I32, ...Array<Type>(arity).fill(V128)], V128, (count, a, b, c = b) => {
        const operands = [a, b, c].slice(0, arity);
        isUnmasked.set(0);
        const result = pin(native(a, b, c));
        const ordinary = isOrdinary ? all(isOrdinary(a, b, result)) : i32(1);
        const denormals =
            lanes && [...operands, ...(from === to ? [result] : [])].map(value => isDenormal(lanes, value));
        const normal = denormals ? all(not(denormals.reduce((any, mask) => or(any, mask)))) : i32(1);
        when(
            mxcsr
                .and(ROUNDING | MASKS)
                .eq(MASKS)
                .and(ordinary)
                .and(normal),
            () => {
                when(isExact ? mxcsr.and(Exception.Inexact) : i32(1), () => leave(result));
                if (!isExact) return;
                when(lanes ? all(operands.map(value => isModerate(lanes, value)).reduce(and)) : i32(1), () => {
                    when(all(isExact(a, b, result, c)).isZero(), () => mxcsr.set(mxcsr.or(Exception.Inexact)));
                    leave(result);
                });
            },
        );
        operands.forEach((value, index) => cell(16, OPERANDS + 16 * index).set(value));
        exact(count);
        return cell(16, OPERANDS);
    });

    const usual = MASKS | (isExact ? Exception.Inexact : 0);
    const relevant = usual | ROUNDING | MXCSR.denormalsAreZero | (isExact ? MXCSR.flushToZero : 0);
    return (x, left, right, count = 16 / Math.max(from, to), third) => {
        const [a, b] = [pin(left), pin(right)];
        const c = pin(third ?? b);
        const result = variable(native(a, b, c));
        const isUnusual = mxcsr.and(relevant).ne(usual);
        const slowPath = (): void => {
            result.set(careful(count, a, b, c));
            x.faultIf(isUnmasked, Vector.SimdFloatingPoint);
        };
        when(isOrdinary ? isUnusual.or(all(isOrdinary(a, b, result)).isZero()) : isUnusual, slowPath, "unlikely");
        return result;
    };
}
