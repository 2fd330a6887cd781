/** The reader's language. Whatever calls `t` in a template or a derived value follows it. */
import { bestLanguage } from "../../../shared/i18n/best-language";
import { ENGLISH, provideCatalog, type Catalog } from "../../../shared/i18n/translate";
import { Signal } from "../../../shared/state/store";
import { loadCatalog, PAGE_LANGUAGES } from "./catalogs";

class Language {
    /** The languages of the courses on show, which the switch offers beside the page's own. */
    ofCourses: readonly string[] = $state.raw([]);
    /** The reader's choice, then the browser's languages. */
    #preferred: readonly string[] = $state.raw([]);
    readonly offered: readonly string[] = $derived([...new Set([...PAGE_LANGUAGES, ...this.ofCourses])]);
    /** As a BCP 47 tag. A course may have a language that the page's messages lack; the page is then in the next best. */
    chosen: string = $derived(bestLanguage(this.#preferred, this.offered) ?? "en");
    catalog: Catalog = $state.raw(ENGLISH);
    /** Looks up the open lesson's own text, such as a check's `why`, in the lesson's translation. */
    authored: Catalog["authored"] = $state.raw();
    /** The reader has used the switch. */
    readonly switched = new Signal<string>();
    #asked = 0;

    /** `first`: what goes before the browser's languages. Rejects, and changes nothing, if the messages cannot be loaded. */
    async prefer(first: string | undefined): Promise<void> {
        const asked = ++this.#asked;
        const preferred = [...(first === undefined ? [] : [first]), ...navigator.languages];
        const catalog = await loadCatalog(bestLanguage(preferred, PAGE_LANGUAGES) ?? "en", preferred);
        if (asked !== this.#asked) return;
        this.#preferred = preferred;
        this.catalog = catalog;
        document.documentElement.lang = catalog.language;
    }

    async switchTo(tag: string): Promise<void> {
        await this.prefer(tag);
        this.switched.emit(this.chosen);
    }
}

export const language = new Language();

const catalog = $derived({ ...language.catalog, authored: (text: string) => language.authored?.(text) });
provideCatalog(() => catalog);
