/** What Drydock needs of a browser and has no fallback for. Part of the first script, so it is small. */

/** The shortest WebAssembly module. */
const EMPTY_MODULE = [0, 0x61, 0x73, 0x6d, 1, 0, 0, 0];

/** By the name that a search finds. Each returns the feature, or throws. */
const features: Record<string, () => unknown> = {
    // a policy or a security mode can leave the object and forbid compiling
    WebAssembly: () => new WebAssembly.Module(new Uint8Array(EMPTY_MODULE)),
    "Web Workers": () => Worker,
    "AbortSignal.any": () => AbortSignal.any,
    "URL.canParse": () => URL.canParse,
    "Compression Streams": () => DecompressionStream,
    "Array.toSorted": () => [].toSorted,
    structuredClone: () => structuredClone,
};

export const missingFeatures = (): string[] =>
    Object.keys(features).filter(name => {
        try {
            return !features[name]!();
        } catch {
            return true;
        }
    });
