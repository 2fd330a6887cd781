/** Finds near-identical submissions: by the share of runs of words that they have in common, estimated from a sample (bottom-k MinHash). */
import { crc32 } from "node:zlib";
import { asText, filesOf } from "../../../course/format/file-tree";
import type { Lesson } from "../../../course/format/lesson";
import type { ProjectFiles } from "../../../course/project/submitted-files";
import { OTHERS_LIMIT, type CopyFlag } from "../../hand-in/copy-flags";

/** The smallest hashes of a submission's own text, in order. */
export type Fingerprint = number[];

const WORDS_IN_A_RUN = 5;
const SAMPLE = 256;

/** With less text of their own, honest students write the same. */
const FEWEST_RUNS = 40;

const LEAST_SHARE = 0.8;

/** Tools write the same lockfile for everybody. */
const LOCKFILE = /(^|\/)(package-lock\.json|pnpm-lock\.yaml|go\.sum|[^/]*\.lock)$/;

/** Whoever copies the reference solution still writes their own report. */
const PROSE = /\.md$/i;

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

function areSimilar(one: Fingerprint, other: Fingerprint): boolean {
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

export interface Likeness {
    fingerprint: Fingerprint;
    /** It has nearly all of the reference solution's code, whatever it has added. */
    hasReference?: boolean;
}

export function likenessOf(files: ProjectFiles, { start, solution }: Pick<Lesson, "start" | "solution">): Likeness {
    const given = runsIn(filesOf(start));
    const added = (some: ProjectFiles): number[] => [...runsIn(some)].filter(run => !given.has(run));
    const own = new Set(added(files));
    const reference = added(new Map([...filesOf(solution)].filter(([path]) => !PROSE.test(path))));
    const shared = reference.filter(run => own.has(run));
    return {
        fingerprint: [...Uint32Array.from(own).sort().subarray(0, SAMPLE)],
        hasReference: reference.length >= FEWEST_RUNS && shared.length >= LEAST_SHARE * reference.length,
    };
}

interface Compared {
    fingerprint: Fingerprint;
    /** Identify those who wrote it. Teammates may each hand in the same files. */
    teams: readonly unknown[];
}

export const resembling = <Other extends Compared>(own: Compared, all: readonly Other[]): Other[] =>
    all.filter(
        ({ teams, fingerprint }) =>
            !teams.some(team => own.teams.includes(team)) && areSimilar(own.fingerprint, fingerprint),
    );

/** `others`: the authors of the submissions that resemble this one. */
export function similarityFlags<Who>(
    lesson: { steps: readonly { id: string }[] },
    others: readonly Who[],
    hasReference = false,
): CopyFlag<Who>[] {
    const steps = lesson.steps.map(({ id }) => id);
    return [
        ...(others.length > 0 ? [{ kind: "similar" as const, steps, others: others.slice(0, OTHERS_LIMIT) }] : []),
        ...(hasReference ? [{ kind: "reference" as const, steps, others: [] }] : []),
    ];
}
