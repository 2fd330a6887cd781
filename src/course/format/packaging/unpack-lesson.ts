/** Apart from pack-course.ts, which a page needs only to open a course from a file. */
import { underRules } from "../course-rules";
import type { Lesson } from "../lesson";
import type { ExpectationParser } from "../parse/kinds";
import { parseLesson } from "../parse/parse-lesson";
import { shuffleChoices } from "../shuffle-choices";
import { withAlternatives } from "../translation/answers";
import type { PackedLesson } from "./packed-course";
import { readBack } from "./written-content";

/**
 * `seed`: identifies the student, for the values and the order of choices that differ from one to the next. undefined if the lesson cannot be read.
 */
export function unpackLesson(
    { id, files, standIns, rules, terms, translations, alternatives = {} }: PackedLesson,
    kinds: ExpectationParser,
    seed: string,
): Lesson | undefined {
    const contents = new Map(Object.entries(files).map(([path, content]) => [path, readBack(content)]));
    const { lesson, variables } = parseLesson(`lessons/${id}`, contents, kinds, seed, standIns);
    if (!lesson) return undefined;
    return {
        ...withAlternatives(shuffleChoices(rules ? underRules(lesson, rules) : lesson, seed), alternatives),
        ...(terms && { terms }),
        ...(translations && { translations: { languages: translations, variables: variables! } }),
    };
}
