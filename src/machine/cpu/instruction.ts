/**
 * What an instruction's definition works with. A definition emits code once, through this class, for the interpreter or
 * for the translator. It must do all that can fault before it changes anything: translated code handles no fault, but
 * leaves the instruction to the interpreter.
 */
import { parseEncoding, type Encoding } from "./decoder/encoding";
import { Form, MODE_SHIFT, SELECTOR_SHIFT, type Fields } from "./decoder/record";
import type { Flags } from "./flags";
import { Access } from "./memory/tlb";
import { gpr, Gpr, GPRS, Mode, segmentBase } from "./state";
import { Vector } from "./system/faults";
import { cell, Cell, pin, type Place } from "./wasm/statements";
import { coerce, i32, i64, I64, select, typeOfSize, type Operand, type Type, type Value } from "./wasm/value";

/** How control leaves an instruction, apart from faults. */
export const enum Flow {
    Next,
    /** To the next instruction plus the immediate. */
    Jump,
    /** There, if the value that the definition returns is not zero. */
    Branch,
    /** To the instruction itself, if the value that the definition returns is not zero. */
    Repeat,
    /** The definition calls `jump`. */
    Indirect,
    /** So does this one, and control usually comes back to the next instruction. */
    Call,
}

export type Semantics = (x: Instruction) => Value | void;

export interface Definition {
    mnemonic: string;
    encoding: Encoding;
    semantics: Semantics;
    flow: Flow;
}

export const define = (mnemonic: string, encoding: string, semantics: Semantics, flow = Flow.Next): Definition => ({
    mnemonic,
    encoding: parseEncoding(encoding),
    semantics,
    flow,
});

/** What the interpreter and the translator do differently. */
export interface Backend {
    flags: Flags;
    /** The address of the next instruction, as an i64 whose upper half is undefined in 32-bit code. */
    next: Value;
    /** Returns where the bytes are in linear memory. That lasts until the instruction's end. */
    access(address: Value, size: Operand, access: Access): Value;
    faultIf(condition: Value, vector: Vector, errorCode: Operand): void;
    /** Has the interpreter run this instruction if the condition holds. */
    interpretIf(condition: Value): void;
    jump(target: Value): void;
}

/** In 64-bit mode, a write to a 32-bit register clears the upper half. */
class Register32 extends Cell {
    override set(value: Operand): void {
        cell(8, this.operands[0]!, this.immediate).set(coerce(this.type, value).to(this.type).to(I64));
    }
}

export type Use = "read" | "write";

/** Sizes are in bytes. */
export class Instruction {
    readonly mode: Mode;
    /** Whether this is 64-bit code. */
    readonly long: boolean;
    /** Of a pointer in this mode. */
    readonly wordSize: number;
    /** The operand size. */
    readonly size: number;
    readonly addressSize: number;
    readonly flags: Flags;

    constructor(
        readonly definition: Definition,
        private readonly form: number,
        readonly fields: Fields,
        private readonly backend: Backend,
    ) {
        const { traits } = definition.encoding;
        this.mode = (form >> MODE_SHIFT) & 3;
        this.long = this.mode !== Mode.Compatibility;
        this.wordSize = this.long ? 8 : 4;
        if (traits.has("byte")) this.size = 1;
        else if (this.long && this.has(Form.Wide)) this.size = 8;
        else if (this.has(Form.OperandSizePrefix)) this.size = 2;
        else this.size = traits.has("d64") ? this.wordSize : 4;
        this.addressSize = this.has(Form.AddressSizePrefix) ? this.wordSize / 2 : this.wordSize;
        this.flags = backend.flags;
    }

    /** Returns the definition's condition, if it has one. */
    emit(): Value | void {
        const { traits } = this.definition.encoding;
        const isInvalid =
            (this.has(Form.Lock) && !(traits.has("lock") && this.has(Form.Memory))) ||
            (this.has(Form.Vvvv) && !traits.has("vvvv")) ||
            (this.has(Form.Ymm) ? !traits.has("ymm") && !traits.has("l1") : traits.has("l1")) ||
            traits.has(this.has(Form.Wide) ? "w0" : "w1");
        if (isInvalid) this.fault(Vector.InvalidOpcode);
        else if (traits.has("privileged") && this.isUser) this.fault(Vector.GeneralProtection);
        else return this.definition.semantics(this);
        return i32(0);
    }

    has(bit: Form): boolean {
        return (this.form & bit) !== 0;
    }

    get isUser(): boolean {
        return this.mode !== Mode.Kernel;
    }

    /** The immediate of a definition with the trait `selector`. */
    get selector(): number {
        return this.form >>> SELECTOR_SHIFT;
    }

    /** The size of a general register that an SSE instruction uses, where 66 does not mean 16 bits. */
    get gprSize(): number {
        return this.size === 8 ? 8 : 4;
    }

    /** The address of the next instruction. */
    get next(): Value {
        return this.backend.next.low(this.wordSize);
    }

    /** Of a relative jump or call. */
    get target(): Value {
        return this.next.add(this.immediate(this.wordSize));
    }

    immediate(size = this.size): Value {
        return this.fields.immediate.low(size);
    }

    /** With a size of 1, a decoded number may mean AH to BH. */
    gpr(number: Value | Gpr, size = this.size): Place {
        const index = typeof number === "number" ? i32(number) : number;
        const isHigh = size === 1 && index === number ? this.fields.rex.isZero().and(index.aboveOrEqual(4)) : i32(0);
        const offset = select(isHigh, index.sub(4).shl(3).add(1), index.shl(3));
        return size === 4 && this.long ? new Register32(4, offset, GPRS) : cell(size, offset, GPRS);
    }

    get ah(): Place {
        return cell(1, GPRS + 1);
    }

    /** The register that ModRM.reg names. */
    reg(size = this.size): Place {
        return this.gpr(this.fields.reg, size);
    }

    /** The register or memory that ModRM.rm names. An operand for writing may be read too. */
    rm(use: Use, size = this.size): Place {
        return this.has(Form.Memory) ? this.memory(this.address(), size, use) : this.gpr(this.fields.rm, size);
    }

    /** The memory operand's offset in its segment, as LEA gives it. `index` replaces the value of the index register. */
    offset(index?: Value): Value {
        const { base, scale, displacement } = this.fields;
        const type = typeOfSize(this.addressSize);
        return this.#addressPart(base, type)
            .add((index?.to(type) ?? this.#addressPart(this.fields.index, type)).shl(scale))
            .add(displacement.signed(4, type))
            .low(this.addressSize);
    }

    #addressPart(number: Value, type: Type): Value {
        const register: Gpr = number.immediate;
        if (number.isConstant && register >= Gpr.None) return (register === Gpr.Ip ? this.next : i32(0)).to(type);
        return gpr(number).to(type);
    }

    /** A linear address, in the segment that the instruction names. */
    address(offset = this.offset()): Value {
        const { segment } = this.fields;
        const base = segment.isConstant && segment.immediate === 0 ? i64(0) : segmentBase(segment);
        const type = typeOfSize(this.wordSize);
        return offset.to(type).add(base.to(type));
    }

    /** Where `size` bytes of the guest are in linear memory. Read them before the next access for reading. */
    bytes(address: Value, size: Operand, use: Use): Value {
        const access = (use === "write" ? Access.Write : Access.Read) | (this.isUser ? Access.User : 0);
        return this.backend.access(address.to(I64), size, access);
    }

    memory(address: Value, size: number, use: Use): Cell {
        return cell(size, this.bytes(address, size, use));
    }

    /** Returns the address, pinned. */
    aligned(address: Value, alignment: number): Value {
        const pinned = pin(address);
        this.faultIf(pinned.low(4).and(alignment - 1), Vector.GeneralProtection);
        return pinned;
    }

    get stackPointer(): Place {
        return this.gpr(Gpr.Sp, this.wordSize);
    }

    /** `value` is evaluated before the stack pointer changes. */
    push(value: Value, size = this.size): void {
        const { stackPointer } = this;
        this.memory(stackPointer.sub(size), size, "write").set(value);
        stackPointer.set(stackPointer.sub(size));
    }

    /** Reads from the stack without popping. */
    peek(offset = 0, size = this.size): Value {
        return pin(this.memory(this.stackPointer.add(offset), size, "read"));
    }

    pop(size = this.size): Value {
        const value = this.peek(0, size);
        this.stackPointer.set(this.stackPointer.add(size));
        return value;
    }

    jump(target: Value): void {
        this.backend.jump(target.to(I64));
    }

    faultIf(condition: Value, vector: Vector, errorCode: Operand = 0): void {
        this.backend.faultIf(condition, vector, errorCode);
    }

    fault(vector: Vector): void {
        this.faultIf(i32(1), vector);
    }

    /** For an instruction that is usually translated, but sometimes needs the dispatcher's attention. */
    interpretIf(condition: Value): void {
        this.backend.interpretIf(condition);
    }
}
