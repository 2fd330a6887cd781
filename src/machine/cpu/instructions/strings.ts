/**
 * String instructions. With REP, one run handles one element, or for a plain copy or fill the rest of a page. It then
 * branches to itself, so faults and interrupts find the registers as a real CPU leaves them.
 */
import { Form } from "../decoder/record";
import { Condition } from "../flags";
import { Flow, type Definition, type Instruction, type Use } from "../instruction";
import { bytesLeftInPage } from "../memory/access";
import { controlFlags, Flag, Gpr } from "../state";
import { cell, copyBytes, either, fillBytes, pin, repeatWhile, variable, when, type Place } from "../wasm/statements";
import { i32, I32, I64, minimum, select, typeOfSize, type Value } from "../wasm/value";
import { subtract } from "./binary-arithmetic";
import { withSizes } from "./families";

const register = (x: Instruction, number: Gpr): Place => x.gpr(number, x.addressSize);
const sourceAddress = (x: Instruction): Value => x.address(register(x, Gpr.Si));
const destinationAddress = (x: Instruction): Value => register(x, Gpr.Di).to(typeOfSize(x.wordSize));

export const source = (x: Instruction, size = x.size): Value => pin(x.memory(sourceAddress(x), size, "read"));
export const destination = (x: Instruction, use: Use, size = x.size): Place =>
    x.memory(destinationAddress(x), size, use);

const isBackwards = (): Value => controlFlags.and(Flag.Direction);

interface StringOperation {
    /** Those that advance. */
    pointers: Gpr[];
    /** The size of an element, if it is not the operand size. */
    size?: (x: Instruction) => number;
    element(x: Instruction): void;
    /** REPE and REPNE also look at ZF. */
    compares?: boolean;
    /** Forwards, for several elements at once. */
    bulk?: {
        /** The most bytes that may be done so. */
        room(x: Instruction): Value;
        run(x: Instruction, bytes: Value): void;
    };
}

export function stringInstruction(mnemonic: string, encoding: string, operation: StringOperation): Definition[] {
    const { pointers, bulk, compares } = operation;
    const semantics = (x: Instruction): Value => {
        const size = operation.size?.(x) ?? x.size;
        const advance = (bytes: Value): void => {
            const distance = pin(bytes.signed(4, typeOfSize(x.addressSize)));
            for (const pointer of pointers) register(x, pointer).set(register(x, pointer).add(distance));
        };
        const single = (): void => {
            operation.element(x);
            advance(select(isBackwards(), -size, size));
        };
        if (!x.has(Form.Repeat)) {
            single();
            return i32(0);
        }

        const [counter, continues] = [register(x, Gpr.Cx), variable(i32(0))];
        when(counter.ne(0), () => {
            const elements = variable(i32(1));
            if (!bulk || x.addressSize === 2) single();
            else {
                const room = pin(bulk.room(x).shr(Math.log2(size)));
                const inBulk = (): void => {
                    elements.set(minimum(counter, room.to(counter.type)).to(I32));
                    const bytes = pin(elements.shl(Math.log2(size)));
                    bulk.run(x, bytes);
                    advance(bytes);
                };
                // a debugger steps through single elements
                either(room.isZero().or(controlFlags.and(Flag.Direction | Flag.Trap)), single, inBulk, "unlikely");
            }
            counter.set(counter.sub(elements.to(counter.type)));
            const stopsAt = x.has(Form.RepeatNotEqual) ? Condition.Equal : Condition.Equal + 1;
            continues.set(compares ? counter.ne(0).and(x.flags.condition(stopsAt ^ 1)) : counter.ne(0));
        });
        if (compares) x.flags.forget();
        return continues;
    };
    return withSizes(mnemonic, encoding, semantics, Flow.Repeat);
}

const copy: StringOperation["bulk"] = {
    room(x) {
        const [from, to] = [pin(sourceAddress(x)), pin(destinationAddress(x))];
        return minimum(pin(bytesLeftInPage(from)), pin(bytesLeftInPage(to)));
    },
    run(x, bytes) {
        const from = x.bytes(sourceAddress(x), bytes, "read");
        const to = x.bytes(destinationAddress(x), bytes, "write");
        // a copy into its own source repeats what it has just written
        const overlapping = (): void => {
            const done = variable(i32(0));
            repeatWhile(done.below(bytes), () => {
                cell(x.size, to.add(done)).set(cell(x.size, from.add(done)));
                done.set(done.add(x.size));
            });
        };
        either(to.sub(from).below(bytes), overlapping, () => copyBytes(to, from, bytes), "unlikely");
    },
};

const fill: StringOperation["bulk"] = {
    room(x) {
        const value = x.gpr(Gpr.Ax);
        const isUniform = value.low(1).to(I64).mul(0x0101_0101_0101_0101n).low(x.size).eq(value);
        return select(isUniform, bytesLeftInPage(destinationAddress(x)), 0);
    },
    run: (x, bytes) => fillBytes(x.bytes(destinationAddress(x), bytes, "write"), x.gpr(Gpr.Ax, 1), bytes),
};

export const strings: Definition[] = [
    ...stringInstruction("movs", "A4", {
        pointers: [Gpr.Si, Gpr.Di],
        element(x) {
            const value = source(x);
            destination(x, "write").set(value);
        },
        bulk: copy,
    }),
    ...stringInstruction("stos", "AA", {
        pointers: [Gpr.Di],
        element: x => destination(x, "write").set(x.gpr(Gpr.Ax)),
        bulk: fill,
    }),
    ...stringInstruction("lods", "AC", { pointers: [Gpr.Si], element: x => x.gpr(Gpr.Ax).set(source(x)) }),
    ...stringInstruction("cmps", "A6", {
        pointers: [Gpr.Si, Gpr.Di],
        element: x => void subtract(x, source(x), destination(x, "read")),
        compares: true,
    }),
    ...stringInstruction("scas", "AE", {
        pointers: [Gpr.Di],
        element: x => void subtract(x, x.gpr(Gpr.Ax), destination(x, "read")),
        compares: true,
    }),
];
