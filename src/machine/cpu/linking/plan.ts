/** Chooses a page's regions for a linked module. With the counts of a whole run, they are functions instead of fragments. */
import { Flow } from "../instruction";
import { buildRegion, isInPage, successors, type Node, type PageReader } from "../translator/region-graph";

export interface Thresholds {
    /** A region is linked if its instructions have run this often on average. */
    linked: number;
    /** An instruction that has run less often is left out of its region. */
    cold: number;
    /** From so many runs on, an instruction gets the fastest code, and its region is optimised ahead of its use. */
    hot: number;
    /** A place that control came back to this often, after it had left the region, gets a region that repeats the rest. */
    resumed: number;
}

/** A place that this share of its runs arrives at from elsewhere is a function or a case of its own. */
const ENTRY_SHARE = 0.2;

export interface PageCounts {
    decode: PageReader["decode"];
    /** By offset. */
    runs: ReadonlyMap<number, number>;
    arrivals: ReadonlyMap<number, number>;
}

export interface PlannedPage {
    reader: PageReader;
    /** By entry: the mean runs of its instructions, and the most. */
    regions: Map<number, { mean: number; most: number }>;
    forms: Set<number>;
}

/** How the instructions that have run lead to each other. */
function landmarksOf({ decode, runs }: PageCounts): { returns: Set<number>; followers: Set<number> } {
    const [returns, followers, targets] = [new Set<number>(), new Set<number>(), new Set<number>()];
    for (const offset of runs.keys()) {
        const instruction = decode(offset);
        const flow = instruction?.definition.flow;
        for (const next of instruction ? successors(instruction, offset) : [])
            (flow === Flow.Call ? returns : flow === Flow.Next ? followers : targets).add(next);
    }
    for (const target of targets) followers.delete(target);
    return { returns, followers };
}

export function planPage(counts: PageCounts, thresholds: Thresholds): PlannedPage {
    const runs = (offset: number): number => counts.runs.get(offset) ?? 0;
    const { returns, followers } = landmarksOf(counts);
    const arrivals = [...counts.arrivals].sort(([one], [other]) => one - other);
    /** Other regions end at these. */
    const entries = new Set(
        arrivals.flatMap(([offset, count]) =>
            count >= Math.max(1, ENTRY_SHARE * runs(offset)) && !returns.has(offset) ? offset : [],
        ),
    );
    const reader: PageReader = {
        decode: counts.decode,
        runs,
        isCold: offset => runs(offset) < thresholds.cold,
        isEntry: offset => entries.has(offset),
    };
    const plan: PlannedPage = { reader, regions: new Map(), forms: new Set() };
    const covered = new Set<number>();

    function add(entry: number): Node[] {
        const nodes = buildRegion(reader, entry);
        const each = nodes.map(({ offset }) => runs(offset));
        const mean = each.reduce((sum, count) => sum + count, 0) / nodes.length;
        if (!(mean >= thresholds.linked)) return [];
        plan.regions.set(entry, { mean, most: Math.max(...each) });
        for (const { offset, form } of nodes) {
            covered.add(offset);
            plan.forms.add(form);
        }
        return nodes;
    }

    /** With the regions that its size or a loop with two entries has cut off. */
    function addWhole(entry: number): void {
        for (const { offset, node } of add(entry).flatMap(({ edges }) => edges))
            if (!node && isInPage(offset) && runs(offset) >= thresholds.linked && !entries.has(offset)) {
                entries.add(offset);
                addWhole(offset);
            }
    }

    // a new entry changes the regions that were built before it
    for (let known = -1; known < entries.size;) {
        known = entries.size;
        plan.regions.clear();
        covered.clear();
        for (const entry of [...entries]) addWhole(entry);
        // such as a loop in a function that runs once
        for (const [offset] of arrivals)
            if (runs(offset) >= thresholds.linked && !covered.has(offset) && !entries.has(offset)) {
                entries.add(offset);
                addWhole(offset);
            }
    }
    // In the quick tier, a miss in the TLB also leaves a region. It does not here.
    for (const [offset, count] of arrivals)
        if (count >= thresholds.resumed && !entries.has(offset) && !followers.has(offset)) add(offset);
    return plan;
}
