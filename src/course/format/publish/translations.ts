/** What students get of a course's translations: nothing whose source is withheld, stale or changed in more than words. */
import { languageTag } from "../../../shared/i18n/best-language";
import type { FileContent } from "../file-tree";
import { translatedFolders } from "../translation/folders";
import { TRANSLATIONS } from "../translation/paths";
import { poFiles, shownEntries, writeEntries } from "../translation/po-files";
import { sourceTexts } from "../translation/source-texts";
import { isPublishedBeside } from "../markdown/markdown";

type Files = ReadonlyMap<string, FileContent>;

/** Adds them to `published`, under the standard spelling of their language. Returns the paths in `files` that were read. */
export function publishTranslations(files: Files, published: Map<string, FileContent>): Set<string> {
    const used = new Set<string>();
    const shown = translatedFolders(published);
    for (const [folder, own] of translatedFolders(files)) {
        const found = poFiles(own);
        if (found.length === 0) continue;
        const beside = shown.get(folder) ?? new Map<string, FileContent>();
        const sources = sourceTexts(beside);
        for (const { path, language, content } of found) {
            if (language === undefined) continue;
            used.add(`${folder}/${path}`);
            const entries = shownEntries(content, sources);
            if (entries.length > 0)
                published.set(`${folder}/${TRANSLATIONS}/${language}.po`, writeEntries(language, entries));
        }
        for (const [path, content] of own) {
            const [first, name = "", ...rest] = path.split("/");
            const [language, original] = [first === TRANSLATIONS && languageTag(name), rest.join("/")];
            if (!language || !beside.has(original) || !isPublishedBeside(original)) continue;
            used.add(`${folder}/${path}`);
            published.set(`${folder}/${TRANSLATIONS}/${language}/${original}`, content);
        }
    }
    return used;
}
