import { DrydockError } from "../../../shared/errors";
import { addressOf } from "../../ui/routes/address";
import type { Lessons, LoadedLesson } from "../courses/lessons";
import type { Opening } from "./opening";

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
