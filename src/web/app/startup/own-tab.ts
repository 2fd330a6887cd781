/** What the page shows in a frame, where it does not start: see framed.ts. */
import { t } from "../../../shared/i18n/translate";
import { language } from "../../ui/translation/language.svelte";

export async function offerOwnTab(): Promise<void> {
    await language.prefer(undefined).catch(console.warn);
    const link = Object.assign(document.createElement("a"), {
        href: location.href,
        target: "_blank",
        rel: "noopener",
        textContent: t("Open Drydock in a new tab"),
    });
    const text = document.createElement("p");
    text.append(t("Drydock does not run inside another page."), " ", link);
    text.style.cssText = "margin: 2rem; font: 1rem system-ui, sans-serif";
    document.body.replaceChildren(text);
}
