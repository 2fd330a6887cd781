/** Compiles recorded code into one module, whose regions call each other directly. It needs no guest, so any thread can. */
import { readInstruction, type Decoded } from "../decoder/read-instruction";
import { writeDecoderTables } from "../decoder/tables";
import { DEPTH_LIMIT, REGION } from "../execution/dispatcher";
import { MemoryViews } from "../host";
import { ENCODINGS } from "../instructions/all";
import { PAGE_BYTES, PROFILES, TABLE_AREA } from "../layout";
import { translate } from "../translator/emitter";
import { buildRegion, isInPage, type PageReader } from "../translator/region-graph";
import type { Link, Links, Tier } from "../translator/tier";
import { Linker, type Source } from "../wasm/linker";
import { encodeModule, signatureIndexes } from "../wasm/module";
import { buildFunction, callIndirect, pin, repeatWhile, type Indexes, type Signature } from "../wasm/statements";
import { i32, I32, i64 } from "../wasm/value";
import { Writer } from "../wasm/writer";
import type { Target } from "./counters";
import { COPIED_HELPERS, importsFor } from "./imports";
import { MANIFEST_SECTION, type Manifest } from "./manifest";
import { identityOf, modeOf, type PageName } from "./page-names";
import { planPage, type PlannedPage, type Thresholds } from "./plan";
import type { RecordedPage } from "./recorder";
import { TRIGGER_LIMIT, triggerOf, type ModuleSummary } from "./summary";
import { CPU_VERSION } from "./version";

/** For the build's workloads, of 5 to 15 billion instructions. Lower ones make the download much larger. */
export const AHEAD_OF_TIME: Thresholds = { linked: 300, cold: 6, hot: 5000, resumed: 600 };

/** For recordings of a few seconds. */
export const WHILE_RUNNING: Thresholds = { linked: 300, cold: 3, hot: 3000, resumed: 600 };

/** Of its runs: the lead that an indirect transfer's target needs to be checked for first. */
const USUAL_LEAD = 0.5;

interface Page {
    name: PageName;
    identity: number;
    bytes: Uint8Array;
    wasLinked: boolean;
    runs: Map<number, number>;
    arrivals: Map<number, number>;
    targets: Target[];
}

interface Region extends Link {
    page: Page;
    mean: number;
    isHot: boolean;
}

/** For linking/optimise.ts: calls a region so many times, each of which returns at once. */
const REPEAT: Source = {
    name: "repeat",
    params: [I32, I32],
    body: (region, times) =>
        repeatWhile(times, () => {
            pin(callIndirect(REGION, region, i64(0), i32(DEPTH_LIMIT + 1)));
            times.set(times.sub(1));
        }),
};

function addPairs(sums: Map<number, number>, pairs: readonly number[]): void {
    for (let at = 0; at < pairs.length; at += 2) sums.set(pairs[at]!, (sums.get(pairs[at]!) ?? 0) + pairs[at + 1]!);
}

/** One for each identity. */
function merged(recording: readonly RecordedPage[]): Page[] {
    const pages = new Map<number, Page>();
    for (const { name, bytes, wasLinked, runs, arrivals, targets } of recording) {
        const identity = identityOf(name);
        const page: Page = pages.get(identity) ?? {
            name,
            identity,
            bytes,
            wasLinked,
            runs: new Map(),
            arrivals: new Map(),
            targets: [],
        };
        if (page.name !== name) continue;
        pages.set(identity, page);
        addPairs(page.runs, runs);
        addPairs(page.arrivals, arrivals);
        page.targets.push(...targets);
    }
    return [...pages.values()];
}

/** Returns the decoder of a page, which lasts until the next call. */
function openDecoder(): (page: Page) => PageReader["decode"] {
    const memory = new WebAssembly.Memory({ initial: Math.ceil(TABLE_AREA.end / 65_536) });
    const views = new MemoryViews(memory);
    const linker = new Linker(memory, new WebAssembly.Table({ element: "anyfunc", initial: 0 }), undefined);
    writeDecoderTables(views.words, ENCODINGS);
    return ({ name, bytes }) => {
        const known = new Map<number, Decoded | undefined>();
        views.bytes.set(bytes, PROFILES);
        return offset => {
            if (!known.has(offset)) known.set(offset, readInstruction(linker, views, PROFILES + offset, modeOf(name)));
            return known.get(offset);
        };
    };
}

let decoder: ReturnType<typeof openDecoder> | undefined;

/** By `from`: the target with the most votes. A relative transfer's is only a page. */
function leaders(targets: readonly Target[], isRelative: boolean): Map<number, Target> {
    const sums = new Map<string, Target>();
    for (const target of targets.filter(one => one.isRelative === isRelative)) {
        const to = isRelative ? target.to - (target.to % PAGE_BYTES) : target.to;
        const key = `${target.from} ${to}`;
        sums.set(key, { ...target, to, votes: target.votes + (sums.get(key)?.votes ?? 0) });
    }
    return new Map([...sums.values()].sort((one, other) => one.votes - other.votes).map(one => [one.from, one]));
}

/** `regions`: by their page's identity plus their offset. */
function tierOf(page: Page, regions: ReadonlyMap<number, Region>, { hot }: Thresholds): Tier {
    const [neighbours, usual] = [leaders(page.targets, true), leaders(page.targets, false)];
    const runs = (offset: number): number => page.runs.get(offset) ?? 0;
    const mode = modeOf(page.name);
    const inSameMode = (place: number): Region | undefined =>
        [regions.get(place)].find(region => region && modeOf(region.page.name) === mode);
    const links: Links = {
        regionAt(offset) {
            const identity = isInPage(offset) ? page.identity : neighbours.get(Math.floor(offset / PAGE_BYTES))?.to;
            return identity === undefined ? undefined : inSameMode(identity + (offset & (PAGE_BYTES - 1)));
        },
        usualTarget(offset) {
            const target = usual.get(offset);
            return target && target.votes >= USUAL_LEAD * runs(offset) ? inSameMode(target.to) : undefined;
        },
        isHot: offset => runs(offset) >= hot,
    };
    return {
        mode,
        identity: page.identity,
        runs,
        links,
        accessStyle: offset => (links.isHot(offset) ? "anchored" : "call"),
    };
}

export interface Linked {
    module: Uint8Array<ArrayBuffer>;
    summary: ModuleSummary;
}

/** `regions`: the hottest first. A page that another module knows is hot in programs that do not need this one. */
function triggersOf(regions: readonly Region[]): string[] {
    const own = regions.filter(({ page }) => !page.wasLinked);
    const names = new Set((own.length > 0 ? own : regions).map(({ page }) => triggerOf(page.name)));
    return [...names].slice(0, TRIGGER_LIMIT);
}

/** Undefined if nothing has run often enough. */
export function link(recording: readonly RecordedPage[], thresholds: Thresholds): Linked | undefined {
    const decoderOf = (decoder ??= openDecoder());
    const plans = new Map<Page, Omit<PlannedPage["reader"], "decode">>();
    const [regions, forms] = [[] as Region[], new Set<number>()];
    for (const page of merged(recording)) {
        const counts = { ...page, decode: decoderOf(page) };
        const plan = planPage(counts, thresholds);
        // decoded instructions take too much memory to keep, so each page is decoded again for its code
        counts.decode = plan.reader.decode = () => undefined;
        if (plan.regions.size > 0) plans.set(page, plan.reader);
        for (const form of plan.forms) forms.add(form);
        for (const [offset, { mean, most }] of plan.regions)
            regions.push({
                page,
                offset,
                identity: page.identity,
                region: { ...REGION },
                mean,
                isHot: most >= thresholds.hot,
            });
    }
    if (regions.length === 0) return undefined;
    regions.sort((one, other) => Number(other.isHot) - Number(one.isHot) || other.mean - one.mean);

    const [imports, helpers, signatures] = [importsFor(forms), [...COPIED_HELPERS, REPEAT], signatureIndexes()];
    const callees: Signature[] = [
        ...imports.map(([, callee]) => callee),
        ...regions.map(one => one.region),
        ...helpers,
    ];
    const numbers = new Map(callees.map((callee, index) => [callee, index]));
    const indexes: Indexes = {
        ofCallee(callee) {
            if (!numbers.has(callee))
                throw new RangeError(`a region calls ${(callee as Source).name}, which has no import`);
            return numbers.get(callee)!;
        },
        ofSignature: signatures.indexOf,
    };
    const byPlace = new Map(regions.map(region => [region.identity + region.offset, region]));
    const ofPage = new Map([...plans.keys()].map(page => [page, [] as Region[]]));
    for (const region of regions) ofPage.get(region.page)!.push(region);
    const bodies = new Map<Region, ReturnType<typeof buildFunction>>();
    for (const [page, own] of ofPage) {
        const [reader, tier] = [{ ...plans.get(page)!, decode: decoderOf(page) }, tierOf(page, byPlace, thresholds)];
        for (const region of own) {
            const nodes = buildRegion(reader, region.offset);
            bodies.set(
                region,
                buildFunction(REGION, indexes, (entry, depth) => translate(tier, nodes, entry, depth)),
            );
        }
    }

    const places = new Map([...plans.keys()].map((page, index) => [page, index]));
    const manifest: Manifest = {
        version: CPU_VERSION,
        pages: [...plans.keys()].map(({ name }) => name),
        entries: regions.map(({ page, offset }) => places.get(page)! * PAGE_BYTES + offset),
        hotSizes: regions.flatMap(region => (region.isHot ? bodies.get(region)!.bytes.length : [])),
    };
    const functions = [
        // only an optimiser reads hints, and they compress badly
        ...regions.map(region => ({ ...REGION, ...bodies.get(region)!, ...(!region.isHot && { hints: [] }) })),
        ...helpers.map(helper => ({ ...helper, ...buildFunction(helper, indexes, helper.body) })),
    ];
    const customSections = { [MANIFEST_SECTION]: JSON.stringify(manifest) };
    const parts = { functions, imports, signatures, usesTable: true, exports: [functions.length - 1], customSections };
    const module = encodeModule({ ...parts, tabled: regions.length }, new Writer());
    return { module, summary: { bytes: module.length, triggers: triggersOf(regions) } };
}
