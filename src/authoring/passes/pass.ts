/**
 * A recorded pass: hashes of everything that decides whether a lesson can be solved. As long as they are the same, the
 * lesson need not be solved again.
 */
import { withNeeds } from "../../image-builder/packs/list";
import { packKeys } from "../../image-builder/pipeline";
import { hashOf } from "../../image-builder/workshop/stage";
import type { Lesson } from "../../lesson/lesson";
import { packsOfLesson } from "../lesson-packs";
import { guestSources } from "./guest-sources";
import { followedPart, solvedPart } from "./solved-part";

export interface Pass {
    /** What `solve` types, and what the steps expect. Sentences and hints do not count. */
    lesson: string;
    /** The blocks of its text, and what they are said to print. Absent in a pass that did not follow the text. */
    prose?: string | undefined;
    /** The code that solves and checks any lesson. */
    runner: string;
    /** Agent, Docker engine, kernel, root overlay and runtime. */
    guest: Record<string, string>;
    /** The core and the packs that the lesson needs, by name. */
    packs: Record<string, string>;
    /** The code of the check kinds that it uses, by kind. */
    checks: Record<string, string>;
}

/** Where a lesson's solution ran. */
export type RanIn = "vm" | "native";

/** What the runs showed. */
export interface Proof {
    ranIn: RanIn;
    /** Ids of the steps that clicking and answering did not pass. */
    ownWork?: string[] | undefined;
}

export type RecordedPass = Pass & Proof;

/** Returns a function from a lesson to what its record would hold now. Needs no built image. */
export async function currentPass(): Promise<(lesson: Lesson, variants?: readonly Lesson[]) => Pass> {
    // it loads the TypeScript compiler, which would slow down the start of every `solve`
    const { checkSources, runnerSource } = await import("./check-sources");
    const [guest, keys] = await Promise.all([guestSources(), packKeys()]);
    const check = checkSources();
    const runner = runnerSource();
    const named = (names: Iterable<string>, hash: (name: string) => string): Record<string, string> =>
        Object.fromEntries([...new Set(names)].sort().map(name => [name, short(hash(name))]));
    return (lesson, variants = []) => ({
        lesson: short(hashOf(...[lesson, ...variants].map(solvedPart))),
        prose: short(hashOf(followedPart(lesson))),
        runner,
        guest: named(Object.keys(guest), name => guest[name]!),
        packs: named(withNeeds(packsOfLesson(lesson)), name => keys.get(name) ?? "none"),
        checks: named(
            lesson.steps.flatMap(step => step.expect.map(({ kind }) => kind)),
            check,
        ),
    });
}

/** A mistake needs two texts with the same 64 bits. */
const short = (hash: string): string => hash.slice(0, 16);

/** What has changed since the record, in words: "the pack redis". */
export function changesSince(recorded: Pass, now: Pass): string[] {
    const changed = (what: string, part: "guest" | "packs" | "checks"): string[] => {
        const names = Object.keys(now[part]).filter(name => recorded[part][name] !== now[part][name]);
        return names.length === 0 ? [] : [`${what} ${names.join(", ")}`];
    };
    return [
        ...(recorded.lesson === now.lesson ? [] : ["the lesson"]),
        ...(recorded.prose === now.prose ? [] : ["its text"]),
        ...(recorded.runner === now.runner ? [] : ["the lesson runner"]),
        ...changed("the guest's", "guest"),
        ...changed("the pack", "packs"),
        ...changed("the code of the check", "checks"),
    ];
}
