/** A course's translations as the page gets them: files of their own for each language, so a student loads only theirs. */
import { textOf, type FileContent } from "../file-tree";
import type { Term } from "../glossary/terms";
import type { Lesson } from "../lesson";
import { publishedName } from "../markdown/links";
import { translatedFolders } from "../translation/folders";
import { TRANSLATIONS } from "../translation/paths";
import { entriesOf, poFiles, type Entry } from "../translation/po-files";
import { isDiagram } from "../translation/source-texts";
import { translateSvg } from "../translation/svg-labels";
import { translateLesson } from "../translation/translate-lesson";
import { translator, unwrapped, type Translation, type Translator } from "../translation/translation";

type Files = ReadonlyMap<string, FileContent>;
type Texts = Translation["texts"];

const textsOf = (entries: readonly Entry[], wanted?: string): Texts =>
    entries.flatMap(({ text, context, translation }): Texts => (context === wanted ? [[text, translation]] : []));

export class PublishedTranslations {
    /** Of any folder, sorted. */
    readonly languages: string[];
    readonly #files: Map<string, Files>;
    /** By folder and language. */
    readonly #entries = new Map<string, Map<string, Entry[]>>();
    readonly #translators = new Map<string, Translator>();

    /** `files`: those of a `Publication`. */
    constructor(files: Files) {
        this.#files = translatedFolders(files);
        for (const [folder, own] of this.#files)
            this.#entries.set(folder, new Map(poFiles(own).map(one => [one.language!, entriesOf(one.content)])));
        this.languages = [...new Set([...this.#entries.values()].flatMap(found => [...found.keys()]))].sort();
    }

    languagesOf(folder: string): string[] {
        return this.languages.filter(language => this.#entries.get(folder)?.has(language));
    }

    /** For the texts of the course, its parts and its glossary, and then for those of any lesson, such as its title. */
    translator(language: string): Translator {
        if (!this.#translators.has(language)) {
            const folders = [...this.#entries].sort(
                ([one], [other]) => other.split("/").length - one.split("/").length,
            );
            const texts = folders.flatMap(([, found]) => textsOf(found.get(language) ?? []));
            this.#translators.set(language, translator({ texts }));
        }
        return this.#translators.get(language)!;
    }

    /** The translations of those texts that `visit` asks for. */
    textsFor(language: string, visit: (translate: Translator) => unknown): Texts {
        const [translate, asked] = [this.translator(language), new Map<string, string>()];
        visit(text => {
            if (translate(text) !== text) asked.set(unwrapped(text), translate(text));
            return text;
        });
        return [...asked];
    }

    /** `others`: what it shows of other folders, such as its neighbours' titles. `pictures`: by path in the lesson's folder. */
    ofLesson(
        folder: string,
        language: string,
        others: readonly string[],
        terms: readonly Term[],
    ): { translation: Translation; pictures: Map<string, FileContent> } {
        const [files, entries] = [this.#files.get(folder)!, this.#entries.get(folder)!.get(language)!];
        const pictures = new Map<string, FileContent>();
        for (const [path, content] of files) {
            const [labels, given] = [textsOf(entries, path), files.get(`${TRANSLATIONS}/${language}/${path}`)];
            if (given !== undefined) pictures.set(path, given);
            else if (isDiagram(path) && labels.length > 0)
                pictures.set(path, translateSvg(textOf(content), translator({ texts: labels })));
        }
        const borrowed = [...others, ...terms.flatMap(({ term, definition }) => [term, definition])];
        const texts = [...this.textsFor(language, translate => borrowed.map(translate)), ...textsOf(entries)];
        return { translation: { texts, files: [...pictures.keys()].map(publishedName) }, pictures };
    }

    /** For the search. A text with a variable stays in the source language. */
    lesson(lesson: Lesson, folder: string, language: string): Lesson {
        const entries = this.#entries.get(folder)?.get(language);
        return entries ? translateLesson(lesson, language, translator({ texts: textsOf(entries) })) : lesson;
    }
}
