/** Signs that work may not be the student's own, and their wording. The board and `drydock grades` share both. */
import * as v from "valibot";

export const FLAG_KINDS = [
    "copied",
    "same-seed",
    "shared",
    "deleted",
    "variant",
    "source",
    "same-time",
    "similar",
    "reference",
] as const;
export type FlagKind = (typeof FLAG_KINDS)[number];

/** One finding in one student's lesson. `Who` identifies a classmate. */
export interface CopyFlag<Who> {
    kind: FlagKind;
    /** The ids of the passed steps that it concerns. */
    steps: string[];
    others: Who[];
}

export const flagSchema = <Who>(who: v.GenericSchema<Who>): v.GenericSchema<CopyFlag<Who>> =>
    v.object({ kind: v.picklist(FLAG_KINDS), steps: v.array(v.string()), others: v.array(who) });

/** The instructor's, on a flagged step. */
export const decisionSchema = v.picklist(["accepted", "refused"]);
export type Decision = v.InferOutput<typeof decisionSchema>;

/** A sentence names this many classmates. A flag lists one more, which shows that there are others. */
const NAMES_SHOWN = 5;
export const OTHERS_LIMIT = NAMES_SHOWN + 1;

/** Equal times and similar files do not hold a mark: they cannot tell the author from the copier, and would hold the author's too. */
export const holdsMark = (kind: FlagKind): boolean => ["copied", "same-seed", "shared", "deleted"].includes(kind);

/** Being copied from raises no question about a student's own mark. */
export const isDoubt = ({ kind }: { kind: FlagKind }): boolean => kind !== "source";

/**
 * The steps that a decision covers. Those that were only copied by others are left out, unless there is no other flag in
 * `all`: then the instructor has found that the apparent author is the copier.
 */
export function stepsToDecide(flags: readonly CopyFlag<unknown>[], all = flags): string[] {
    const relevant = all.some(isDoubt) ? flags.filter(isDoubt) : flags;
    return [...new Set(relevant.flatMap(({ steps }) => steps))];
}

const SENTENCES: Record<FlagKind, (work: string, names: string) => string> = {
    copied: (work, names) => `${work} comes from the browser of ${names}.`,
    "same-seed": (work, names) => `Same seed as ${names}: a shared browser profile, or a copy. ${work} is affected.`,
    shared: (work, names) => `${work} comes from the same browser as work of ${names}.`,
    deleted: work => `${work} comes from a browser that a deleted student used.`,
    variant: work => `${work} was done in another variant of the exam, and earns no points.`,
    source: (work, names) => `${work} was also handed in by ${names}.`,
    "same-time": (work, names) => `${work} passed in the same millisecond as that of ${names}, more than once.`,
    similar: (work, names) => `${work} has nearly the same files as that of ${names}, apart from the starter files.`,
    reference: work => `${work} contains nearly all of the project's reference solution.`,
};

/** `place`: the lessons or steps, as the reader knows them. */
export function flagSentence(kind: FlagKind, names: readonly string[], place: string): string {
    const shown = names.slice(0, NAMES_SHOWN).join(", ") + (names.length > NAMES_SHOWN ? " and others" : "");
    return SENTENCES[kind](`Work in ${place}`, shown);
}

/** One sentence for each finding, with all the lessons in which it occurs. */
export function flagSentences(lessons: readonly { name: string; flags: readonly CopyFlag<string>[] }[]): string[] {
    const findings = new Map<string, { flag: CopyFlag<string>; places: Set<string> }>();
    for (const { name, flags } of lessons)
        for (const flag of flags) {
            const key = JSON.stringify([flag.kind, flag.others]);
            findings.set(key, { flag, places: new Set(findings.get(key)?.places).add(name) });
        }
    return [...findings.values()].map(({ flag, places }) =>
        flagSentence(flag.kind, flag.others, [...places].join(", ")),
    );
}
