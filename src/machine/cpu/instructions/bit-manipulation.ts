/** BMI1 and BMI2, apart from TZCNT. Where they set flags, AF and PF are undefined. */
import { Operation } from "../flags";
import { define, type Definition, type Instruction, type Semantics } from "../instruction";
import { Gpr } from "../state";
import { pureHelper } from "../wasm/linker";
import { pin, repeatWhile, variable, type Place } from "../wasm/statements";
import { constant, i64, I64, select, type Value } from "../wasm/value";
import { multiplyHigh } from "../wasm/wide-arithmetic";

const vvvv = (x: Instruction): Place => x.gpr(x.fields.vvvv);

function setWithFlags(x: Instruction, destination: Place, value: Value, carry?: Value): void {
    const result = pin(value);
    x.flags.set(Operation.Logic, x.size, result);
    if (carry) x.flags.override(carry);
    destination.set(result);
}

const onLowestBit =
    (compute: (value: Value) => Value, carry: (value: Value) => Value): Semantics =>
    x => {
        const value = pin(x.rm("read"));
        setWithFlags(x, vvvv(x), compute(value), carry(value));
    };

const isZero = (value: Value): Value => value.isZero();

/** `count` is pinned, and may exceed the operand size. */
const lowBits = (x: Instruction, value: Value, count: Value): Value =>
    value.and(select(count.below(8 * x.size), constant(value.type, 1).shl(count).sub(1), -1));

/** SF is undefined. */
function extractField(x: Instruction): void {
    const [value, control] = [x.rm("read"), pin(x.gpr(x.fields.vvvv, 4))];
    const shifted = select(control.low(1).below(8 * x.size), value.shr(control), 0);
    setWithFlags(x, x.reg(), lowBits(x, shifted, pin(control.shr(8).low(1))));
}

function zeroHighBits(x: Instruction): void {
    const [value, count] = [x.rm("read"), pin(x.gpr(x.fields.vvvv, 4).low(1))];
    setWithFlags(x, x.reg(), lowBits(x, value, count), count.aboveOrEqual(8 * x.size));
}

/** Both halves may name one register, which then gets the high one. */
function multiply(x: Instruction): void {
    const [a, b] = [pin(x.rm("read").to(I64)), pin(x.gpr(Gpr.Dx).to(I64))];
    const product = pin(a.mul(b));
    vvvv(x).set(product);
    x.reg().set(x.size === 8 ? multiplyHigh(a, b, false) : product.shr(32));
}

/** `move` gives the result's bits for one run of ones in the mask, which has `gaps` zeros below it. */
function byRuns(name: string, move: (value: Value, run: Value, gaps: Value) => Value): Semantics {
    const compute = pureHelper(name, [I64, I64], I64, (value, mask) => {
        const [result, ones] = [variable(i64(0)), variable(i64(0))];
        repeatWhile(mask.ne(0), () => {
            // adding the lowest one carries through its run
            const run = pin(mask.and(mask.add(mask.and(mask.neg())).not()));
            result.set(result.or(move(value, run, mask.ctz().sub(ones))));
            ones.set(ones.add(run.popcnt()));
            mask.set(mask.xor(run));
        });
        return result;
    });
    return x => {
        const mask = x.rm("read");
        x.reg().set(compute(vvvv(x).to(I64), mask.to(I64)));
    };
}

const shift =
    (direction: "shl" | "shr" | "sar"): Semantics =>
    x =>
        x.reg().set(x.rm("read")[direction](vvvv(x)));

export const bitManipulation: Definition[] = [
    define("andn", "VEX NP 0F 38 F2 /r vvvv", x => setWithFlags(x, x.reg(), x.rm("read").and(vvvv(x).not()))),
    define(
        "blsr",
        "VEX NP 0F 38 F3 /1 vvvv",
        onLowestBit(value => value.and(value.sub(1)), isZero),
    ),
    define(
        "blsmsk",
        "VEX NP 0F 38 F3 /2 vvvv",
        onLowestBit(value => value.xor(value.sub(1)), isZero),
    ),
    define(
        "blsi",
        "VEX NP 0F 38 F3 /3 vvvv",
        onLowestBit(
            value => value.and(value.neg()),
            value => value.ne(0),
        ),
    ),
    define("bextr", "VEX NP 0F 38 F7 /r vvvv", extractField),
    define("bzhi", "VEX NP 0F 38 F5 /r vvvv", zeroHighBits),
    define(
        "pext",
        "VEX F3 0F 38 F5 /r vvvv",
        byRuns("extractBits", (value, run, gaps) => value.and(run).shr(gaps)),
    ),
    define(
        "pdep",
        "VEX F2 0F 38 F5 /r vvvv",
        byRuns("depositBits", (value, run, gaps) => value.shl(gaps).and(run)),
    ),
    define("mulx", "VEX F2 0F 38 F6 /r vvvv", multiply),
    define("shlx", "VEX 66 0F 38 F7 /r vvvv", shift("shl")),
    define("sarx", "VEX F3 0F 38 F7 /r vvvv", shift("sar")),
    define("shrx", "VEX F2 0F 38 F7 /r vvvv", shift("shr")),
    define("rorx", "VEX F2 0F 3A F0 /r ib", x => x.reg().set(x.rm("read").rotr(x.immediate(1)))),
];
