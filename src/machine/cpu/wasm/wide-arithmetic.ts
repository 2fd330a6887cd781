/** 128-bit products and dividends, which WebAssembly lacks. Operands must be pinned. */
import { pureHelper } from "./linker";
import { block, branch, branchIf, leaveIf, loop, pin, variable } from "./statements";
import { I64, type Value } from "./value";

const lowHalf = (value: Value): Value => value.low(4).to(I64);

/** The upper 64 bits of the product. */
export function multiplyHigh(a: Value, b: Value, signed: boolean): Value {
    const middle = pin(
        a
            .shr(32)
            .mul(lowHalf(b))
            .add(lowHalf(a).mul(lowHalf(b)).shr(32)),
    );
    const other = lowHalf(a).mul(b.shr(32)).add(lowHalf(middle));
    const high = a.shr(32).mul(b.shr(32)).add(middle.shr(32)).add(other.shr(32));
    return signed ? high.sub(a.sar(63).and(b)).sub(b.sar(63).and(a)) : high;
}

/** The unsigned quotient of high:low, where high < divisor. It is long division with two digits of 32 bits. */
export const divideWide = pureHelper("divideWide", [I64, I64, I64], I64, (high, low, divisor) => {
    const isNarrow = high.isZero();
    leaveIf(isNarrow, low.div(divisor));
    const shift = pin(divisor.clz());
    divisor.set(divisor.shl(shift));
    high.set(high.shl(shift).or(low.shr(1).shr(shift.xor(63))));
    low.set(low.shl(shift));

    const digit = (next: Value): Value => {
        // with a normalised divisor, the estimate from its upper digit is at most 2 too large
        const estimate = variable(high.div(divisor.shr(32)));
        const rest = variable(high.sub(estimate.mul(divisor.shr(32))));
        block(done =>
            loop(again => {
                const fits = estimate.mul(lowHalf(divisor)).belowOrEqual(rest.shl(32).or(next));
                branchIf(estimate.shr(32).isZero().and(fits), done);
                estimate.set(estimate.sub(1));
                rest.set(rest.add(divisor.shr(32)));
                branchIf(rest.shr(32).ne(0), done);
                branch(again);
            }),
        );
        high.set(high.shl(32).or(next).sub(estimate.mul(divisor)));
        return estimate;
    };
    const upper = digit(low.shr(32));
    return upper.shl(32).or(digit(lowHalf(low)));
});
