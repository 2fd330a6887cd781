/**
 * `solve --quick`: natively first, then in the VM if that fails. A native guest runs a lesson's commands as root on the host's
 * kernel, so only an explicit --native does that for a course that somebody else may have written.
 */
import { realpathSync } from "node:fs";
import { join } from "node:path";
import { messageOf } from "../../shared/errors";
import { canRunNatively } from "../../machine/native/native-machine";
import { root } from "../../shared/node/project";
import type { SolvedLesson } from "./solve-lesson";

/**
 * Whether the folder really is the project's lessons/. A course that was copied elsewhere into the working tree is not, nor is the
 * target of a lessons/ that is a symbolic link. Links inside a course are never read.
 */
export const isOwnCourse = (folder: string, project = root): boolean =>
    realpathSync.native(folder) === join(realpathSync.native(project), "lessons");

/** `course`: the folder of the lesson's course. `attempt` solves the lesson natively or in the VM. */
export async function solveQuickly(
    course: string,
    attempt: (native: boolean) => Promise<SolvedLesson>,
    say: (text: string) => void,
    possible = canRunNatively(),
): Promise<SolvedLesson> {
    if (!possible || !isOwnCourse(course)) return attempt(false);
    let failure: string;
    try {
        const solved = await attempt(true);
        if (solved.passed) return solved;
        failure =
            solved.results.message ??
            solved.prose?.find(({ problem }) => problem)?.problem ??
            solved.copied?.problem ??
            "a step is broken";
    } catch (thrown) {
        failure = messageOf(thrown);
    }
    say(`It failed natively: ${failure}\nRetrying in the VM.\n`);
    return { ...(await attempt(false)), nativeFailure: failure };
}
