/** The languages of the page's messages. Each is a chunk of its own: see src/hosting/server/catalog-build.ts. */
import { byLanguage, isSameLanguage } from "../../../shared/i18n/best-language";
import type { Catalog } from "../../../shared/i18n/translate";

type Entries = [key: string, translation: string][];

const loaders = byLanguage(import.meta.glob<Entries>("../../locales/*.po", { import: "default" }));

export const PAGE_LANGUAGES: readonly string[] = ["en", ...loaders.keys()];

/** `preferred`: the reader's languages, of which one may name a region, as es-MX does. */
export async function loadCatalog(language: string, preferred: readonly string[]): Promise<Catalog> {
    return {
        language,
        locale: preferred.find(tag => tag.includes("-") && isSameLanguage(tag, language)) ?? language,
        messages: new Map(await loaders.get(language)?.()),
    };
}
