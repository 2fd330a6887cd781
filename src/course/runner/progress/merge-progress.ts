/**
 * The one rule for two records of a student's progress, from a backup, another computer or an LMS: every pass and all
 * help of both. The score therefore does not depend on which record arrives first.
 *
 * Help counts even if the other record has passed the step without it. Help has no time, so it may have come first, and
 * dropping it would make a solution free for whoever reads it in a second browser. What a student opens after a pass
 * that their page knows of is never recorded.
 */
import type { StoredProgress, VersionProgress } from "../../../shared/storage/stores";
import { carriedOver } from "../scoring/help";

type Side = "saved" | "incoming";

/** The progress in each version of the lesson, the current one first. */
export function versionsOf({ format: _, lesson: __, earlier = [], ...current }: StoredProgress): VersionProgress[] {
    return [current, ...earlier];
}

/** The inverse of `versionsOf`. `versions` must include `current`, which is their highest by default. */
export function recordOf(
    lesson: string,
    versions: readonly VersionProgress[],
    current: number = Math.max(...versions.map(({ version }) => version)),
): StoredProgress {
    const earlier = versions.filter(({ version }) => version !== current);
    return {
        format: 1,
        lesson,
        ...versions.find(({ version }) => version === current)!,
        ...(earlier.length > 0 && { earlier }),
    };
}

/** Milliseconds since 1970; 0 if no step was passed. */
export const lastPassed = (versions: readonly VersionProgress[]): number =>
    versions.flatMap(({ passed }) => Object.values(passed)).reduce((last, { at }) => Math.max(last, at), 0);

/**
 * Merges version by version; that of `incoming` becomes the current one. `newer` says whose answers stay where both have
 * one; by default it is the side that passed a step last. Merging the same `incoming` again changes nothing.
 */
export function mergeProgress(saved: StoredProgress, incoming: StoredProgress, newer?: Side): StoredProgress {
    const versions = new Map(versionsOf(saved).map(one => [one.version, one]));
    for (const one of versionsOf(incoming))
        versions.set(one.version, mergeVersion(versions.get(one.version) ?? one, one, newer));
    return recordOf(incoming.lesson, [...versions.values()], incoming.version);
}

function mergeVersion(
    saved: VersionProgress,
    incoming: VersionProgress,
    side: Side = lastPassed([incoming]) > lastPassed([saved]) ? "incoming" : "saved",
): VersionProgress {
    const [older, newer] = side === "incoming" ? [saved, incoming] : [incoming, saved];
    // as a pair: points without `scoring` mean that help was free
    const { points, scoring } = older.points && !newer.points ? older : newer;
    // `carriedOver` looks only at the steps of its first argument, so it runs both ways
    const ofIncoming = carriedOver(incoming, saved);
    const scenes = { ...saved.scenes, ...incoming.scenes };
    return {
        version: saved.version,
        ...(points && { points }),
        ...(scoring && { scoring }),
        // a saved pass keeps its time and origin, so that no later record can backdate it
        passed: combine(saved.passed, incoming.passed, (one, other) => ({
            ...one,
            attempts: Math.max(one.attempts, other.attempts),
        })),
        hintsShown: combine(saved.hintsShown, incoming.hintsShown, Math.max),
        solutionShown: combine(saved.solutionShown, incoming.solutionShown, (one, other) => one || other),
        answers: combine(saved.answers, incoming.answers, (one, other) => (side === "saved" ? one : other)),
        ...ofIncoming,
        ...carriedOver(saved, { ...incoming, ...ofIncoming }),
        ...(Object.keys(scenes).length > 0 && { scenes }),
    };
}

function combine<T>(
    one: Record<string, T>,
    other: Record<string, T>,
    choose: (one: T, other: T) => T,
): Record<string, T> {
    const all = new Map(Object.entries(one));
    for (const [id, value] of Object.entries(other)) all.set(id, all.has(id) ? choose(all.get(id)!, value) : value);
    return Object.fromEntries(all);
}
