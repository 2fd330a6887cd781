import type { PageHasher } from "../checkpoints/page-hasher";

/** Names a page by its content: 64 bits of its hash. */
export function pageKey(hasher: PageHasher, content: Uint8Array): string {
    const hash = hasher.hashBytes(content);
    return hash[0]!.toString(16).padStart(8, "0") + hash[1]!.toString(16).padStart(8, "0");
}
