/**
 * Emits a region as one function. The blocks and loops follow from the dominator tree, as in Norman Ramsey's "Beyond
 * Relooper" (2022). The code does not depend on its virtual address.
 */
import { commonFlags, Flags, storedFlags, UNKNOWN_FLAGS, type FlagRecord, type KnownFlags } from "../flags";
import { Flow, Instruction, type Backend } from "../instruction";
import { bytesLeftInPage, whenOverwritingCode } from "../memory/access";
import { translateAddress } from "../memory/paging";
import { misses, slotAt, slotOffset, type Access } from "../memory/tlb";
import { budget, Mode } from "../state";
import { fault } from "../system/faults";
import { helper } from "../wasm/linker";
import {
    block,
    branch,
    branchIf,
    declare,
    exitIf,
    leave,
    loop,
    pin,
    releaseTemporaries,
    variable,
    when,
    type Label,
    type Place,
} from "../wasm/statements";
import { i32, I32, I64, type Operand, type Value } from "../wasm/value";
import { INTERPRET_NEXT, runCall } from "./dispatcher";
import type { Edge, Node, PageReader } from "./region-graph";

/** After a miss in the TLB. Returns the address in linear memory, or zero if the access needs the interpreter. */
const refill = helper("refill", [I64, I32], I32, (address, sizeAndAccess) => {
    const [size, access] = [pin(sizeAndAccess.shr(2)), pin(sizeAndAccess.and(3))];
    when(size.above(bytesLeftInPage(address)), () => leave(i32(0)));
    const linear = translateAddress(address, access);
    fault.raised.set(0);
    whenOverwritingCode(linear, size, access, () => leave(i32(0)));
    return linear;
});

/** What holds on an edge. */
interface PathState {
    flags: KnownFlags;
    /** Instructions that have run but have not been taken from the budget. Paths that merge share the first one's. */
    uncharged: number;
}

function copyFlags(to: FlagRecord, from: FlagRecord): void {
    to.operation.set(from.operation);
    to.a.set(from.a.to(to.a.type));
    to.b.set(from.b.to(to.b.type));
}

export function translate(page: PageReader, nodes: readonly Node[], mode: Mode, entry: Place): Value {
    return new RegionEmitter(page, nodes[0]!, mode, entry).emitFunction();
}

class RegionEmitter implements Backend {
    readonly flags: Flags;
    next!: Value;
    readonly #record: FlagRecord;
    /** For the shared exit: where to continue, and what to take from the budget. */
    readonly #target = declare(I64);
    readonly #charge = declare(I32);
    /**
     * Whether a miss in the TLB is handled in place, which takes far more code than leaving it to the interpreter. A region
     * that starts inside another usually exists because that one misses often.
     */
    readonly #refills: boolean;
    readonly #loops = new Map<Node, Label>();
    readonly #merges = new Map<Node, { label: Label; state?: PathState }>();
    #exit!: Label;
    #interpret!: Label;
    #node!: Node;
    #uncharged = 0;

    constructor(
        private readonly page: PageReader,
        private readonly first: Node,
        private readonly mode: Mode,
        private readonly entry: Place,
    ) {
        const word = mode === Mode.Compatibility ? I32 : I64;
        this.#record = { operation: declare(I32), a: declare(word), b: declare(word) };
        this.flags = new Flags(this.#record);
        this.#refills = page.isTranslated(first.offset);
    }

    emitFunction(): Value {
        copyFlags(this.#record, storedFlags);
        block(exit => {
            this.#exit = exit;
            block(interpret => {
                this.#interpret = interpret;
                this.#emitTree(this.first);
            });
            // here `charge` holds the instruction's offset, which keeps the many branches to this place short
            this.#target.set(this.#at(this.#charge.signed(4, I64)));
            this.#charge.set(INTERPRET_NEXT);
        });
        copyFlags(storedFlags, this.#record);
        budget.set(budget.sub(this.#charge));
        return this.#target;
    }

    access(address: Value, size: Operand, access: Access): Value {
        // Baseline compilers move every local at every exit, so this borrows the two that are free until then.
        const [virtual, offset] = [this.#target, this.#charge];
        virtual.set(address);
        offset.set(slotOffset(virtual));
        const slot = slotAt(offset, access);
        if (!this.#refills) {
            this.interpretIf(misses(slot, virtual, size));
            return pin(virtual.to(I32).add(slot.toLinear));
        }
        const linear = variable(virtual.to(I32).add(slot.toLinear));
        when(misses(slot, virtual, size), () => this.#refill(linear, virtual, size, access), "unlikely");
        return linear;
    }

    #refill(linear: Place, virtual: Value, size: Operand, access: Access): void {
        linear.set(refill(virtual, i32(0).add(size).shl(2).or(access)));
        this.interpretIf(linear.isZero());
    }

    faultIf(condition: Value): void {
        this.interpretIf(condition);
    }

    interpretIf(condition: Value): void {
        const distance = this.#node.offset - this.first.offset;
        exitIf(condition, () => {
            this.#charge.set(distance);
            branch(this.#interpret);
        });
    }

    jump(target: Value): void {
        const back = this.#node.definition.flow === Flow.Call ? this.#node.edges[0]?.node : undefined;
        if (!back) return this.#leave(target);
        this.#target.set(target);
        copyFlags(storedFlags, this.#record);
        this.#chargeBudget();
        this.#target.set(runCall(this.#target, this.page.profile + back.offset));
        exitIf(budget.lessOrEqual(0), () => leave(this.#target));
        // another process may have arrived here, with the page at another address
        this.entry.set(this.#target.sub(back.offset - this.first.offset));
        copyFlags(this.#record, storedFlags);
        this.flags.forget();
    }

    #leave(target: Value): void {
        this.#target.set(target);
        this.#charge.set(this.#uncharged);
        branch(this.#exit);
    }

    #leaveFor(offset: number): void {
        this.#leave(this.#at(offset - this.first.offset));
    }

    /** The virtual address at a distance from the entry. */
    #at(distance: Operand): Value {
        const address = this.entry.add(distance);
        return this.mode === Mode.Compatibility ? address.to(I32).to(I64) : address;
    }

    #emitTree(node: Node): void {
        if (!node.isLoopHeader) return this.#emitWithin(node, node.merges.length);
        this.#chargeBudget();
        this.flags.known = UNKNOWN_FLAGS;
        loop(label => {
            this.#loops.set(node, label);
            this.#emitWithin(node, node.merges.length);
        });
    }

    /** Emits the node inside a block for each of its first `count` merges, each of which follows its block. */
    #emitWithin(node: Node, count: number): void {
        if (count === 0) return this.#emitInstruction(node);
        const merge = node.merges[count - 1]!;
        block(label => {
            this.#merges.set(merge, { label });
            this.#emitWithin(node, count - 1);
        });
        this.#restore(this.#merges.get(merge)!.state!);
        this.#emitTree(merge);
    }

    #emitInstruction(node: Node): void {
        releaseTemporaries();
        this.#node = node;
        this.#uncharged++;
        this.next = this.entry.add(node.offset + node.length - this.first.offset);
        const condition = new Instruction(node.definition, node.form, node.fields, this).emit();
        const [taken, other] = node.edges;
        if (!taken || (node.definition.flow === Flow.Call && !taken.node)) return;
        if (!other) return this.#follow(node, taken);

        // A baseline compiler puts the inner path first, without a jump.
        const [takenRuns, otherRuns] = [this.page.runs(taken.offset), this.page.runs(other.offset)];
        const isTakenInner = taken.offset <= node.offset ? takenRuns > 0 : takenRuns > otherRuns;
        const state = this.#state();
        when(
            isTakenInner ? condition! : condition!.isZero(),
            () => this.#follow(node, isTakenInner ? taken : other),
            (isTakenInner ? otherRuns : takenRuns) === 0 ? "likely" : undefined,
        );
        this.#restore(state);
        this.#follow(node, isTakenInner ? other : taken);
    }

    #follow(from: Node, { node, offset }: Edge): void {
        if (!node) return this.#leaveFor(offset);
        if (node.position <= from.position) {
            this.#chargeBudget();
            branchIf(budget.greater(0), this.#loops.get(node)!, "likely");
            return this.#leaveFor(offset);
        }
        const merge = this.#merges.get(node);
        if (!merge) return this.#emitTree(node);
        merge.state ??= this.#state();
        merge.state.flags = commonFlags(merge.state.flags, this.flags.known);
        branch(merge.label);
    }

    #chargeBudget(): void {
        if (this.#uncharged > 0) budget.set(budget.sub(this.#uncharged));
        this.#uncharged = 0;
    }

    #state(): PathState {
        return { flags: this.flags.known, uncharged: this.#uncharged };
    }

    #restore({ flags, uncharged }: PathState): void {
        this.flags.known = flags;
        this.#uncharged = uncharged;
    }
}
