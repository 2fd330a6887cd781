import type { KeptValues } from "../../shared/storage/saved-values";
import { language } from "../ui/translation/language.svelte";
import { storeLanguage } from "./offline/store-language";

const KEY = "drydock.language";

/** Resolves when the page can be shown: in the stored or the browser's language, or in English if that cannot be loaded. */
export async function followLanguage(kept: KeptValues): Promise<void> {
    const store = (): void => void storeLanguage().catch(console.warn);
    language.switched.listen(tag => {
        kept.write(KEY, tag);
        store();
    });
    await language.prefer(kept.read(KEY, "settings", text => text)).catch(console.warn);
    store();
}
