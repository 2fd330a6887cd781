/** A lesson's questions as the board gets them: without their answers. */
import type { Lesson, Question } from "../../../course/format/lesson";
import type { BoardQuestion } from "../../api/model";

export const questionsOf = (lesson: Lesson | undefined, isWanted: (question: Question) => boolean): BoardQuestion[] =>
    (lesson?.steps ?? []).flatMap(step =>
        step.questions.filter(isWanted).map(({ id, ask, choices, named, several }) => ({
            step: step.id,
            id,
            ask,
            choices,
            ...(named && { named, several }),
        })),
    );
