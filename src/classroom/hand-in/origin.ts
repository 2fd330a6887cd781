/**
 * Where a pass was earned: `passed.<step>.origin` holds the seed of that browser. The engine copies a pass whole, so its
 * origin follows it through checkpoints, backups and a class server. Code that parses progress must keep the field.
 */
import type { ProgressStore, StoredProgress, VersionProgress } from "../../shared/storage/stores";

export const SEED = /^[0-9a-f]{16}$/;

type Pass = VersionProgress["passed"][string];

/** `own`: the seed of the browser that holds the record. Passes from before origins were recorded count as its own. */
export const originOf = ({ origin }: Pass, own: string): string =>
    typeof origin === "string" && SEED.test(origin) ? origin : own;

/** Call it wherever progress leaves the engine, which does not set origins itself. */
export function withOrigins(progress: StoredProgress, seed: string): StoredProgress {
    const passes = Object.entries(progress.passed).map(
        ([step, pass]) => [step, { ...pass, origin: originOf(pass, seed) }] as const,
    );
    return { ...progress, passed: Object.fromEntries(passes) };
}

export const recordingOrigins = (store: ProgressStore, seed: string): ProgressStore => ({
    load: lesson => store.load(lesson),
    save: progress => store.save(withOrigins(progress, seed)),
    clear: lesson => store.clear(lesson),
    setAside: lesson => store.setAside(lesson),
});
