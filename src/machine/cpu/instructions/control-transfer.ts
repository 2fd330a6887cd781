/** Near jumps, calls and returns, and stack frames. */
import { hex } from "../decoder/encoding";
import { Condition } from "../flags";
import { define, Flow, type Definition, type Instruction } from "../instruction";
import { commitWrite } from "../memory/access";
import { Gpr } from "../state";
import { Vector } from "../system/faults";
import { cell, pin, repeatWhile, variable, when } from "../wasm/statements";
import { i32, type Value } from "../wasm/value";
import { withConditions } from "./families";

function call(x: Instruction, target: Value): void {
    x.push(x.next);
    x.jump(target);
}

function returnNear(x: Instruction, released: Value): void {
    const { stackPointer } = x;
    const target = x.peek();
    stackPointer.set(stackPointer.add(released.to(stackPointer.type).add(x.size)));
    x.jump(target);
}

function countDown(x: Instruction): Value {
    const counter = x.gpr(Gpr.Cx, x.addressSize);
    counter.set(counter.sub(1));
    return counter.ne(0);
}

function enter(x: Instruction): void {
    const { stackPointer, size } = x;
    const top = variable(stackPointer);
    const push = (value: Value): void => {
        top.set(top.sub(size));
        x.memory(top, size, "write").set(value);
        commitWrite();
    };
    push(x.gpr(Gpr.Bp));
    const frame = pin(top);
    const level = variable(x.immediate(4).shr(16).and(31));
    when(level, () => {
        const outer = variable(x.gpr(Gpr.Bp, x.wordSize));
        repeatWhile(level.above(1), () => {
            outer.set(outer.sub(size));
            push(pin(x.memory(outer, size, "read")));
            level.set(level.sub(1));
        });
        push(frame);
    });
    top.set(top.sub(x.immediate(2).to(top.type)));
    // the new top of the stack must be writable
    x.bytes(top, 1, "write");
    x.gpr(Gpr.Bp).set(frame);
    stackPointer.set(top);
}

const condition = (x: Instruction, code: number): Value => x.flags.condition(code);

export const controlTransfer: Definition[] = [
    define("jmp", "EB ib", () => undefined, Flow.Jump),
    define("jmp", "E9 iz", () => undefined, Flow.Jump),
    define("jmp", "FF /4 d64", x => x.jump(x.rm("read")), Flow.Indirect),
    ...withConditions("j", code => `${hex(0x70 + code)} ib`, condition, Flow.Branch),
    ...withConditions("j", code => `0F ${hex(0x80 + code)} iz`, condition, Flow.Branch),
    define("loopne", "E0 ib", x => countDown(x).and(condition(x, Condition.Equal + 1)), Flow.Branch),
    define("loope", "E1 ib", x => countDown(x).and(condition(x, Condition.Equal)), Flow.Branch),
    define("loop", "E2 ib", countDown, Flow.Branch),
    define("jrcxz", "E3 ib", x => x.gpr(Gpr.Cx, x.addressSize).isZero(), Flow.Branch),
    define("call", "E8 iz d64", x => call(x, x.target), Flow.Call),
    define("call", "FF /2 d64", x => call(x, pin(x.rm("read"))), Flow.Call),
    define("ret", "C3 d64", x => returnNear(x, i32(0)), Flow.Indirect),
    define("ret", "C2 iw d64", x => returnNear(x, x.immediate(2)), Flow.Indirect),
    define("enter", "C8 iw,ib d64 interpreted", enter),
    define("leave", "C9 d64", x => {
        const frame = x.gpr(Gpr.Bp, x.wordSize);
        const saved = x.memory(frame, x.size, "read");
        x.stackPointer.set(frame.add(x.size));
        x.gpr(Gpr.Bp).set(saved);
    }),
    define("bound", "62 /r mem i64", x => {
        const { size } = x;
        const [bounds, index] = [x.bytes(x.address(), 2 * size, "read"), x.reg().signed(size)];
        const [lower, upper] = [cell(size, bounds).signed(size), cell(size, bounds, size).signed(size)];
        x.faultIf(index.less(lower).or(index.greater(upper)), Vector.BoundRange);
    }),
];
