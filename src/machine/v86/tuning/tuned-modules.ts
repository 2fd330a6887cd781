import type { Bytes } from "../../../shared/bytes/bytes";
import { mergeModules } from "../image/compiled-code";
import { withBranchHints } from "./branch-hints";
import { withSharedLookups } from "./shared-lookups";

/** As `mergeModules`, for code that is shipped: much of it runs seldom. */
export const shippedModules = (pages: ReadonlyMap<number, Uint8Array>): Bytes[] =>
    mergeModules(pages).map(module => withBranchHints(withSharedLookups(module)));

/** For a page that has become hot in this VM. Its lookups stay in place: not every engine inlines calls. */
export const hotModule = (index: number, page: Uint8Array): Bytes =>
    withBranchHints(mergeModules(new Map([[index, page]]))[0]!);
