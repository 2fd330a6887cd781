/** Lessons in the reader's language. What reads them in a template or a derived value follows the language switch. */
import type { Lesson } from "../../../course/format/lesson";
import { courseOf, isPlayground } from "../../../course/format/lesson-address";
import { shownPlayground } from "../../../course/format/playground/playground";
import { lessonTranslationPath } from "../../../course/format/translation/paths";
import { translateLesson } from "../../../course/format/translation/translate-lesson";
import {
    printedTranslator,
    readTranslation,
    translator,
    type Translation,
    type Translator,
} from "../../../course/format/translation/translation";
import { bestLanguage } from "../../../shared/i18n/best-language";
import { t } from "../../../shared/i18n/translate";
import { language } from "./language.svelte";

type Source = Pick<Lesson, "id" | "language" | "translations">;

interface Loaded extends Translation {
    language: string;
    course: string | undefined;
    /** By source, so that a lesson stays the same object. */
    lessons: WeakMap<Lesson, Lesson>;
}

/** The reader's language, if a text in the language `source` has a translation into it. */
export function wantedLanguage(source: string = "en", translations: readonly string[] = []): string | undefined {
    const best = bestLanguage([language.chosen], [source, ...translations]);
    return best === source ? undefined : best;
}

/** Lets the switch offer these languages too. */
export function offerLanguages(source: string = "en", translations: readonly string[] = []): void {
    const added = translations.length === 0 ? [] : [source, ...translations];
    const unknown = added.filter(tag => bestLanguage([tag], language.offered) === undefined);
    if (unknown.length > 0) language.ofCourses = [...language.ofCourses, ...unknown];
}

/** What stands for a project's hidden items is the page's text, not the lesson's. */
function withHiddenItems(lesson: Lesson): Lesson {
    let number = 0;
    const goal = t("It runs when your submission is marked.");
    const steps = lesson.steps.map(step =>
        step.hiddenItem ? { ...step, title: t("Hidden test {number}", { number: ++number }), goal } : step,
    );
    return { ...lesson, steps };
}

class LessonTranslations {
    #fetchFile: ((path: string) => Promise<Response>) | undefined;
    #loaded: ReadonlyMap<string, Loaded> = $state.raw(new Map());
    readonly #loading = new Map<string, Promise<void>>();

    constructor() {
        // another try at what could not be loaded
        language.switched.listen(() => this.#loading.clear());
    }

    /** Until this is called, every lesson is shown in its source language. */
    loadFrom(fetchFile: (path: string) => Promise<Response>): void {
        this.#fetchFile = fetchFile;
    }

    /** Resolves when the lesson can be shown in the reader's language, or must be shown in its own. */
    async load({ id, language: source, translations }: Source): Promise<void> {
        const wanted = wantedLanguage(source, translations?.languages);
        if (wanted === undefined) return;
        const path = lessonTranslationPath(id, wanted);
        if (this.#loaded.has(path)) return;
        if (!this.#loading.has(path))
            this.#loading.set(path, this.#fetch(path, wanted, courseOf(id)).catch(console.warn));
        await this.#loading.get(path);
    }

    /** The course has changed, or is gone. */
    forget(course: string): void {
        this.#loading.clear();
        this.#loaded = new Map([...this.#loaded].filter(([, one]) => one.course !== course));
    }

    shown(lesson: Lesson): Lesson {
        if (isPlayground(lesson.id)) return shownPlayground(lesson);
        return lesson.project ? withHiddenItems(this.#translated(lesson)) : this.#translated(lesson);
    }

    #translated(lesson: Lesson): Lesson {
        const found = this.#find(lesson);
        if (!found) return lesson;
        if (!found.lessons.has(lesson))
            found.lessons.set(
                lesson,
                translateLesson(lesson, found.language, translator(found, lesson.translations!.variables), found.files),
            );
        return found.lessons.get(lesson)!;
    }

    /** For texts beside the lesson's own: a check's feedback, or the title of its part. */
    textsOf(lesson: Source): { language: string | undefined; translate: Translator } {
        const found = this.#find(lesson);
        if (!found) return { language: lesson.language, translate: text => text };
        return { language: found.language, translate: printedTranslator(found, lesson.translations!.variables) };
    }

    #find(lesson: Source): Loaded | undefined {
        const wanted = wantedLanguage(lesson.language, lesson.translations?.languages);
        const found = wanted === undefined ? undefined : this.#loaded.get(lessonTranslationPath(lesson.id, wanted));
        if (!found) void this.load(lesson);
        return found;
    }

    async #fetch(path: string, tag: string, course: string | undefined): Promise<void> {
        const response = await this.#fetchFile?.(path);
        if (!response?.ok) throw new Error(`The translation ${path} could not be loaded.`);
        const loaded = { ...readTranslation(await response.json()), language: tag, course, lessons: new WeakMap() };
        this.#loaded = new Map(this.#loaded).set(path, loaded);
    }
}

export const lessonTranslations = new LessonTranslations();
