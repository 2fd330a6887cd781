/** How a linked module names the helpers that it imports. */
import { anyRegion, runCall } from "../execution/dispatcher";
import { calleesOf } from "../execution/interpreter";
import { productHigh, signedProductHigh, statusFlags } from "../flags";
import { locate, locateInPage, refill } from "../translator/accesses";
import type { Source } from "../wasm/linker";
import type { Signature } from "../wasm/statements";

/** A call to another module is slower, so each module has a copy of these. */
export const COPIED_HELPERS = [anyRegion, locate, locateInPage, statusFlags].map(({ source }) => source as Source);

/** Those that the emitter and the copies call, whatever the instruction. */
const GENERAL_HELPERS = [runCall, refill, productHigh, signedProductHigh].map(({ source }) => source as Source);

/**
 * The imports for code with these forms. Many helpers have no name, and are made only when they are first needed. So an
 * import names a form, and a place among the helpers that it calls.
 */
export function importsFor(forms: Iterable<number>): [name: string, Signature][] {
    const names = new Map<Signature, string>(GENERAL_HELPERS.map(helper => [helper, helper.name!]));
    for (const form of forms)
        calleesOf(form).forEach((callee, index) => {
            if (!names.has(callee) && !COPIED_HELPERS.includes(callee as Source)) names.set(callee, `${form}/${index}`);
        });
    return [...names].map(([callee, name]) => [name, callee]);
}

export function importedAs(name: string): Signature | undefined {
    const [, form, index] = /^(\d+)\/(\d+)$/.exec(name) ?? [];
    return form ? calleesOf(Number(form))[Number(index)] : GENERAL_HELPERS.find(helper => helper.name === name);
}
