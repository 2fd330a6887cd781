/**
 * What the CPU knows about pages that it has run. Such a page has a profile, with a byte for each of its own: how often
 * the interpreter has run the instruction that starts there, and whether the byte has been translated. Pages are found by
 * their place in linear memory, so all processes that map one share its translations.
 */
import { CODE_PAGES, PAGE_BYTES, PAGE_SHIFT } from "../layout";
import { helper, pureHelper } from "../wasm/linker";
import { cell, leaveIf, pin, repeatWhile, variable, type Cell } from "../wasm/statements";
import { i32, I32, type Value } from "../wasm/value";
import { flushWrites } from "./tlb";

/** Parts of a profile's byte. The highest count marks an instruction that waits for the translator. */
export const [COUNT, TRANSLATED] = [0x7f, 0x80];

/** Parts of a page's word, below the address of its profile. A page with translations is in no TLB for writes. */
export const [MODE, PROTECTED] = [3, 4];

export const codePage = (linear: Value): Cell => cell(4, linear.shr(PAGE_SHIFT).shl(2), CODE_PAGES);

export const isProtected = (linear: Value): Value => codePage(linear).and(PROTECTED);

/** For bytes within a protected page. Compilers in the guest keep data and new code beside code that is running. */
export const isTranslated = pureHelper("isTranslated", [I32, I32], I32, (linear, size) => {
    const at = variable(
        codePage(linear)
            .and(-PAGE_BYTES)
            .or(linear.and(PAGE_BYTES - 1)),
    );
    const end = pin(at.add(size));
    repeatWhile(at.below(end), () => {
        leaveIf(cell(1, at).and(TRANSLATED), i32(1));
        at.set(at.add(1));
    });
    return i32(0);
});

/** Call it after protecting pages. */
export const enforceProtection = helper("enforceProtection", [], undefined, () => flushWrites(isProtected));
