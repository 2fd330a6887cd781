/** A page as v86 compiles it, taken apart into what can stand in functions of its own. */
import { OP, Reader, unknownShape, VOID } from "./wasm-format";

/** Numbers of the locals in v86's functions: the state to begin with, the guest's eight registers, instructions done. */
export const STATE = 0;
const REGISTERS = 8;
const COUNTER = 9;

/** Where a branch leads: a piece by its number, or one of these. */
export const EXIT = -1;
export const FAULT = -2;
export const DISPATCH = -3;
export const RETURN = -4;

/** A branch out of a piece. `at`, `end`: of the depth in the body. `inner`: blocks of the piece around it. */
export interface Branch {
    at: number;
    end: number;
    inner: number;
    to: number;
}

/** What stays together: a basic block, a loop, or a choice by the state. Branches between pieces only lead forward. */
export interface Piece {
    from: number;
    to: number;
    branches: Branch[];
    /** Whether it goes on to the next piece. */
    falls: boolean;
    isChoice: boolean;
    /** Registers by number, as bits. */
    used: number;
    written: number;
}

export interface Page {
    body: Uint8Array;
    /** The declarations of the locals, and their number with the parameter. */
    locals: { groups: number; bytes: Uint8Array; count: number };
    /** By register: the address in v86's memory. */
    registers: number[];
    counterAt: number;
    /** Instructions after which a function gives other work a chance. */
    patience: number;
    pieces: Piece[];
    /** What follows the storing of the registers after a fault, and otherwise. */
    afterFault: Uint8Array;
    atExit: Uint8Array;
}

/** `body`: a function as v86 0.5.462 makes it for one page. Throws if its shape is unknown. */
export const readPage = (body: Uint8Array): Page => new PageReader(body).read();

class PageReader {
    readonly #reader: Reader;
    readonly #pieces: Piece[] = [];
    #piece: Piece | undefined;
    /** The open blocks, from the outermost. Those around pieces have the number of the piece behind their end, once it is known. */
    readonly #around: { target: number }[] = [];
    readonly #inner: { op: number; reached: boolean; entered: boolean; otherwise: boolean }[] = [];
    readonly #branches: { branch: Branch; block: { target: number } }[] = [];
    #live = true;

    constructor(readonly body: Uint8Array) {
        this.#reader = new Reader(body);
    }

    read(): Page {
        const reader = this.#reader;
        const groups = reader.unsigned();
        const declared = reader.at;
        let count = 1;
        for (let group = 0; group < groups; group++) {
            count += reader.unsigned();
            reader.byte();
        }
        const locals = { groups, bytes: this.body.subarray(declared, reader.at), count };
        const registers = Array.from({ length: REGISTERS }, (_, register) => {
            const address = this.#constant();
            this.#expect(OP.load);
            reader.skipNumber();
            reader.skipNumber();
            this.#expect(OP.set, register + 1);
            return address;
        });
        this.#constant();
        this.#expect(OP.set, COUNTER);
        for (const target of [EXIT, FAULT]) {
            this.#expect(OP.block, VOID);
            this.#around.push({ target });
        }
        this.#expect(OP.loop, VOID);
        this.#around.push({ target: DISPATCH });
        this.#expect(OP.get, COUNTER);
        const patience = this.#constant();
        this.#expect(OP.atLeast, OP.brIf, 2, OP.block, VOID);
        this.#around.push({ target: 0 });
        this.#readPieces();
        this.#expect(OP.unreachable, OP.end);
        this.#expect(OP.end);
        this.#skipStores();
        const afterFault = this.#through([OP.return, OP.end]);
        this.#skipStores();
        const atExit = this.body.subarray(reader.at, this.body.length - 1);
        const counterAt = new PageReader(atExit).#constant();
        for (const { branch, block } of this.#branches) branch.to = block.target;
        if (!this.#pieces[0]?.isChoice) throw unknownShape("no choice at the start");
        return { body: this.body, locals, registers, counterAt, patience, pieces: this.#pieces, afterFault, atExit };
    }

    /** Up to the end of the block that holds them all. */
    #readPieces(): void {
        const reader = this.#reader;
        while (this.#around.length > 3) {
            const at = reader.at;
            if (this.#inner.length === 0 && this.#isBoundary(at)) continue;
            this.#readInstruction();
        }
    }

    /** Handles what lies between pieces, and begins a new one where it starts. */
    #isBoundary(at: number): boolean {
        const { body } = this;
        const op = body[at]!;
        if (op === OP.end) {
            this.#endPiece(at);
            // with one way to begin, v86 leaves out the choice
            if (this.#pieces.length === 0) this.#begin(at, true).falls = true;
            this.#piece = undefined;
            this.#around.pop()!.target = this.#pieces.length;
            this.#reader.at++;
            return true;
        }
        if (op === OP.block && this.#holdsPieces(at)) {
            this.#endPiece(at);
            this.#around.push({ target: 0 });
            this.#reader.at += 2;
            return true;
        }
        const isChoice = op === OP.get && body[at + 1] === STATE;
        if (op === OP.loop || this.#beginsBlock(at) || (isChoice && !this.#piece?.isChoice)) {
            this.#endPiece(at);
            this.#begin(at, isChoice);
        }
        if (!this.#piece) throw unknownShape(`the instruction ${op.toString(16)} between blocks`);
        return false;
    }

    #begin(at: number, isChoice: boolean): Piece {
        this.#live = true;
        this.#piece = {
            from: at,
            to: at,
            branches: [],
            falls: false,
            isChoice,
            used: 0,
            written: 0,
        };
        this.#pieces.push(this.#piece);
        return this.#piece;
    }

    #endPiece(at: number): void {
        if (!this.#piece) return;
        this.#piece.to = at;
        this.#piece.falls = this.#live;
        this.#piece = undefined;
    }

    /** Blocks within an instruction begin otherwise. */
    #holdsPieces(at: number): boolean {
        while (this.body[at] === OP.block && this.body[at + 1] === VOID) at += 2;
        const op = this.body[at];
        return (
            op === OP.loop || op === OP.end || (op === OP.get && this.body[at + 1] === STATE) || this.#beginsBlock(at)
        );
    }

    /** Each basic block begins by counting its instructions. */
    #beginsBlock(at: number): boolean {
        const { body } = this;
        if (body[at] !== OP.get || body[at + 1] !== COUNTER || body[at + 2] !== OP.const) return false;
        at += 3;
        while (body[at]! >= 128) at++;
        return body[at + 1] === OP.add && body[at + 2] === OP.set && body[at + 3] === COUNTER;
    }

    #readInstruction(): void {
        const reader = this.#reader;
        const at = reader.at;
        const op = reader.byte();
        const inner = this.#inner;
        if (op === OP.block || op === OP.loop || op === OP.if) {
            reader.skipNumber();
            inner.push({ op, reached: false, entered: this.#live, otherwise: false });
        } else if (op === OP.else) {
            const block = inner.at(-1)!;
            block.reached ||= this.#live;
            block.otherwise = true;
            this.#live = block.entered;
        } else if (op === OP.end) {
            const block = inner.pop()!;
            this.#live ||= block.reached || (block.op === OP.if && !block.otherwise && block.entered);
        } else if (op === OP.br || op === OP.brIf) {
            this.#branch();
            if (op === OP.br) this.#live = false;
        } else if (op === OP.brTable) {
            for (let count = reader.unsigned() + 1; count > 0; count--) this.#branch();
            this.#live = false;
        } else if (op === OP.return) {
            this.#piece!.branches.push({ at, end: at, inner: inner.length, to: RETURN });
            this.#live = false;
        } else if (op === OP.unreachable) this.#live = false;
        else if (op === OP.get || op === OP.set || op === OP.tee) {
            const local = reader.unsigned();
            if (local > STATE && local <= REGISTERS) {
                this.#piece!.used |= 1 << (local - 1);
                if (op !== OP.get) this.#piece!.written |= 1 << (local - 1);
            }
        } else reader.skipImmediates(op);
    }

    #branch(): void {
        const reader = this.#reader;
        const at = reader.at;
        const depth = reader.unsigned();
        const inner = this.#inner.length;
        if (depth < inner) {
            this.#inner[inner - 1 - depth]!.reached ||= this.#live && this.#inner[inner - 1 - depth]!.op !== OP.loop;
            return;
        }
        const block = this.#around[this.#around.length - 1 - (depth - inner)];
        if (!block) throw unknownShape("a branch out of the function");
        const branch = { at, end: reader.at, inner, to: 0 };
        this.#piece!.branches.push(branch);
        this.#branches.push({ branch, block });
    }

    #expect(...bytes: number[]): void {
        for (const byte of bytes) {
            const found = this.#reader.byte();
            if (found !== byte) throw unknownShape(`${found.toString(16)} instead of ${byte.toString(16)}`);
        }
    }

    #constant(): number {
        this.#expect(OP.const);
        return this.#reader.signed();
    }

    #skipStores(): void {
        for (let register = 1; register <= REGISTERS; register++) {
            this.#constant();
            this.#expect(OP.get, register, OP.store);
            this.#reader.skipNumber();
            this.#reader.skipNumber();
        }
    }

    /** What comes before `end`, which is left behind as well. */
    #through(end: readonly number[]): Uint8Array {
        const from = this.#reader.at;
        let at = from;
        while (!end.every((byte, index) => this.body[at + index] === byte)) {
            if (at++ >= this.body.length) throw unknownShape("no end after a fault");
        }
        this.#reader.at = at + end.length;
        return this.body.subarray(from, at);
    }
}
