import { RETURN, type Piece } from "./page-pieces";
import { OP, unknownShape, VOID, Writer } from "./wasm-format";

/** Writes a function, and pieces of a page into it with the depths that their targets have there. */
export class FunctionWriter extends Writer {
    readonly #open: number[] = [];

    /** `target`: a piece's number, or another that stands for the block. */
    open(target: number, op: number = OP.block): void {
        this.push(op, VOID);
        this.#open.push(target);
    }

    close(): void {
        this.push(OP.end);
        this.#open.pop();
    }

    branch(target: number, op: number = OP.br): void {
        this.push(op);
        this.unsigned(this.#depth(target));
    }

    /** Branches by the number on the stack. */
    table(targets: readonly number[]): void {
        this.push(OP.brTable);
        this.unsigned(targets.length - 1);
        for (const target of targets) this.unsigned(this.#depth(target));
    }

    constant(value: number): void {
        this.push(OP.const);
        this.signed(value);
    }

    set(local: number): void {
        this.push(OP.set);
        this.unsigned(local);
    }

    /** `body`: of the page that it comes from. */
    piece(body: Uint8Array, { from, to, branches }: Piece): void {
        for (const { at, end, inner, to: target } of branches) {
            this.copy(body, from, at);
            if (target === RETURN) this.constant(-1);
            else this.unsigned(inner + this.#depth(target));
            from = end;
        }
        this.copy(body, from, to);
    }

    #depth(target: number): number {
        const at = this.#open.lastIndexOf(target);
        if (at < 0) throw unknownShape("a branch backward");
        return this.#open.length - 1 - at;
    }
}
