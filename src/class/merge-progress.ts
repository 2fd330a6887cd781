/** Combines the progress of one student on two computers, so that no pass and no help used is lost. */
import { carriedOver, helpCounts } from "../engine/scoring/help";
import type { StoredProgress, VersionProgress } from "../storage/stores";

function combine<T>(
    one: Record<string, T>,
    other: Record<string, T>,
    choose: (one: T, other: T) => T,
): Record<string, T> {
    const all = new Map(Object.entries(one));
    for (const [id, value] of Object.entries(other)) all.set(id, all.has(id) ? choose(all.get(id)!, value) : value);
    return Object.fromEntries(all);
}

/** Help counts until a step first passes, so what another computer opens in a step that has passed is free. */
function helpOf(saved: VersionProgress, incoming: VersionProgress): Pick<VersionProgress, "help" | "predictions"> {
    const merged = carriedOver(saved, incoming);
    const settled = Object.entries(carriedOver(saved, saved).help ?? {}).filter(([step]) => !helpCounts(saved, step));
    const { help } = carriedOver({ ...incoming, ...merged }, incoming);
    return { ...merged, ...(help && { help: { ...help, ...Object.fromEntries(settled) } }) };
}

function mergeVersion(saved: VersionProgress, incoming: VersionProgress, answers: Side): VersionProgress {
    const scenes = { ...saved.scenes, ...incoming.scenes };
    return {
        ...incoming,
        passed: combine(saved.passed, incoming.passed, first => first),
        hintsShown: combine(saved.hintsShown, incoming.hintsShown, Math.max),
        solutionShown: combine(saved.solutionShown, incoming.solutionShown, (one, other) => one || other),
        answers: combine(saved.answers, incoming.answers, (one, other) => (answers === "saved" ? one : other)),
        ...helpOf(saved, incoming),
        ...(Object.keys(scenes).length > 0 && { scenes }),
    };
}

type Side = "saved" | "incoming";

/** The progress in each version of the lesson, the current one first. */
export function versionsOf({ format: _, lesson: __, earlier = [], ...current }: StoredProgress): VersionProgress[] {
    return [current, ...earlier];
}

/**
 * Everything that is in either, version by version. A step that passed in both keeps the pass of `saved`. `answers`
 * says whose answer stays where both have one. Merging the same `incoming` again changes nothing.
 */
export function mergeProgress(saved: StoredProgress, incoming: StoredProgress, answers: Side): StoredProgress {
    const versions = new Map(versionsOf(saved).map(one => [one.version, one]));
    for (const one of versionsOf(incoming))
        versions.set(one.version, mergeVersion(versions.get(one.version) ?? { ...one, ...UNTOUCHED }, one, answers));
    const earlier = [...versions.values()].filter(({ version }) => version !== incoming.version);
    return {
        format: 1,
        lesson: incoming.lesson,
        ...versions.get(incoming.version)!,
        ...(earlier.length > 0 && { earlier }),
    };
}

const UNTOUCHED = { passed: {}, hintsShown: {}, solutionShown: {}, answers: {}, help: {} };
