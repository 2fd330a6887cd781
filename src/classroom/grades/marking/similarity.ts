/** Finds near-identical submissions: by the share of runs of words that they have in common, estimated from a sample (bottom-k MinHash). */
import { crc32 } from "node:zlib";
import { asText } from "../../../course/format/file-tree";
import type { ProjectFiles } from "../../../course/project/submitted-files";

/** The smallest hashes of a submission's own text, in order. */
export type Fingerprint = number[];

const WORDS_IN_A_RUN = 5;
const SAMPLE = 256;

/** With less text of their own, honest students write the same. */
const FEWEST_RUNS = 40;

const LEAST_SHARE = 0.8;

/** Tools write the same lockfile for everybody. */
const LOCKFILE = /(^|\/)(package-lock\.json|pnpm-lock\.yaml|go\.sum|[^/]*\.lock)$/;

function runsIn(files: ProjectFiles): Set<number> {
    const runs = new Set<number>();
    for (const [path, content] of files) {
        const text = LOCKFILE.test(path) ? "" : typeof content === "string" ? content : (asText(content) ?? "");
        const words =
            text
                .slice(0, 200_000)
                .toLowerCase()
                .match(/[\p{L}\p{N}]+/gu) ?? [];
        for (let end = WORDS_IN_A_RUN; end <= words.length; end++)
            runs.add(crc32(words.slice(end - WORDS_IN_A_RUN, end).join(" ")));
    }
    return runs;
}

export function fingerprintOf(files: ProjectFiles, starter: ProjectFiles): Fingerprint {
    const given = runsIn(starter);
    return [
        ...Uint32Array.from([...runsIn(files)].filter(run => !given.has(run)))
            .sort()
            .subarray(0, SAMPLE),
    ];
}

export function areSimilar(one: Fingerprint, other: Fingerprint): boolean {
    if (Math.min(one.length, other.length) < FEWEST_RUNS) return false;
    let [left, right, both, either] = [0, 0, 0, 0];
    for (; either < SAMPLE && (left < one.length || right < other.length); either++) {
        const [a = Infinity, b = Infinity] = [one[left], other[right]];
        if (a <= b) left++;
        if (b <= a) right++;
        if (a === b) both++;
    }
    return both / either >= LEAST_SHARE;
}
