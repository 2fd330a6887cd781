/** The reader's language. Whatever calls `t` in a template or a derived value follows it. */
import { ENGLISH, provideCatalog, type Catalog } from "../../../shared/i18n/translate";

class Language {
    /** As a BCP 47 tag. A course may have a language that the page's messages lack; the page is then English. */
    chosen: string = $state("en");
    catalog: Catalog = $state.raw(ENGLISH);
    /** The languages of the courses on show, which the switch offers beside the page's own. */
    ofCourses: readonly string[] = $state.raw([]);
    /** Looks up the open lesson's own text, such as a check's `why`, in the lesson's translation. */
    authored: Catalog["authored"] = $state.raw();
}

export const language = new Language();

const catalog = $derived({ ...language.catalog, authored: (text: string) => language.authored?.(text) });
provideCatalog(() => catalog);
