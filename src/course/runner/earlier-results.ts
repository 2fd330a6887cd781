/** What a student achieved in other versions of a lesson. It no longer counts, but stays on their record. */
import { DrydockError } from "../../shared/errors";
import type { StoredProgress, VersionProgress } from "../../shared/storage/stores";
import { msg } from "../../shared/i18n/message";
import { hadHelp, type HelpUsed } from "./scoring/help";
import { scoreOf } from "./scoring/score";

export interface EarlierResult {
    version: number;
    /** Steps. */
    passed: number;
    /** When the last of them was passed; milliseconds since 1970. */
    at: number;
    /** Absent if the release that saved the result did not store the lesson's steps with it. */
    totals?: { steps: number; earned: number; possible: number };
    /** Absent if there was none. */
    help?: HelpUsed;
}

/** The versions in which a step was passed, the highest first. */
export function earlierResults({ earlier = [] }: StoredProgress): EarlierResult[] {
    return earlier.flatMap(one => resultOf(one) ?? []).sort((one, other) => other.version - one.version);
}

function resultOf(progress: VersionProgress): EarlierResult | undefined {
    const { version, passed, points, scoring, hintsShown, solutionShown } = progress;
    const ids = Object.keys(passed);
    if (ids.length === 0) return undefined;
    const at = Math.max(...Object.values(passed).map(step => step.at));
    const known = Object.keys(points ?? { ...passed, ...hintsShown, ...solutionShown });
    const steps = known.map(id => ({ id, points: points?.[id] ?? 0 }));
    const { earned, possible, help } = scoreOf({ steps, scoring }, progress);
    return {
        version,
        passed: ids.length,
        at,
        ...(points && { totals: { steps: steps.length, earned, possible } }),
        ...(hadHelp(help) && { help }),
    };
}

/** Tells the student that `progress` has replaced that of the version `before`; undefined if they had passed nothing. */
export function versionNotice(progress: StoredProgress, before: number): DrydockError | undefined {
    const result = earlierResults(progress).find(({ version }) => version === before);
    if (!result) return undefined;
    const resumed = Object.keys(progress.passed).length > 0;
    return new DrydockError(
        "progress.other-version",
        resumed
            ? msg("This lesson has changed, so you continue where you left version {version}.", {
                  version: progress.version,
              })
            : msg("This lesson has changed, so it starts again at its first step."),
        msg(
            "{steps, plural, one {The step that you passed in version {version} stays on your record.} other {The # steps that you passed in version {version} stay on your record.}} Your files are unchanged.",
            { steps: result.passed, version: before },
        ),
    );
}
