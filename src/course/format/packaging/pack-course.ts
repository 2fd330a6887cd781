/** Packs a course for the page (see packed-course.ts), with the linter's parser. */
import { kindOf } from "../cluster-setup/registry";
import type { CourseAbout } from "../schema/course-schema";
import type { CourseRules } from "../course-rules";
import { withDiagramStyle } from "../diagrams/diagram-style";
import { textOf, type FileContent } from "../file-tree";
import { linkedTerms, type Term } from "../glossary/terms";
import type { ExpectationParser } from "../parse/kinds";
import type { Lesson, Problem } from "../lesson";
import { publishedName } from "../markdown/links";
import { isPublishedBeside } from "../markdown/markdown";
import { parseCourse } from "../parse/parse";
import {
    glossaryPath,
    INDEX_PATH,
    lessonPath,
    picturePath,
    SEARCH_PATH,
    type CourseStart,
    type MachineNeeds,
} from "../lesson-address";
import type { CourseIndex, IndexedLesson, PackedLesson } from "./packed-course";
import { clusterPlaygrounds } from "../playground/playground";
import { publishCourse, type Publication } from "../publish/course-files";
import { CourseFiles } from "../read/course-files";
import { USUAL_MEMORY } from "../schema/schema";
import { glossaryTexts, searchTexts } from "../search-texts";
import { inLanguage, lessonTranslationPath, TRANSLATIONS } from "../translation/paths";
import { alternativesIn } from "../translation/po-files";
import { translateIndex, translateTerms } from "../translation/translate-lesson";
import { PublishedTranslations } from "./pack-translations";
import { written } from "./written-content";

export interface PackedCourse {
    start: CourseStart;
    /** Address below the page → content. */
    files: Map<string, string | Uint8Array>;
    /** Problems of the whole course. What cannot be read is left out; the rest is packed. */
    problems: Problem[];
    /** What `files` was made from, and what was left out. */
    publication: Publication;
}

/**
 * Packs only what students should get; see publish/.
 *
 * `saved`: as `parseCourse` takes them, each path beginning with "lessons/". `prepared` names the state of a lesson whose
 * scene is set ahead of time; without it, none is.
 */
export function packCourse(
    saved: ReadonlyMap<string, FileContent>,
    kinds: ExpectationParser,
    prepared: (lesson: Lesson) => string | undefined = () => undefined,
    isSelected: (part: string, lesson: string) => boolean = () => true,
    withholdsAll?: true,
): PackedCourse {
    const files = CourseFiles.from(saved);
    const parsed = parseCourse(files, kinds);
    const { course, folders, glossary } = parsed;
    const publication = publishCourse(files, parsed, withholdsAll);
    const { published, withheld } = publication.solutions;
    const { about } = course;
    const parts = course.parts.flatMap(part => {
        const selected = part.lessons.filter(({ id }) => isSelected(part.id, id));
        if (selected.length === 0 && part.lessons.length > 0) return [];
        return { ...part, lessons: selected.filter(({ id }) => published.includes(id) || withheld.includes(id)) };
    });
    const all = parts.flatMap(part => part.lessons.map(lesson => ({ part, lesson })));
    const lessons = all.filter(({ lesson }) => !lesson.drill);
    const drills = all.filter(({ lesson }) => lesson.drill);
    const packed = new Map<string, string | Uint8Array>();
    const machines: Record<string, MachineNeeds> = {};
    const translations = new PublishedTranslations(publication.files);
    for (const [index, { part, lesson }] of [...lessons, ...drills].entries()) {
        const folder = `${folders.get(lesson.id)!}/`;
        const [own, translated] = [new Map<string, FileContent>(), new Map<string, FileContent>()];
        for (const [whole, content] of publication.files) {
            if (!whole.startsWith(folder)) continue;
            const path = whole.slice(folder.length);
            if (path.startsWith(`${TRANSLATIONS}/`) && path.endsWith(".po")) translated.set(path, content);
            else if (isPublishedBeside(path))
                packed.set(picturePath(lesson.id, publishedName(path)), styled(path, content));
            else own.set(path, content);
        }
        const neighbour = (at: number) => {
            const found = lesson.drill ? undefined : lessons[at]?.lesson;
            return found && { id: found.id, title: found.title };
        };
        const terms = linkedTerms(glossary.terms, [textOf(own.get("lesson.md")), textOf(own.get("checks.yaml"))]);
        const languages = translations.languagesOf(folders.get(lesson.id)!);
        const content: PackedLesson = {
            format: 1,
            id: lesson.id,
            part: { id: part.id, title: part.title },
            standIns: lesson.requires.standIns,
            rules: about && rulesOf(about),
            previous: neighbour(index - 1),
            next: neighbour(index + 1),
            ...(terms.length > 0 && { terms }),
            ...(languages.length > 0 && { translations: languages, alternatives: alternativesIn(translated) }),
            files: Object.fromEntries([...own].map(([path, content]) => [path, written(content)])),
        };
        packed.set(lessonPath(lesson.id), JSON.stringify(content));
        const titles = [part, content.previous, content.next].flatMap(one => one?.title ?? []);
        for (const language of languages) {
            const { translation, pictures } = translations.ofLesson(folders.get(lesson.id)!, language, titles, terms);
            packed.set(lessonTranslationPath(lesson.id, language), JSON.stringify(translation));
            for (const [path, picture] of pictures)
                packed.set(
                    picturePath(lesson.id, publishedName(`${TRANSLATIONS}/${language}/${path}`)),
                    styled(path, picture),
                );
        }
        const needs = machineOf(lesson, prepared(lesson));
        if (Object.keys(needs).length > 0) machines[lesson.id] = needs;
    }
    // only the page's own course has prebuilt checkpoints, and the playgrounds go with that one
    for (const playground of clusterPlaygrounds) {
        const name = prepared(playground);
        if (name !== undefined) machines[playground.id] = machineOf(playground, name);
    }
    // a student gets only some lessons of an exam, each with its own terms
    const hasGlossary = glossary.terms.length > 0 && !about?.exam;
    // and no translated index, which would name the other lessons
    const languages = about?.exam ? [] : translations.languages;
    const index: CourseIndex = {
        format: 2,
        course: about && {
            title: about.title,
            summary: about.summary,
            language: about.language,
            practice: about.practice,
            ...(about.scoring && { scoring: about.scoring }),
        },
        ...(languages.length > 0 && { translations: languages }),
        ...(hasGlossary && { glossary: true }),
        parts: parts
            .filter(part => part.lessons.some(({ drill }) => !drill))
            .map(({ cheatSheet, ...part }) => ({
                ...part,
                ...(cheatSheet && !about?.exam && { cheatSheet }),
                lessons: part.lessons.filter(({ drill }) => !drill).map(indexed),
            })),
        ...(drills.length > 0 && {
            drills: drills.map(({ part: { id, title }, lesson }) => ({ ...indexed(lesson), part: { id, title } })),
        }),
    };
    if (hasGlossary) packed.set(glossaryPath(undefined), JSON.stringify(glossary.terms));
    packed.set(INDEX_PATH, JSON.stringify(index));
    const search = (shown: (lesson: Lesson) => Lesson, terms: readonly Term[]): string =>
        JSON.stringify([
            ...lessons.flatMap(({ lesson }) => searchTexts(shown(lesson), withheld.includes(lesson.id))),
            ...(hasGlossary ? glossaryTexts(terms) : []),
        ]);
    packed.set(
        SEARCH_PATH,
        search(lesson => lesson, glossary.terms),
    );
    for (const language of languages) {
        const texts = translations.textsFor(language, translate => translateIndex(index, language, translate));
        packed.set(inLanguage(INDEX_PATH, language), JSON.stringify({ texts }));
        const terms = translateTerms(glossary.terms, translations.translator(language));
        if (hasGlossary) packed.set(inLanguage(glossaryPath(undefined), language), JSON.stringify(terms));
        const shown = (lesson: Lesson): Lesson => translations.lesson(lesson, folders.get(lesson.id)!, language);
        packed.set(inLanguage(SEARCH_PATH, language), search(shown, terms));
    }
    const problems = [...parsed.problems, ...publication.problems.map(problem => files.located(problem))];
    return { start: { first: lessons[0]?.lesson.id, machines }, files: packed, problems, publication };
}

const styled = (path: string, content: FileContent): FileContent =>
    typeof content === "string" && /\.svg$/i.test(path) ? withDiagramStyle(content) : content;

const machineOf = ({ requires: { memory } }: Lesson, prepared: string | undefined): MachineNeeds => ({
    ...(memory !== USUAL_MEMORY && { memory }),
    ...(prepared !== undefined && { prepared }),
});

const rulesOf = ({ language, gate, practice, scoring }: CourseAbout): CourseRules => ({
    language,
    gate,
    practice,
    ...(scoring && { scoring }),
});

const indexed = ({ requires, steps, ...lesson }: Lesson): IndexedLesson => ({
    id: lesson.id,
    title: lesson.title,
    summary: lesson.summary,
    version: lesson.version,
    minutes: lesson.minutes,
    ...(lesson.challenge && { challenge: true }),
    ...(lesson.project && { project: true }),
    objectives: lesson.objectives,
    needs: requires.lessons,
    images: requires.images,
    memory: requires.memory,
    ...(lesson.cluster && { cluster: kindOf(lesson.cluster) }),
    steps: steps.map(({ id, title, points, manual, questions }) => ({
        id,
        title,
        points,
        ...(manual && { manual, written: questions.map(question => question.id) }),
    })),
});
