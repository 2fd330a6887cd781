/** The words of embed.js. It is too small for the message library, so they have only plain placeholders. */
import { bestLanguage } from "../../shared/i18n/best-language";
import type { Message } from "../../shared/i18n/message";

/** From the build: translations by language and message. */
declare const LABELS: Record<string, Record<string, string>>;

/** The `data-lang` of the script's own tag, which goes before the browser's languages. This runs while it is the current script. */
export const askedLanguage: string | undefined = document.currentScript?.dataset.lang || undefined;

const language =
    bestLanguage([askedLanguage ?? [], navigator.languages].flat(), ["en", ...Object.keys(LABELS)]) ?? "en";

export const label = ({ id, values = {}, context }: Message): string =>
    (LABELS[language]?.[context ? `${context}\u0004${id}` : id] ?? id).replace(/\{(\w+)\}/g, (_, name: string) =>
        String(values[name] as string),
    );
