/** How a region finds the bytes of a guest's access. Whatever it cannot do at once, it leaves to the interpreter. */
import { PAGE_BYTES } from "../layout";
import { bytesLeftInPage, whenOverwritingCode } from "../memory/access";
import { translateAddress } from "../memory/paging";
import { Access, misses, slotAt, slotOffset } from "../memory/tlb";
import { fault } from "../system/faults";
import { helper } from "../wasm/linker";
import { declare, leave, pin, variable, when, type Place } from "../wasm/statements";
import { i32, I32, I64, type Operand, type Value } from "../wasm/value";
import type { Anchor, RegisterCache } from "./register-cache";

/**
 * From the least code to the fastest: "call" calls a helper; "exit" looks into the TLB, and leaves a miss to the
 * interpreter; "refill" handles a miss too; "anchored" also starts from a nearby access where it can.
 */
export type AccessStyle = "call" | "exit" | "refill" | "anchored";

/** Bytes. Further apart, two accesses are too often on different pages. */
const NEAR = 256;

const sizeAndAccess = (size: Operand, access: Access): Value => i32(0).add(size).shl(2).or(access);

/** After a miss in the TLB. Returns the address in linear memory, or zero if the access needs the interpreter. */
export const refill = helper("refill", [I64, I32], I32, (address, packed) => {
    const [size, access] = [pin(packed.shr(2)), pin(packed.and(3))];
    when(size.above(bytesLeftInPage(address)), () => leave(i32(0)));
    const linear = translateAddress(address, access);
    fault.raised.set(0);
    whenOverwritingCode(linear, size, access, () => leave(i32(0)));
    return linear;
});

function lookUp(address: Value, packed: Value, onMiss: () => void): Value {
    const slot = slotAt(pin(slotOffset(address, packed.and(3))));
    when(misses(slot, address, packed.shr(2)), onMiss, "unlikely");
    return address.to(I32).add(slot.toLinear);
}

/** As `refill`, from the start. */
export const locate = helper("locate", [I64, I32], I32, (address, packed) =>
    lookUp(address, packed, () => leave(refill(address, packed))),
);

/** As `locate`, but only in a page that the TLB can hold, so that the access is allowed in all of it. */
export const locateInPage = helper("locateInPage", [I64, I32], I32, (address, packed) =>
    lookUp(address, packed, () => {
        refill(address, packed);
        leave(lookUp(address, packed, () => leave(i32(0))));
    }),
);

export class Accesses {
    /** Where each anchor is in linear memory. */
    readonly #anchored: Place[] = [];

    /** Baseline compilers move every local at every exit, so `virtual` and `offset` are borrowed from the exits. */
    constructor(
        private readonly virtual: Place,
        private readonly offset: Place,
        private readonly interpretIf: (condition: Value) => void,
    ) {}

    /** Returns where the bytes are in linear memory. */
    emit(style: Exclude<AccessStyle, "anchored">, address: Value, size: Operand, access: Access): Value {
        if (style !== "call") return this.#fromTlb(address, size, access, style === "refill" ? refill : undefined);
        const linear = locate(address, sizeAndAccess(size, access));
        this.interpretIf(linear.isZero());
        return linear;
    }

    /** An access near an earlier one from the same register only checks that it is on the same page. */
    emitAnchored(cache: RegisterCache, address: Value, size: number, access: Access): Value {
        const sum = cache.sumOf(address);
        if (!sum) return this.emit("refill", address, size, access);
        const own: Anchor = { ...sum, size, isWrite: (access & Access.Write) !== 0 };
        const near = cache.state.anchors.find(
            one =>
                one.register === own.register &&
                (one.isWrite || !own.isWrite) &&
                Math.abs(own.offset - one.offset) <= NEAR,
        );
        const linear = near
            ? this.#fromAnchor(near, own, address, access)
            : this.#fromTlb(address, size, access, locateInPage);
        this.#localOf(own).set(linear);
        cache.anchor(own);
        return linear;
    }

    #localOf({ register, isWrite }: Anchor): Place {
        return (this.#anchored[2 * register + Number(isWrite)] ??= declare(I32));
    }

    #fromAnchor(near: Anchor, { offset, size }: Anchor, address: Value, access: Access): Value {
        const [earlier, distance] = [this.#localOf(near), offset - near.offset];
        const linear = variable(earlier.add(distance));
        const ends = [
            ...(distance < 0 ? [linear] : []),
            ...(distance + size > near.size ? [linear.add(size - 1)] : []),
        ];
        const elsewhere = (): void => {
            linear.set(locateInPage(address, sizeAndAccess(size, access)));
            this.interpretIf(linear.isZero());
        };
        const differing = ends.reduce((bits, end) => bits.or(end.xor(earlier)), i32(0));
        when(differing.aboveOrEqual(PAGE_BYTES), elsewhere, "unlikely");
        return linear;
    }

    #fromTlb(address: Value, size: Operand, access: Access, onMiss: typeof refill | undefined): Value {
        const { virtual, offset } = this;
        virtual.set(address);
        offset.set(slotOffset(virtual));
        const slot = slotAt(offset, access);
        if (!onMiss) {
            this.interpretIf(misses(slot, virtual, size));
            return pin(virtual.to(I32).add(slot.toLinear));
        }
        const linear = variable(virtual.to(I32).add(slot.toLinear));
        const retry = (): void => {
            linear.set(onMiss(virtual, sizeAndAccess(size, access)));
            this.interpretIf(linear.isZero());
        };
        when(misses(slot, virtual, size), retry, "unlikely");
        return linear;
    }
}
