import { locale, t } from "../../../shared/i18n/translate";
import { element } from "../common/element";

/** On a phone the window is no wider than the figure, so it grows by this much and scrolls. */
const LEAST_GROWTH = 1.7;

/** Pixels that the dialog needs around the picture. */
const [SIDES, ABOVE_AND_BELOW] = [80, 220];

/** Shows a copy of `picture` in a modal dialog, with its text alternative. `opener` gets the focus back. */
export function enlarge(picture: HTMLElement, caption: string, opener: HTMLElement): void {
    const { width, height } = picture.getBoundingClientRect();
    const fitting = Math.min(innerWidth - SIDES, ((innerHeight - ABOVE_AND_BELOW) * width) / height);
    const copy = picture.cloneNode(true) as HTMLElement;
    copy.style.width = `${Math.round(Math.max(fitting || 0, width * LEAST_GROWTH))}px`;
    const { alt } = (copy.querySelector("img") ?? copy) as HTMLImageElement;
    const close = element("button", { type: "button", className: "button", lang: locale() }, t("Close"));
    const view = element("div", { className: "view", tabIndex: 0 }, copy);
    view.setAttribute("role", "group");
    view.setAttribute("aria-label", t("Enlarged figure"));
    const dialog = element(
        "dialog",
        { className: "enlarged", lang: picture.closest<HTMLElement>("[lang]")?.lang ?? "" },
        element("header", {}, element("b", {}, caption), close),
        view,
        element("p", { ariaHidden: "true" }, alt),
    );
    dialog.setAttribute("aria-label", caption || t("Figure"));
    // the backdrop counts as the dialog itself
    dialog.onclick = ({ target }) => void ((target === dialog || target === close) && dialog.close());
    // the page's shortcuts would act on what is behind it
    dialog.onkeydown = event => event.stopPropagation();
    const leave = (): void => dialog.close();
    addEventListener("hashchange", leave);
    dialog.onclose = () => {
        removeEventListener("hashchange", leave);
        dialog.remove();
        opener.focus({ preventScroll: true });
    };
    document.body.append(dialog);
    dialog.showModal();
}
