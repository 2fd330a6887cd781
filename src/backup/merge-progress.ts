/** Merges two progress records of one lesson, without the lesson itself: its course may not be here. */
import { noProgress, readProgress } from "../engine/progress";
import { carriedOver } from "../engine/scoring/help";
import type { StoredProgress, VersionProgress } from "../storage/stores";

/** No lesson has this version, so `readProgress` lists all of a record's versions as earlier ones, with all their steps. */
const NO_VERSION = -1;

export interface ReadVersions {
    /** Those in which the student has done anything. */
    versions: VersionProgress[];
    /** Why some or all of the record is not in `versions`. */
    unreadable?: "damaged" | "newer";
}

/** `stored`: a record as a store or a backup has it; undefined if there is none. */
export function readVersions(lesson: string, stored: unknown): ReadVersions {
    const { progress, unreadable } = readProgress(stored, { id: lesson, version: NO_VERSION, steps: [] });
    return { versions: progress.earlier ?? [], unreadable };
}

const passTimes = (versions: readonly VersionProgress[]): number[] =>
    versions.flatMap(({ passed }) => Object.values(passed).map(({ at }) => at));

export const countPassed = (versions: readonly VersionProgress[]): number => passTimes(versions).length;

/** Milliseconds since 1970; 0 if no step was passed. */
export const lastPassed = (versions: readonly VersionProgress[]): number =>
    passTimes(versions).reduce((last, at) => Math.max(last, at), 0);

/**
 * Every step that passed in either record, and all help of both: restoring neither takes a pass away nor wipes the cost
 * of a hint. A step that passed in both keeps the time in `here`. undefined if both are empty.
 */
export function mergeProgress(
    lesson: string,
    here: readonly VersionProgress[],
    incoming: readonly VersionProgress[],
): StoredProgress | undefined {
    const byVersion = new Map(here.map(one => [one.version, one]));
    for (const one of incoming) {
        const known = byVersion.get(one.version);
        byVersion.set(one.version, mergeVersion(known ?? one, one));
    }
    const [latest, ...earlier] = [...byVersion.values()].sort((one, other) => other.version - one.version);
    if (!latest) return undefined;
    const { format } = noProgress({ id: lesson, version: latest.version, steps: [] });
    return { format, lesson, ...latest, ...(earlier.length > 0 && { earlier }) };
}

function mergeVersion(here: VersionProgress, incoming: VersionProgress): VersionProgress {
    const [older, newer] = lastPassed([incoming]) > lastPassed([here]) ? [here, incoming] : [incoming, here];
    const scenes = { ...incoming.scenes, ...here.scenes };
    return {
        ...incoming,
        ...here,
        passed: { ...incoming.passed, ...here.passed },
        hintsShown: combined(here.hintsShown, incoming.hintsShown, Math.max),
        solutionShown: combined(here.solutionShown, incoming.solutionShown, (one, other) => one || other),
        answers: { ...older.answers, ...newer.answers },
        ...(Object.keys(scenes).length > 0 && { scenes }),
        // both ways, since it looks only at the steps of its first argument
        ...carriedOver(here, { ...incoming, ...carriedOver(incoming, here) }),
    };
}

function combined<T>(one: Record<string, T>, other: Record<string, T>, both: (a: T, b: T) => T): Record<string, T> {
    const all = new Map(Object.entries(one));
    for (const [key, value] of Object.entries(other)) all.set(key, both(all.get(key) ?? value, value));
    return Object.fromEntries(all);
}
