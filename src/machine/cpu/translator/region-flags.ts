/**
 * A region's flags stay in memory until it sets them, and then in locals until it leaves or calls. They are exact at every
 * exit, even where no instruction reads them, because a signal handler or a debugger can.
 */
import { Flags, Operation, storedFlags, UNKNOWN_FLAGS, type FlagRecord, type KnownFlags } from "../flags";
import { declare, keepProvisional } from "../wasm/statements";
import { I32, type Type } from "../wasm/value";

export interface FlagsState {
    known: KnownFlags;
    isStored: boolean;
}

function copy(to: FlagRecord, from: FlagRecord, { operation }: KnownFlags): void {
    keepProvisional();
    to.operation.set(from.operation);
    to.a.set(from.a.to(to.a.type));
    if (operation !== Operation.Logic && operation !== Operation.Literal) to.b.set(from.b.to(to.b.type));
}

export class RegionFlags extends Flags {
    readonly #locals: FlagRecord;

    /** `isConditional`: whether the code that is being written may be skipped within its instruction. */
    constructor(
        word: Type,
        private readonly isConditional: () => boolean,
    ) {
        super(storedFlags);
        this.#locals = { operation: declare(I32), a: declare(word), b: declare(word) };
    }

    get isStored(): boolean {
        return this.record === storedFlags;
    }

    get state(): FlagsState {
        return { known: this.known, isStored: this.isStored };
    }

    set state({ known, isStored }: FlagsState) {
        this.known = known;
        this.record = isStored ? storedFlags : this.#locals;
    }

    /** Emits the copy, unless they are there already. */
    moveTo(isStored: boolean): void {
        const from = this.record;
        this.record = isStored ? storedFlags : this.#locals;
        if (from !== this.record) copy(this.record, from, this.known);
    }

    /** For code that many paths reach, all with their flags in locals. */
    storeAny(): void {
        copy(storedFlags, this.#locals, UNKNOWN_FLAGS);
    }

    protected override replace(): void {
        if (!this.isConditional()) this.record = this.#locals;
    }
}
