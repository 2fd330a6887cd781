/** A page that the CPU has fetched from, and its regions of the quick tier. */
import type { MemoryViews } from "../host";
import { CODE_PAGES } from "../layout";
import type { RegionCounters } from "../linking/counters";
import type { LinkedPage } from "../linking/installed";
import type { PageHistory } from "../linking/recorder";
import { PROTECTED } from "../memory/code-pages";
import type { Mode } from "../state";

export interface CodePage {
    /** The number of the page in linear memory. */
    number: number;
    profile: number;
    mode: Mode;
    identity: number;
    regions: Set<Region>;
    /** Set while its content is one that a module knows. Any write ends that. */
    linked?: LinkedPage | undefined;
    history?: PageHistory | undefined;
}

export interface Region {
    page: CodePage;
    entry: number;
    /** In pairs: the start and end of each of its instructions. */
    ranges: Uint16Array;
    /** In the table of functions. */
    index: number;
    batch: Batch;
    counters: RegionCounters | undefined;
}

/** The regions of one module. An engine frees a module only as a whole. */
export interface Batch {
    regions: Set<Region>;
    bytes: number;
}

export const hasCode = ({ regions, linked }: CodePage): boolean => regions.size > 0 || linked !== undefined;

/** Writes the word by which generated code knows the page. */
export function publish({ words }: MemoryViews, page: CodePage): void {
    words[CODE_PAGES / 4 + page.number] = page.profile | page.mode | (hasCode(page) ? PROTECTED : 0);
}

export function overlaps({ ranges }: Region, start: number, end: number): boolean {
    for (let at = 0; at < ranges.length; at += 2) if (ranges[at]! < end && ranges[at + 1]! > start) return true;
    return false;
}
