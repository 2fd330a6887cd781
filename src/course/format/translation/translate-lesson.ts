/** A lesson as a student reads it in another language. Its ids, checks, commands and answers are those of the source. */
import type { Term } from "../glossary/terms";
import type { Lesson, Question, Step } from "../lesson";
import { publishedName } from "../markdown/links";
import type { CourseIndex, IndexedLesson } from "../packaging/packed-course";
import type { Recap, RecapCommand } from "../recap/schema";
import { translateMarkdown } from "./markdown-texts";
import { TRANSLATIONS } from "./paths";
import type { Translator } from "./translation";

/** `files`: as in `Translation`. */
export function translateLesson(
    lesson: Lesson,
    language: string,
    translate: Translator,
    files: readonly string[] = [],
): Lesson {
    const markdown = (text: string): string =>
        translateMarkdown(text, translate).replace(
            /(?<=\]\(<?)(?:\.\/)?([^()<>"\n]+?)(?=(?:#page=\d+)?(?:>|\)| "))/g,
            (whole, path: string) =>
                files.includes(publishedName(path.replaceAll("%20", " ")))
                    ? `${TRANSLATIONS}/${language}/${path}`
                    : whole,
        );
    const step = (source: Step): Step => ({
        ...source,
        title: translate(source.title),
        goal: translate(source.goal),
        prose: markdown(source.prose),
        ...(source.after !== undefined && { after: markdown(source.after) }),
        hints: source.hints.map(markdown),
        questions: source.questions.map(question => translateQuestion(question, translate)),
    });
    return {
        ...lesson,
        language,
        title: translate(lesson.title),
        summary: translate(lesson.summary),
        objectives: lesson.objectives.map(translate),
        introduction: markdown(lesson.introduction),
        steps: lesson.steps.map(step),
        ...(lesson.recap && { recap: translateRecap(lesson.recap, translate) }),
        ...(lesson.terms && { terms: translateTerms(lesson.terms, translate) }),
    };
}

export const translateQuestion = (question: Question, translate: Translator): Question => ({
    ...question,
    ask: translate(question.ask),
    labels: question.choices.map(translate),
});

const translateRecap = ({ points, commands, reading }: Recap, translate: Translator): Recap => ({
    points: points.map(translate),
    commands: translateCommands(commands, translate),
    reading: reading.map(source => ({ ...source, title: translate(source.title) })),
});

const translateCommands = (commands: readonly RecapCommand[], translate: Translator): RecapCommand[] =>
    commands.map(command => ({ ...command, does: translate(command.does) }));

export const translateTerms = (terms: readonly Term[], translate: Translator): Term[] =>
    terms.map(({ id, term, definition }) => ({ id, term: translate(term), definition: translate(definition) }));

export function translateIndex(index: CourseIndex, language: string, translate: Translator): CourseIndex {
    const titled = <Titled extends { title: string }>(one: Titled): Titled => ({ ...one, title: translate(one.title) });
    const summed = <Summed extends { title: string; summary: string }>(one: Summed): Summed => ({
        ...titled(one),
        summary: translate(one.summary),
    });
    const lesson = <Indexed extends IndexedLesson>(one: Indexed): Indexed => ({
        ...summed(one),
        objectives: one.objectives.map(translate),
        steps: one.steps.map(titled),
    });
    return {
        ...index,
        course: index.course && { ...summed(index.course), language },
        parts: index.parts.map(part => ({
            ...summed(part),
            ...(part.cheatSheet && { cheatSheet: translateCommands(part.cheatSheet, translate) }),
            lessons: part.lessons.map(lesson),
        })),
        ...(index.drills && { drills: index.drills.map(drill => ({ ...lesson(drill), part: titled(drill.part) })) }),
    };
}
