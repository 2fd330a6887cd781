/** The results.json of Gradescope's autograders, and that of PrairieLearn's external graders. */
import { isHeld, type ScoredItem, type ScoredRun } from "./scored-run";

const joined = (...lines: (string | false | undefined)[]): string => lines.filter(Boolean).join("\n");

/** Notes can name a hidden item's images and hosts, so only staff get them. */
function gradescope(run: ScoredRun): object {
    const tests = Object.values(run.items).map(({ title, points, maximum, visibility, why, log }) => ({
        // a test without a score is shown without one
        ...(points === null
            ? { name: `${title} (needs review, up to ${maximum} points)` }
            : { name: title, score: points, max_score: maximum }),
        output: joined(why, log),
        visibility: visibility === "hidden" ? "after_published" : "visible",
    }));
    return {
        score: run.points,
        ...(isHeld(run) && {
            output: "This score is not final: staff have to review some tests, which do not count yet.",
        }),
        stdout_visibility: "hidden",
        extra_data: { needs_review: isHeld(run), held: run.held, notes: run.notes },
        tests,
    };
}

/** It shows students everything at once, and has no state for a result that waits for staff. */
function prairielearn(run: ScoredRun): object {
    const items = Object.values(run.items);
    const hidden = items.filter(({ visibility }) => visibility === "hidden");
    const shown = (item: ScoredItem): Pick<ScoredItem, "title" | "why" | "log"> =>
        hidden.includes(item) ? { title: `Hidden test ${hidden.indexOf(item) + 1}` } : item;
    if (isHeld(run)) {
        const reasons = items.filter(({ points }) => points === null).map(shown);
        return {
            gradable: false,
            message: "Some tests proved nothing, so this attempt has no score. Submit again, or ask your instructor.",
            output: joined(...reasons.map(({ title, why = "" }) => `${title}: needs review. ${why}`.trim())),
        };
    }
    const tests = items.map(item => {
        const { title, why = "", log = "" } = shown(item);
        return { name: title, points: item.points, max_points: item.maximum, message: why, output: log };
    });
    return { gradable: true, score: run.possible > 0 ? run.points / run.possible : 1, tests };
}

/** By the flag that names its file. */
export const PLATFORM_RESULTS = { gradescope, prairielearn };
