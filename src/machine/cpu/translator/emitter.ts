/**
 * Emits a region as one function, for the quick tier or a linked module. The blocks and loops follow from the dominator
 * tree, as in Norman Ramsey's "Beyond Relooper" (2022). The code does not depend on its virtual address.
 */
import { anyRegion, DEPTH_LIMIT, enterRegion, INTERPRET_NEXT, runCall } from "../execution/dispatcher";
import { commonFlags, UNKNOWN_FLAGS } from "../flags";
import { Flow, Instruction, type Backend } from "../instruction";
import { fetchTlb, flushes, guardAt, slotOffset, Access } from "../memory/tlb";
import { budget, Mode } from "../state";
import {
    block,
    branch,
    branchIf,
    callOf,
    declare,
    either,
    exitIf,
    leave,
    loop,
    nestingDepth,
    pin,
    releaseTemporaries,
    tailCall,
    track,
    when,
    type Label,
    type Place,
} from "../wasm/statements";
import { i32, I32, I64, type Operand, type Value } from "../wasm/value";
import { Accesses } from "./accesses";
import { RegionFlags, type FlagsState } from "./region-flags";
import { isInPage, type Edge, type Node } from "./region-graph";
import { commonCache, EMPTY_CACHE, RegisterCache, type CacheState } from "./register-cache";
import type { Link, Tier } from "./tier";

/** What holds on an edge. */
interface PathState {
    flags: FlagsState;
    cache: CacheState;
    /** Instructions that have run but have not been taken from the budget. Paths that merge share the first one's. */
    uncharged: number;
}

/** The code at the function's end that many paths share. "jump" looks for a region to continue in. */
type ExitKind = "return" | "jump" | "interpret";

/** A branch that is taken this much less often than it runs is moved out of the way. */
const RARELY = 50;

/** `entry` and `depth`: the parameters of a REGION. */
export function translate(tier: Tier, nodes: readonly Node[], entry: Place, depth: Place): void {
    new RegionEmitter(tier, nodes, entry, depth).emitFunction();
}

class RegionEmitter implements Backend {
    readonly flags: RegionFlags;
    next!: Value;
    /** For the shared exits: where to continue, and what to take from the budget. */
    readonly #target = declare(I64);
    readonly #charge = declare(I32);
    readonly #first: Node;
    readonly #accesses: Accesses;
    readonly #cache: RegisterCache | undefined;
    readonly #loops = new Map<Node, Label>();
    readonly #merges = new Map<Node, { label: Label; state?: PathState }>();
    readonly #exits = new Map<ExitKind, (isStored: boolean) => Label>();
    #node!: Node;
    #nodeNesting = 0;
    #uncharged = 0;

    constructor(
        private readonly tier: Tier,
        nodes: readonly Node[],
        private readonly entry: Place,
        private readonly depth: Place,
    ) {
        const isConditional = (): boolean => this.#isConditional;
        this.#first = nodes[0]!;
        this.flags = new RegionFlags(tier.mode === Mode.Compatibility ? I32 : I64, isConditional);
        this.#accesses = new Accesses(this.#target, this.#charge, condition => this.interpretIf(condition));
        // more locals only slow a baseline compiler down
        if (nodes.some(({ offset }) => tier.links?.isHot(offset)))
            track((this.#cache = new RegisterCache(isConditional)));
    }

    get #isConditional(): boolean {
        return nestingDepth() > this.#nodeNesting;
    }

    emitFunction(): void {
        const { tier } = this;
        const body = (): void => {
            tier.probes?.arrive(this.#first.offset);
            this.#emitTree(this.#first, true);
        };
        const interpret = (): void => {
            // here `charge` holds the instruction's offset, which keeps the many branches to this place short
            budget.set(budget.sub(INTERPRET_NEXT));
            leave(this.#at(this.#charge.signed(4, I64)));
        };
        const end = (goesOn: boolean): void => {
            const left = pin(budget.sub(this.#charge));
            budget.set(left);
            if (goesOn) when(left.greater(0), () => tailCall(anyRegion.source, [this.#target, this.depth]), "likely");
            leave(this.#target);
        };
        const withExits = (): void =>
            this.#withExit(
                "return",
                () =>
                    this.#withExit(
                        "jump",
                        () => this.#withExit("interpret", body, interpret),
                        () => end(true),
                    ),
                () => end(false),
            );
        if (!tier.links) return withExits();
        // Last in the function, since V8 weighs a run by where it returns: linking/optimise.ts makes use of that.
        block(tooDeep => {
            branchIf(this.depth.above(DEPTH_LIMIT), tooDeep, "unlikely");
            withExits();
        });
        leave(this.entry);
    }

    /** Neither `body` nor `exit` may fall through. */
    #withExit(kind: ExitKind, body: () => void, exit: () => void): void {
        const used = new Set<boolean>();
        block(stored => {
            block(inLocals => {
                this.#exits.set(kind, isStored => (used.add(isStored), isStored ? stored : inLocals));
                body();
            });
            if (used.has(false)) this.flags.storeAny();
        });
        if (used.size > 0) exit();
    }

    access(address: Value, size: Operand, access: Access): Value {
        const style = this.tier.accessStyle(this.#node.offset);
        if (style !== "anchored") return this.#accesses.emit(style, address, size, access);
        return typeof size === "number" && !this.#isConditional
            ? this.#accesses.emitAnchored(this.#cache!, address, size, access)
            : this.#accesses.emit("refill", address, size, access);
    }

    faultIf(condition: Value): void {
        this.interpretIf(condition);
    }

    interpretIf(condition: Value): void {
        if (condition.isConstant && !condition.immediate) return;
        const distance = this.#node.offset - this.#first.offset;
        const label = this.#exits.get("interpret")!(this.flags.isStored);
        exitIf(condition, () => {
            this.#charge.set(distance);
            branch(label);
        });
    }

    jump(target: Value): void {
        const { offset, length, definition, fields, edges } = this.#node;
        const { links, probes } = this.tier;
        this.#target.set(target);
        if (definition.mnemonic === "ret") return this.#return();
        const to = definition.encoding.immediate ? offset + length + fields.immediate.immediate : undefined;
        if (to === undefined) probes?.jumpFrom(offset);
        else if (!isInPage(to)) probes?.crossTo(to);
        const link = to === undefined ? links?.usualTarget(offset) : links?.regionAt(to);
        const isCertain = to !== undefined && isInPage(to);
        const [back] = edges;
        if (back?.node) return this.#call(link, isCertain);
        if (back && isInPage(back.offset)) probes?.leave(back.offset);
        this.#leave(link, isCertain, to === undefined);
    }

    /** Emits `then` if `#target` is where the link leads, and otherwise `otherwise`. */
    #ifLinked(link: Link, isCertain: boolean, then: () => void, otherwise?: () => void): void {
        if (isCertain) return then();
        const { tag, identity } = guardAt(pin(slotOffset(this.#target)), Access.Fetch + this.tier.mode);
        const differs = tag.add(this.#target).xor(link.offset).or(identity.xor(link.identity));
        if (otherwise) either(differs.isZero(), then, otherwise, "likely");
        else when(differs.isZero(), then, "likely");
    }

    /** The callee runs inside this function, which continues if that comes back with the page still in its place. */
    #call(link: Link | undefined, isCertain: boolean): void {
        const target = this.#target;
        const back = pin(this.#at(this.#node.offset + this.#node.length - this.#first.offset));
        this.flags.moveTo(true);
        this.#chargeBudget();
        block(returned => {
            if (this.tier.links) {
                const before = pin(flushes);
                const enter = (region: Link["region"]) => () => target.set(callOf(region, [target, this.depth.add(1)]));
                if (link) this.#ifLinked(link, isCertain, enter(link.region), enter(anyRegion.source));
                else enter(anyRegion.source)();
                const isUsual = target.eq(back).and(flushes.eq(before)).and(budget.greater(0));
                branchIf(isUsual, returned, "likely");
            }
            target.set(runCall(target, back, this.tier.identity, this.depth));
            when(budget.lessOrEqual(0), () => leave(target), "unlikely");
        });
        this.flags.forget();
        if (this.#cache) this.#cache.state = EMPTY_CACHE;
    }

    #return(): void {
        if (!this.tier.links?.isHot(this.#node.offset)) return this.#exit("return");
        this.flags.moveTo(true);
        this.#chargeBudget();
        leave(this.#target);
    }

    /** For `#target`. */
    #leave(link: Link | undefined, isCertain: boolean, isIndirect: boolean): void {
        const { links, mode } = this.tier;
        // a jump with a lookup of its own is also predicted on its own, which interpreters in the guest depend on
        const looksUp = isIndirect && links?.isHot(this.#node.offset);
        if (!link && !looksUp) return this.#exit(links ? "jump" : "return");
        this.flags.moveTo(true);
        const left = pin(budget.sub(this.#uncharged));
        budget.set(left);
        const goOn = (): void => {
            if (link) this.#ifLinked(link, isCertain, () => tailCall(link.region, [this.#target, this.depth]));
            if (looksUp) enterRegion(this.#target, this.depth, fetchTlb(i32(mode)));
        };
        when(left.greater(0), goOn, "likely");
        leave(this.#target);
    }

    #exit(kind: ExitKind): void {
        this.#charge.set(this.#uncharged);
        branch(this.#exits.get(kind)!(this.flags.isStored));
    }

    /** The virtual address at a distance from the entry. */
    #at(distance: Operand): Value {
        const address = this.entry.add(distance);
        return this.tier.mode === Mode.Compatibility ? address.to(I32).to(I64) : address;
    }

    #emitTree(node: Node, startsBlock: boolean): void {
        if (!node.isLoopHeader) return this.#emitWithin(node, node.merges.length, startsBlock);
        this.#chargeBudget();
        this.flags.moveTo(false);
        this.#state = { flags: { known: UNKNOWN_FLAGS, isStored: false }, cache: EMPTY_CACHE, uncharged: 0 };
        loop(label => {
            this.#loops.set(node, label);
            this.#emitWithin(node, node.merges.length, true);
        });
    }

    /** Emits the node inside a block for each of its first `count` merges, each of which follows its block. */
    #emitWithin(node: Node, count: number, startsBlock: boolean): void {
        if (count === 0) return this.#emitInstruction(node, startsBlock);
        const merge = node.merges[count - 1]!;
        block(label => {
            this.#merges.set(merge, { label });
            this.#emitWithin(node, count - 1, startsBlock);
        });
        this.#state = this.#merges.get(merge)!.state!;
        this.#emitTree(merge, true);
    }

    #emitInstruction(node: Node, startsBlock: boolean): void {
        releaseTemporaries();
        [this.#node, this.#nodeNesting] = [node, nestingDepth()];
        this.#uncharged++;
        this.next = this.entry.add(node.offset + node.length - this.#first.offset);
        this.tier.probes?.run(node.offset, startsBlock);
        const condition = new Instruction(node.definition, node.form, node.fields, this).emit();
        const [taken, other] = node.edges;
        if (!taken || (node.definition.flow === Flow.Call && !taken.node)) return;
        if (!other) return this.#follow(node, taken, false);

        // A baseline compiler puts the inner path first, without a jump.
        const [takenRuns, otherRuns] = [this.#runsOf(taken, other), this.#runsOf(other, taken)];
        const isTakenInner = taken.offset <= node.offset ? takenRuns > 0 : takenRuns > otherRuns;
        const outerRuns = isTakenInner ? otherRuns : takenRuns;
        const state = this.#state;
        when(
            isTakenInner ? condition! : condition!.isZero(),
            () => this.#follow(node, isTakenInner ? taken : other, true),
            outerRuns * RARELY < Math.max(1, this.tier.runs(node.offset)) ? "likely" : undefined,
        );
        this.#state = state;
        this.#follow(node, isTakenInner ? other : taken, true);
    }

    /** Another page's code has no count here, and may well be hot. */
    #runsOf({ offset }: Edge, other: Edge): number {
        const { runs } = this.tier;
        if (isInPage(offset)) return runs(offset);
        return Math.max(1, runs(this.#node.offset) - (isInPage(other.offset) ? runs(other.offset) : 0));
    }

    #follow(from: Node, { node, offset }: Edge, startsBlock: boolean): void {
        const { links, probes } = this.tier;
        const aim = (): void => this.#target.set(this.#at(offset - this.#first.offset));
        if (!node) {
            if (isInPage(offset)) probes?.leave(offset);
            else probes?.crossTo(offset);
            aim();
            return this.#leave(links?.regionAt(offset), isInPage(offset), false);
        }
        if (node.position <= from.position) {
            this.#chargeBudget();
            this.flags.moveTo(false);
            branchIf(budget.greater(0), this.#loops.get(node)!, "likely");
            aim();
            return this.#exit("return");
        }
        const merge = this.#merges.get(node);
        if (!merge) return this.#emitTree(node, startsBlock);
        const { flags, cache, uncharged } = merge.state ?? this.#state;
        this.flags.moveTo(flags.isStored);
        merge.state = {
            flags: { ...flags, known: commonFlags(flags.known, this.flags.known) },
            cache: commonCache(cache, this.#state.cache),
            uncharged,
        };
        branch(merge.label);
    }

    #chargeBudget(): void {
        if (this.#uncharged > 0) budget.set(budget.sub(this.#uncharged));
        this.#uncharged = 0;
    }

    get #state(): PathState {
        return { flags: this.flags.state, cache: this.#cache?.state ?? EMPTY_CACHE, uncharged: this.#uncharged };
    }

    set #state({ flags, cache, uncharged }: PathState) {
        this.flags.state = flags;
        if (this.#cache) this.#cache.state = cache;
        this.#uncharged = uncharged;
    }
}
