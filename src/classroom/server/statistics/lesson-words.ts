import type { Lesson } from "../../../course/format/lesson";
import { wordsIn } from "../../api/name-remover";

function textsIn(value: unknown): string[] {
    if (typeof value === "string") return [value];
    return typeof value === "object" && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

/** The distinct words of a lesson's steps, with their questions and checks, in lower case. */
export const lessonWords = (lesson: Lesson | undefined): string[] => [
    ...new Set(textsIn(lesson?.steps).flatMap(text => wordsIn(text.toLowerCase()))),
];
