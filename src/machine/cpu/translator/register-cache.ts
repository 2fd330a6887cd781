/**
 * Keeps the general registers in locals too. Writes still go to memory, so a region can leave anywhere at no cost. It also
 * follows each register's last access to memory, from which a nearby one can be found without the TLB.
 */
import { GPRS } from "../state";
import { addressLoaded, assigning, declare, untracked, type Cell, type Place, type Tracker } from "../wasm/statements";
import { I32, I64, type Value } from "../wasm/value";

const REGISTERS = 16;
const ALL = 2 ** REGISTERS - 1;
const [LOAD_I64, ADD_I64] = [0x29, 0x7c];

/** The value of each load of a register's low bytes, by its opcode. */
const NARROWED: Partial<Record<number, (whole: Value) => Value>> = {
    [LOAD_I64]: whole => whole,
    0x28: whole => whole.to(I32),
    0x2d: whole => whole.low(1),
    0x2f: whole => whole.low(2),
    0x31: whole => whole.and(0xff),
    0x33: whole => whole.and(0xffff),
    0x35: whole => whole.and(0xffff_ffff),
};

/** A register's present value plus a constant. */
export interface Sum {
    register: number;
    offset: number;
}

/** An access that has succeeded. */
export interface Anchor extends Sum {
    size: number;
    isWrite: boolean;
}

export interface CacheState {
    /** A bit for each register whose local is current. */
    valid: number;
    /** At most one for each register and kind of access. */
    anchors: readonly Anchor[];
}

export const EMPTY_CACHE: CacheState = { valid: 0, anchors: [] };

const isSame = (one: Anchor, other: Anchor): boolean =>
    one.register === other.register &&
    one.offset === other.offset &&
    one.size === other.size &&
    one.isWrite === other.isWrite;

/** What holds where two paths meet. */
export const commonCache = (one: CacheState, other: CacheState): CacheState => ({
    valid: one.valid & other.valid,
    anchors: one.anchors.filter(anchor => other.anchors.some(second => isSame(anchor, second))),
});

const registerAt = (address: number | undefined): number | undefined =>
    address !== undefined && address - GPRS < 8 * REGISTERS && address % 8 === 0 ? (address - GPRS) / 8 : undefined;

export class RegisterCache implements Tracker {
    readonly #locals: Place[] = [];
    #valid = 0;
    /** The registers that have changed without their locals, within the innermost block. */
    #lost = 0;
    #anchors: readonly Anchor[] = [];
    /** The pinned values that are sums. */
    readonly #sums = new Map<Value, Sum>();

    /** `isConditional`: whether the code that is being written may be skipped within its instruction. */
    constructor(private readonly isConditional: () => boolean) {}

    get state(): CacheState {
        return { valid: this.#valid, anchors: this.#anchors };
    }

    set state({ valid, anchors }: CacheState) {
        this.#lost |= ALL & ~valid;
        [this.#valid, this.#anchors] = [valid, anchors];
        this.#sums.clear();
    }

    sumOf(value: Value): Sum | undefined {
        const [base, addend] = value.operands;
        if (value.opcode === ADD_I64 && addend!.isConstant) {
            const sum = this.sumOf(base!);
            return sum && { register: sum.register, offset: sum.offset + addend!.immediate };
        }
        const register = value.opcode === LOAD_I64 ? registerAt(addressLoaded(value)) : undefined;
        return register === undefined ? this.#sums.get(value) : { register, offset: 0 };
    }

    anchor(anchor: Anchor): void {
        const others = this.#anchors.filter(one => one.register !== anchor.register || one.isWrite !== anchor.isWrite);
        this.#anchors = [anchor, ...others];
    }

    load(value: Value, isProvisional: boolean): Value {
        const [register, narrow] = [registerAt(value.immediate), NARROWED[value.opcode]];
        if (register === undefined || !narrow) return value;
        if (this.#valid & (1 << register)) return narrow(this.#local(register));
        // a wider load would wait for an earlier write of a few bytes to reach memory
        if (value.opcode !== LOAD_I64 || isProvisional) return value;
        this.#valid |= 1 << register;
        return assigning(this.#local(register), untracked(value));
    }

    store({ address, size }: Cell, value: Value, emit: (value: Value) => void): void {
        const register = registerAt(address & -8);
        if (register === undefined) return emit(value);
        const sum = size === 8 && !this.isConditional() ? this.sumOf(value) : undefined;
        emit(size === 8 ? assigning(this.#local(register), value) : value);
        if (size === 8) this.#valid |= 1 << register;
        else {
            this.#valid &= ~(1 << register);
            this.#lost |= 1 << register;
        }
        this.#anchors = this.#anchors.flatMap(anchor => {
            if (anchor.register !== register) return anchor;
            return sum?.register === register ? { ...anchor, offset: anchor.offset - sum.offset } : [];
        });
        for (const [pinned, one] of this.#sums) if (one.register === register) this.#sums.delete(pinned);
    }

    pin(local: Value, value: Value): void {
        // in a loop, a later write would come before the next use
        const sum = this.isConditional() ? undefined : this.sumOf(value);
        if (sum) this.#sums.set(local, sum);
    }

    nest(body: () => void, isDetached: boolean): void {
        const [valid, lost] = [this.#valid, this.#lost];
        [this.#valid, this.#lost] = [isDetached ? 0 : valid, 0];
        body();
        this.#valid = valid & ~this.#lost;
        this.#lost |= lost;
    }

    #local(register: number): Place {
        return (this.#locals[register] ??= declare(I64));
    }
}
