/** What a linked module says about itself, in a custom section. */
import type { PageName } from "./page-names";
import { CPU_VERSION } from "./version";

export const MANIFEST_SECTION = "linked-regions";

export interface Manifest {
    version: string;
    pages: PageName[];
    /** For each region, the hottest first: its page's place in `pages` times the page size, plus its offset. */
    entries: number[];
    /** The bytes of each of the first regions: those that are worth optimising. */
    hotSizes: number[];
}

/** Throws unless this version of the CPU has linked it. */
export function manifestOf(module: WebAssembly.Module): Manifest {
    const [section] = WebAssembly.Module.customSections(module, MANIFEST_SECTION);
    const manifest = section && (JSON.parse(new TextDecoder().decode(section)) as Manifest);
    if (manifest?.version !== CPU_VERSION)
        throw new RangeError("the module was not linked for this version of the CPU");
    return manifest;
}

/** The names of the functions that it imports. */
export const importedFunctions = (module: WebAssembly.Module): string[] =>
    WebAssembly.Module.imports(module).flatMap(({ kind, name }) => (kind === "function" ? name : []));
