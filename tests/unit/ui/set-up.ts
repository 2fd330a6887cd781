/**
 * Vitest's setup file for unit tests: unmounts Svelte components after each test. Only where there is a DOM, because loading
 * Svelte takes longer than most other test files do.
 */
if ("document" in globalThis) await import("@testing-library/svelte/vitest");

export {};
