/** Drydock's theme, for the pages that the preview shows in place of the guest's. */
import type { Stop } from "../../../shared/async/lifetime";

/** As in CSS. */
export const colorScheme = (): string => getComputedStyle(document.documentElement).colorScheme;

/** Calls `listener` when the student chooses another theme or language. */
export function onThemeOrLanguageChange(listener: () => void): Stop {
    const observer = new MutationObserver(listener);
    observer.observe(document.documentElement, { attributeFilter: ["data-theme", "lang"] });
    return () => observer.disconnect();
}
