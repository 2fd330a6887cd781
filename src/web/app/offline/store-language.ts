/** Has the service worker store the messages of the languages that this browser has used, and no others. */
import { secureContext } from "../../../shared/browser/secure-context";
import { sitePath } from "../../../shared/browser/site";
import { languageMark } from "../../offline/cache-names";
import { hasWorker } from "./not-downloaded";

export async function storeLanguage(language: string): Promise<void> {
    const [storage, mark] = [secureContext.cacheStorage, languageMark(sitePath(), language)];
    if (language === "en" || !storage || (await storage.has(mark))) return;
    await storage.open(mark);
    const entry = document.querySelector<HTMLScriptElement>("script[type=module][src]");
    if (entry && hasWorker()) await (await import("./shell")).shell.install(entry.src);
}
