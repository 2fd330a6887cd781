/** The slow paths of an access to data. Sizes are at most a page. */
import type { Host } from "../host";
import { PAGE_BYTES, READ_BOUNCE, WRITE_BOUNCE } from "../layout";
import { hasBreakpoints, matchBreakpoints, Watch } from "../system/debug";
import { statePart } from "../state-area";
import { helper, hostFunction } from "../wasm/linker";
import { copyBytes, leave, leaveIf, pin, variable, when } from "../wasm/statements";
import { i32, I32, I64, minimum, select, type Value } from "../wasm/value";
import { isProtected, isTranslated } from "./code-pages";
import { translateAddress } from "./paging";
import { Access, misses, slotAt, slotOffset } from "./tlb";

const { scratch } = statePart("access");

const invalidate = hostFunction([I32, I32], undefined, (host: Host, linear: number, size: number) =>
    host.invalidate(linear >>> 0, size),
);

export const bytesLeftInPage = (address: Value): Value => i32(PAGE_BYTES).sub(address.to(I32).and(PAGE_BYTES - 1));

/** Emits `action` for a write to bytes that have been translated. */
export const whenOverwritingCode = (linear: Value, size: Value, access: Value, action: () => void): void =>
    when(
        access.and(Access.Write).and(isProtected(linear).ne(0)),
        () => when(isTranslated(linear, size), action),
        "unlikely",
    );

/** A write across two pages, which waits in WRITE_BOUNCE. */
export const bouncedWrite = { size: scratch(4), firstSize: scratch(4), first: scratch(4), second: scratch(4) };

/** Returns zero from the function after a fault. */
function withinPage(address: Value, size: Value, access: Value): Value {
    const slot = slotAt(pin(slotOffset(address, access)));
    const linear = variable(address.to(I32).add(slot.toLinear));
    when(misses(slot, address, 1), () => {
        linear.set(translateAddress(address, access));
        leaveIf(linear.isZero(), i32(0));
        whenOverwritingCode(linear, size, access, () => void invalidate(linear, size));
    });
    return linear;
}

/**
 * Returns where the bytes are in linear memory, or zero after raising a fault. Bytes that cross pages are in a buffer,
 * which lasts until the next such access of its kind; after writing to it, call `commitWrite`.
 */
export const accessMemory = helper("accessMemory", [I64, I32, I32], I32, (address, size, access) => {
    const isWrite = access.and(Access.Write);
    const watch = select(isWrite, Watch.Write, Watch.ReadOrWrite);
    when(hasBreakpoints(), () => void matchBreakpoints(address, size, watch), "unlikely");
    const firstSize = pin(minimum(bytesLeftInPage(address), size));
    const first = withinPage(address, firstSize, access);
    when(firstSize.eq(size), () => leave(first), "likely");

    const secondSize = pin(size.sub(firstSize));
    const second = withinPage(pin(address.add(firstSize.to(I64))), secondSize, access);
    const buffer = pin(select(isWrite, WRITE_BOUNCE, READ_BOUNCE));
    copyBytes(buffer, first, firstSize);
    copyBytes(buffer.add(firstSize), second, secondSize);
    when(isWrite, () => {
        bouncedWrite.size.set(size);
        bouncedWrite.firstSize.set(firstSize);
        bouncedWrite.first.set(first);
        bouncedWrite.second.set(second);
    });
    return buffer;
});

export function commitWrite(): void {
    const { size, firstSize, first, second } = bouncedWrite;
    const commit = (): void => {
        copyBytes(first, WRITE_BOUNCE, firstSize);
        copyBytes(second, firstSize.add(WRITE_BOUNCE), size.sub(firstSize));
        size.set(0);
    };
    when(size, commit, "unlikely");
}
