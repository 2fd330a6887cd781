import { createHash } from "node:crypto";
import { expect, test, vi } from "vitest";

test("the page's Buffer is enough for the library that hashes pulled layers", async () => {
    const expected = createHash("sha256").update("layer").digest("hex");
    const bytes = new TextEncoder().encode("layer");
    const inNode = Buffer;
    // the library looks for it when it is loaded
    vi.stubGlobal("Buffer", undefined);
    try {
        await import("../../../../src/web/app/buffer");
        expect(Buffer).not.toBe(inNode);
        const { sha256 } = await import("hash-wasm");
        expect(await sha256(bytes)).toBe(expected);
    } finally {
        vi.unstubAllGlobals();
    }
});
