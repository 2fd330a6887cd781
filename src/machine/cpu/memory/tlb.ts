/**
 * The TLBs map virtual pages to linear memory. Each is direct-mapped, and holds only pages that allow its kind of access,
 * so a hit needs no further check.
 */
import {
    GUARDS,
    LARGE_PAGE_CLASSES,
    LARGE_PAGES,
    LOCAL_SLOT_LIMIT,
    LOCAL_SLOTS,
    PAGE_BYTES,
    PAGE_SHIFT,
    TLB_COUNT,
    TLB_SLOT_BYTES,
    TLB_SLOTS,
    TLBS,
} from "../layout";
import { statePart } from "../state-area";
import { helper } from "../wasm/linker";
import { cell, fillBytes, leaveIf, pin, repeatWhile, variable, when, type Cell } from "../wasm/statements";
import { i32, I32, I64, type Operand, type Value } from "../wasm/value";

const { scratch } = statePart("tlb");

/** Bits. Without `Fetch`, their value is the number of the TLB. */
export const enum Access {
    Read = 0,
    Write = 1,
    User = 2,
    Fetch = 4,
}

const TLB_BYTES = TLB_SLOTS * TLB_SLOT_BYTES;
const LARGE_PAGE_SHIFT = 21;

/** The number of the TLB for fetches in a mode. */
export const fetchTlb = (mode: Value): Value => mode.add(Access.Fetch);

export interface Slot {
    /**
     * The virtual page, negated: V8 loads it twice for a subtraction. In an empty slot, it is a page that belongs in
     * another slot.
     */
    tag: Cell;
    /** Added to the low half of a virtual address, it gives the address in linear memory. */
    toLinear: Cell;
    /** For fetches, the same for the address in the page's profile. */
    toProfile: Cell;
}

/** The offset of an address's slot from the first TLB. */
export const slotOffset = (address: Value, tlb: Value = i32(0)): Value =>
    address
        .to(I32)
        .shr(PAGE_SHIFT - Math.log2(TLB_SLOT_BYTES))
        .and(TLB_BYTES - TLB_SLOT_BYTES)
        .add(tlb.shl(Math.log2(TLB_BYTES)));

/** `tlb`: if its number is not part of `offset`. */
export function slotAt(offset: Value, tlb = 0): Slot {
    const start = TLBS + tlb * TLB_BYTES;
    return {
        tag: cell(8, offset, start),
        toLinear: cell(4, offset, start + 8),
        toProfile: cell(4, offset, start + 12),
    };
}

/**
 * What code checks before it goes straight to another page's. An identity is a multiple of the page size. It is derived
 * from the content of a page that a linked module knows, and is a serial number for any other.
 */
export interface Guard {
    tag: Cell;
    identity: Cell;
}

/** Of the slot for fetches at this offset. `tlb`: as for `slotAt`. */
export function guardAt(offset: Value, tlb = 0): Guard {
    const start = GUARDS + (tlb - Access.Fetch) * TLB_BYTES;
    return { tag: cell(8, offset, start), identity: cell(8, offset, start + 8) };
}

/** Changes whenever a slot is emptied. While it stays the same, code is still where it was entered. */
export const flushes = scratch(4);
const countFlush = (): void => flushes.set(flushes.add(1));

/** Also true if the access would run into the next page. */
export const misses = ({ tag }: Slot, address: Value, size: Operand): Value =>
    tag.add(address).above(typeof size === "number" ? PAGE_BYTES - size : i32(PAGE_BYTES).sub(size).to(I64));

function empty(offset: Value): void {
    const otherSlot = offset.and(TLB_BYTES - TLB_SLOT_BYTES).xor(TLB_SLOT_BYTES);
    const tag = pin(
        otherSlot
            .shl(PAGE_SHIFT - Math.log2(TLB_SLOT_BYTES))
            .to(I64)
            .neg(),
    );
    slotAt(offset).tag.set(tag);
    when(offset.aboveOrEqual(Access.Fetch * TLB_BYTES), () => guardAt(offset).tag.set(tag));
}

function forEachSlot(start: Value, count: number, action: (offset: Value) => void): void {
    const offset = variable(start);
    repeatWhile(offset.below(start.add(count * TLB_SLOT_BYTES)), () => {
        action(offset);
        offset.set(offset.add(TLB_SLOT_BYTES));
    });
}

/** In bytes of LOCAL_SLOTS. */
const localSlots = scratch(4);

/** Empties the slots of pages that are not global. */
export const flushLocal = helper("flushLocal", [], undefined, () => {
    countFlush();
    const left = variable(localSlots);
    repeatWhile(left, () => {
        left.set(left.sub(4));
        empty(pin(cell(4, left, LOCAL_SLOTS)));
    });
    localSlots.set(0);
});

export const flushAll = helper("flushAll", [], undefined, () => {
    countFlush();
    forEachSlot(i32(0), TLB_COUNT * TLB_SLOTS, empty);
    fillBytes(LARGE_PAGES, 0, LARGE_PAGE_CLASSES);
    localSlots.set(0);
});

export const flushFetches = helper("flushFetches", [], undefined, () => {
    countFlush();
    forEachSlot(i32(Access.Fetch * TLB_BYTES), (TLB_COUNT - Access.Fetch) * TLB_SLOTS, empty);
});

/** Empties the slots for writes to pages for which `isProtected` holds. It gets an address in linear memory. */
export function flushWrites(isProtected: (page: Value) => Value): void {
    for (const tlb of [Access.Write, Access.Write | Access.User])
        forEachSlot(i32(tlb * TLB_BYTES), TLB_SLOTS, offset => {
            const { tag, toLinear } = slotAt(offset);
            when(isProtected(toLinear.sub(tag.to(I32))), () => empty(offset));
        });
}

/** The kernel's large pages get classes apart from user pages, which are flushed far more often. */
export const largePageMark = (address: Value): Cell =>
    cell(
        1,
        address
            .shr(LARGE_PAGE_SHIFT)
            .to(I32)
            .shl(1)
            .or(address.bit(63))
            .and(LARGE_PAGE_CLASSES - 1),
        LARGE_PAGES,
    );

export const flushPage = helper("flushPage", [I64], undefined, address => {
    countFlush();
    const offset = pin(slotOffset(address));
    for (let tlb = 0; tlb < TLB_COUNT; tlb++) empty(offset.add(tlb * TLB_BYTES));
    leaveIf(largePageMark(address).isZero());
    // a large page has a slot for each of its parts
    const first = pin(slotOffset(address.and(-(1 << LARGE_PAGE_SHIFT))));
    for (let tlb = 0; tlb < TLB_COUNT; tlb++)
        forEachSlot(first.add(tlb * TLB_BYTES), 1 << (LARGE_PAGE_SHIFT - PAGE_SHIFT), empty);
});

/** `linear`: where `address` is in linear memory. */
export function fill(tlb: Value, address: Value, linear: Value, isGlobal: Value): Slot {
    const offset = pin(slotOffset(address, tlb));
    when(isGlobal.isZero(), () => {
        when(localSlots.eq(4 * LOCAL_SLOT_LIMIT), () => void flushLocal(), "unlikely");
        cell(4, localSlots, LOCAL_SLOTS).set(offset);
        localSlots.set(localSlots.add(4));
    });
    const slot = slotAt(offset);
    slot.tag.set(address.and(-PAGE_BYTES).neg());
    slot.toLinear.set(linear.sub(address.to(I32)));
    return slot;
}
