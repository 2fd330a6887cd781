/** Where translations are, in a course's folder and on a site. */
import { picturePath } from "../lesson-address";

/** In the folder of a course, a part or a lesson: `es.po`, and for a lesson `es/` with translated pictures and handouts. */
export const TRANSLATIONS = "translations";

/** `id`: within the page. */
export const lessonTranslationPath = (id: string, language: string): string =>
    picturePath(id, `${TRANSLATIONS}/${language}.json`);

/** "lessons/search.es.json" for "lessons/search.json". */
export const inLanguage = (path: string, language: string): string => path.replace(/\.json$/, `.${language}.json`);

/** The language of a site's file that belongs to a translation. */
export const languageOfPath = (path: string): string | undefined =>
    /^(?:lessons|courses\/[^/]+)\/(?:(?:index|search|glossary)\.|[^/]+\/[^/]+\/translations\/)([\w-]+)(?:\.json$|\/)/.exec(
        path,
    )?.[1];
