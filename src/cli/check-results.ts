/** What `check` and a grader's folder do with a run. */
import { mkdir, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { PLATFORM_RESULTS } from "../classroom/platforms/results";
import { scoreRun, scoreText } from "../classroom/platforms/scored-run";
import type { Lesson, Step } from "../course/format/lesson";
import type { RubricRun } from "../course/project/results";
import { asDrydockError } from "../shared/errors";
import { callerPath } from "../shared/node/caller-path";

export const resultFlags = {
    "time-limit": { type: "string" },
    json: { type: "boolean" },
    gradescope: { type: "string" },
    prairielearn: { type: "string" },
} as const;

export const resultHelp = `  --time-limit MINUTES  for all tests together (default 30)
  --json                print {points, held, possible, items, untested, notes}. Each item has its title, points (null if it needs
                        review), maximum, visibility and status. With --internet there is also internet: {hosts}
  --gradescope FILE     also write the results.json of a Gradescope autograder
  --prairielearn FILE   also write the results.json of a PrairieLearn external grader`;

export const onItem = (item: Step): void => console.error(`Testing: ${(item.revealed ?? item).title}`);

/** Resolves to the exit status. */
export async function reportRun(
    lesson: Lesson,
    run: RubricRun,
    values: { json?: boolean | undefined; gradescope?: string | undefined; prairielearn?: string | undefined },
): Promise<number> {
    const scored = scoreRun(lesson, run);
    console.log(values.json ? JSON.stringify(scored) : scoreText(scored));
    for (const platform of ["gradescope", "prairielearn"] as const) {
        const named = values[platform];
        if (named === undefined) continue;
        try {
            await mkdir(dirname(callerPath(named)), { recursive: true });
            await writeFile(callerPath(named), `${JSON.stringify(PLATFORM_RESULTS[platform](scored), null, 2)}\n`);
        } catch (thrown) {
            throw asDrydockError(
                thrown,
                "check.cannot-write",
                `${named} could not be written.`,
                "Name a file that you may write.",
            );
        }
    }
    return Object.values(run.items).every(({ status }) => status === "passed") ? 0 : 1;
}
