/** Four-level paging, with pages of 4 KB and 2 MB. */
import type { Host } from "../host";
import { DISCARDED, IDENTITIES, OPEN_BUS, PAGE_BYTES, PAGE_SHIFT, PROFILES } from "../layout";
import { cr0, cr3, cr4, mode, ram, type Mode } from "../state";
import { failIf, fault, Vector } from "../system/faults";
import { helper, hostFunction } from "../wasm/linker";
import { block, branchIf, cell, fillBytes, leave, pin, variable, when, type Place } from "../wasm/statements";
import { i32, I32, i64, I64, select, type Value } from "../wasm/value";
import { codePage, isProtected, MODE } from "./code-pages";
import { Access, fetchTlb, fill, guardAt, largePageMark, slotOffset } from "./tlb";

export const PHYSICAL_ADDRESS_BITS = 40;

/** Bits of a page table entry. The first three are also those of a page fault's error code. */
const [PRESENT, WRITABLE, USER, ACCESSED, DIRTY, LARGE, GLOBAL] = [0x1, 0x2, 0x4, 0x20, 0x40, 0x80, 0x100];
const NO_EXECUTE_BIT = 63;
const FRAME = 2 ** PHYSICAL_ADDRESS_BITS - PAGE_BYTES;
const RESERVED = (1n << 52n) - (1n << BigInt(PHYSICAL_ADDRESS_BITS));
const [RESERVED_BIT_SET, INSTRUCTION_FETCH] = [0x8, 0x10];
const [CR0_WRITE_PROTECT_BIT, CR4_GLOBAL_PAGES_BIT] = [16, 7];

export const isNotCanonical = (address: Value): Value => address.shl(16).sar(16).ne(address);

const profileOf = hostFunction([I32, I32], I32, (host: Host, page: number, mode: Mode) => host.profileOf(page, mode));

/**
 * Walks the page tables, and fills the TLBs. Returns the address in linear memory, or zero after raising a fault.
 * `access`: bits of Access.
 */
export const translateAddress = helper("translateAddress", [I64, I32], I32, (address, access) => {
    const [isWrite, isFetch] = [pin(access.and(Access.Write)), pin(access.and(Access.Fetch))];
    const isUser = pin(access.and(Access.User).ne(0));
    const pageFaultIf = (condition: Value, cause: number): void => {
        const kind = access
            .and(Access.Write | Access.User)
            .shl(1)
            .or(select(isFetch, INSTRUCTION_FETCH, 0));
        failIf(condition, Vector.PageFault, kind.or(cause), i32(0));
    };
    failIf(isNotCanonical(address), Vector.GeneralProtection, 0, i32(0));
    fault.address.set(address);

    const { entry, entryAt, allowed, forbidden, offsetMask } = walk(address, pageFaultIf);
    const mayWrite = pin(allowed.bit(1).or(isUser.or(cr0.bit(CR0_WRITE_PROTECT_BIT)).isZero()));
    pageFaultIf(isUser.and(allowed.and(USER).isZero()), PRESENT);
    pageFaultIf(isWrite.and(mayWrite.isZero()), PRESENT);
    pageFaultIf(isFetch.ne(0).and(forbidden.bit(NO_EXECUTE_BIT)), PRESENT);
    when(isWrite, () => {
        entry.set(entry.or(DIRTY));
        cell(1, entryAt).set(entry);
    });

    const physical = pin(entry.and(FRAME).and(offsetMask.not()).or(address.and(offsetMask)));
    const beyondRam = (): void => {
        failIf(isFetch, Vector.GeneralProtection, 0, i32(0));
        when(isWrite, () => fillBytes(DISCARDED, 0xff, PAGE_BYTES));
        leave(select(isWrite, DISCARDED, OPEN_BUS).or(address.to(I32).and(PAGE_BYTES - 1)));
    };
    when(physical.aboveOrEqual(ram.bytes.to(I64)), beyondRam, "unlikely");
    const linear = pin(physical.to(I32).add(ram.start));
    const isGlobal = pin(entry.and(GLOBAL).ne(0).and(cr4.bit(CR4_GLOBAL_PAGES_BIT)));
    when(offsetMask.ne(PAGE_BYTES - 1), () => largePageMark(address).set(1));

    when(isFetch, () => {
        const profile = variable(codePage(linear));
        when(profile.isZero().or(profile.and(MODE).ne(mode)), () =>
            profile.set(profileOf(linear.shr(PAGE_SHIFT), mode)),
        );
        const { tag, toProfile } = fill(fetchTlb(mode), address, linear, isGlobal);
        toProfile.set(profile.and(-PAGE_BYTES).sub(address.to(I32).and(-PAGE_BYTES)));
        const guard = guardAt(pin(slotOffset(address, fetchTlb(mode))));
        guard.tag.set(tag);
        guard.identity.set(cell(8, profile.sub(PROFILES).shr(PAGE_SHIFT).shl(3), IDENTITIES));
        leave(linear);
    });
    const level = pin(access.and(Access.User));
    fill(level, address, linear, isGlobal);
    when(mayWrite.and(entry.and(DIRTY).ne(0)).and(isProtected(linear).isZero()), () => {
        fill(level.or(Access.Write), address, linear, isGlobal);
    });
    return linear;
});

interface Walk {
    /** The last entry, and its address in linear memory. */
    entry: Place;
    entryAt: Value;
    /** The AND and the OR of all entries. */
    allowed: Value;
    forbidden: Value;
    /** The bits of an address that lie within the page. */
    offsetMask: Value;
}

function walk(address: Value, pageFaultIf: (condition: Value, cause: number) => void): Walk {
    const [entry, entryAt, offsetMask] = [variable(cr3), variable(i32(0)), variable(i64(0))];
    const [allowed, forbidden] = [variable(i32(WRITABLE | USER)), variable(i64(0))];
    block(found => {
        for (const shift of [39, 30, 21, PAGE_SHIFT]) {
            const table = entry.and(FRAME);
            pageFaultIf(table.aboveOrEqual(ram.bytes.to(I64)), PRESENT | RESERVED_BIT_SET);
            entryAt.set(table.to(I32).add(ram.start).add(address.shr(shift).to(I32).and(511).shl(3)));
            entry.set(cell(8, entryAt));
            pageFaultIf(entry.and(PRESENT).isZero(), 0);
            pageFaultIf(entry.and(shift > 21 ? RESERVED | BigInt(LARGE) : RESERVED).ne(0), PRESENT | RESERVED_BIT_SET);
            entry.set(entry.or(ACCESSED));
            cell(1, entryAt).set(entry);
            allowed.set(allowed.and(entry.to(I32)));
            forbidden.set(forbidden.or(entry));
            if (shift <= 21) offsetMask.set(2 ** shift - 1);
            if (shift === 21) branchIf(entry.and(LARGE).ne(0), found);
        }
    });
    return { entry, entryAt, allowed, forbidden, offsetMask };
}
