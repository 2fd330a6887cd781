import { DrydockError } from "../../../shared/errors";
import { isExamLesson } from "../../../course/format/lesson-address";
import { addressOf, START_ADDRESS } from "../../ui/routes/address";
import type { Lessons, LoadedLesson } from "../courses/lessons";
import type { Opening } from "./opening";

const NOT_IN_EXAM = ["class.exam-closed", "class.signed-out", "lesson.missing"];

/** The lesson that the address names. If it does not exist, the first one opens instead, with a notice. */
export async function firstLesson(
    lessons: Lessons,
    { lesson, content }: Pick<Opening, "lesson" | "content">,
    first: string | undefined,
    tell: (error: DrydockError) => void,
): Promise<LoadedLesson> {
    try {
        return await lessons.load(lesson!, content);
    } catch (thrown) {
        if (isExamLesson(lesson!) && thrown instanceof DrydockError && NOT_IN_EXAM.includes(thrown.code)) {
            // the start page offers to sign in, and says when each exam runs
            history.replaceState(null, "", START_ADDRESS);
            return new Promise(() => location.reload());
        }
        if (
            !(thrown instanceof DrydockError && thrown.code === "lesson.missing") ||
            first === undefined ||
            lesson === first
        )
            throw thrown;
        tell(thrown);
        history.replaceState(null, "", addressOf(first));
        return lessons.load(first);
    }
}
