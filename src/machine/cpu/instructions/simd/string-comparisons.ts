/** SSE4.2's comparisons of strings. Each bit of a mask here stands for one element. */
import type { Definition, Instruction, Semantics } from "../../instruction";
import { Flag, Gpr } from "../../state";
import { and, integers, replace, shuffle, splat, swizzle, vector, ZEROS } from "../../wasm/simd";
import { pin, repeatWhile, variable } from "../../wasm/statements";
import { i32, I32, minimum, select, type Value } from "../../wasm/value";
import { setXmm, source, withVex, xmm } from "./operands";

/** Fields of the immediate. */
const [WORDS, SIGNED, NEGATE, ONLY_VALID, LAST_OR_EXPANDED] = [0x01, 0x02, 0x10, 0x20, 0x40];

const enum Aggregation {
    EqualAny,
    Ranges,
    EqualEach,
    EqualOrdered,
}

const lowBits = (count: Value): Value => i32(1).shl(count).sub(1);

interface Text {
    elements: Value;
    length: Value;
}

function aggregate(control: number, width: number, a: Text, b: Text): Value {
    const lanes = integers(width);
    const all = 2 ** (16 / width) - 1;
    const [validA, validB] = [lowBits(a.length), pin(lowBits(b.length))];
    const aggregation: Aggregation = (control >> 2) & 3;
    if (aggregation === Aggregation.EqualEach)
        return lanes.signs(lanes.eq(a.elements, b.elements)).and(validA).and(validB).or(validA.or(validB).xor(all));

    const index = variable(i32(0));
    const element = (offset: number): Value => {
        const bytes = index
            .add(offset)
            .mul(width === 1 ? 1 : 0x202)
            .add(width === 1 ? 0 : 0x100);
        return swizzle(a.elements, splat(width, bytes));
    };
    const step = aggregation === Aggregation.Ranges ? 2 : 1;
    const result = variable(i32(aggregation === Aggregation.EqualOrdered ? all : 0));
    repeatWhile(index.add(step).belowOrEqual(a.length), () => {
        const atLeast = control & SIGNED ? lanes.greaterOrEqual : lanes.aboveOrEqual;
        const matches =
            step === 2
                ? and(atLeast(b.elements, element(0)), atLeast(element(1), b.elements))
                : lanes.eq(b.elements, element(0));
        const found = lanes.signs(matches).and(validB);
        // a substring may run off the end of the register
        result.set(aggregation === Aggregation.EqualOrdered ? result.and(found.or(~all).shr(index)) : result.or(found));
        index.set(index.add(step));
    });
    return result;
}

const compare =
    (hasLengths: boolean, givesIndex: boolean): Semantics =>
    (x: Instruction) => {
        const control = x.selector;
        const width = control & WORDS ? 2 : 1;
        const [count, lanes] = [16 / width, integers(width)];
        const text = (operand: Value, register: Gpr): Text => {
            const [elements, given] = [pin(operand), x.gpr(register, x.gprSize)];
            const length = hasLengths
                ? minimum(pin(select(given.less(0), given.neg(), given)), count).to(I32)
                : lanes
                      .signs(lanes.eq(elements, ZEROS))
                      .or(1 << count)
                      .ctz();
            return { elements, length: pin(length) };
        };
        const b = text(source(x, 16, "unaligned")[0]!, Gpr.Dx);
        const a = text(xmm(x.fields.reg), Gpr.Ax);
        const negated = control & NEGATE ? lowBits(control & ONLY_VALID ? b.length : i32(count)) : 0;
        const result = pin(aggregate(control, width, a, b).xor(negated));

        if (givesIndex)
            x.gpr(Gpr.Cx, 4).set(
                select(result, control & LAST_OR_EXPANDED ? result.clz().xor(31) : result.ctz(), count),
            );
        else setXmm(x, i32(0), [control & LAST_OR_EXPANDED ? expand(width, result) : replace(4, ZEROS, 0, result)]);
        const ends = select(b.length.below(count), Flag.Zero, 0).or(select(a.length.below(count), Flag.Sign, 0));
        x.flags.setBits(ends.or(result.ne(0)).or(select(result.and(1), Flag.Overflow, 0)));
    };

/** A lane of ones for each set bit. */
function expand(width: number, mask: Value): Value {
    const repeated = splat(2, mask);
    const spread = width === 2 ? repeated : shuffle(1, repeated, ZEROS, index => index >> 3);
    const bits = vector(width, index => 1 << (index % 8));
    return integers(width).eq(and(spread, bits), bits);
}

export const stringComparisons: Definition[] = [
    ...withVex("pcmpestrm", "66 0F 3A 60 /r ib selector", "", compare(true, false)),
    ...withVex("pcmpestri", "66 0F 3A 61 /r ib selector", "", compare(true, true)),
    ...withVex("pcmpistrm", "66 0F 3A 62 /r ib selector", "", compare(false, false)),
    ...withVex("pcmpistri", "66 0F 3A 63 /r ib selector", "", compare(false, true)),
];
