/** Vitest's setup file for unit tests. It runs before each file, also where files share a process. */
import "fake-indexeddb/auto";
import { IDBFactory } from "fake-indexeddb";
import { beforeEach, vi } from "vitest";
import "./equal-bytes";

vi.useRealTimers();
vi.unstubAllGlobals();
vi.unstubAllEnvs();
globalThis.indexedDB = new IDBFactory();

// Only where there is a DOM, because loading Svelte takes longer than most other test files do.
if ("document" in globalThis) {
    document.body.replaceChildren();
    localStorage.clear();
    sessionStorage.clear();
    history.replaceState(null, "", "/");
    // The library's own hook is registered on import, which is once for all files of a process.
    const { act, cleanup, setup } = await import("@testing-library/svelte");
    beforeEach(async () => {
        await setup();
        return () => act().then(cleanup);
    });
}
