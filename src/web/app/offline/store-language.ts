/** Offline use stores the translations of the languages that this browser has used, and no others. */
import { secureContext } from "../../../shared/browser/secure-context";
import { sitePath } from "../../../shared/browser/site";
import { languageMark } from "../../offline/cache-names";
import { language } from "../../ui/translation/language.svelte";
import { hasWorker } from "./not-downloaded";

/** The lessons' language and the page's, in lower case as the marks have them. */
const inUse = (): string[] =>
    [language.chosen, language.catalog.language].flatMap(tag => (tag === "en" ? [] : tag.toLowerCase()));

/** Marks the language as used, and has a service worker store its messages. */
export async function storeLanguage(): Promise<void> {
    const storage = secureContext.cacheStorage;
    for (const mark of inUse().map(tag => languageMark(sitePath(), tag))) {
        if (!storage || (await storage.has(mark))) continue;
        await storage.open(mark);
        const entry = document.querySelector<HTMLScriptElement>("script[type=module][src]");
        if (entry && hasWorker()) await (await import("./shell")).shell.install(entry.src);
    }
}

export async function usedLanguages(): Promise<string[]> {
    const prefix = languageMark(sitePath(), "");
    const marks = (await secureContext.cacheStorage!.keys()).filter(name => name.startsWith(prefix));
    return [...new Set([...marks.map(name => name.slice(prefix.length)), ...inUse()])];
}
