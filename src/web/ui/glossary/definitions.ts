/** Shows the definition of a linked term in a box below the link. */
import "./definitions.css";
import { locale, t } from "../../../shared/i18n/translate";
import type { Term } from "../../../course/format/glossary/terms";
import type { Stop } from "../../../shared/async/lifetime";
import { element } from "../common/element";
import { inlineHtml } from "../lesson/prose";

const LINK = 'a[data-link="glossary"]';

/** An attachment for the element that holds rendered Markdown. `addressOf`: a term on the glossary page, if there is one. */
export const defineTerms =
    (terms: readonly Term[] = [], addressOf?: (term: string) => string) =>
    (holder: HTMLElement): Stop => {
        let open: { link: HTMLElement; box: HTMLElement } | undefined;
        for (const link of holder.querySelectorAll(LINK)) {
            link.setAttribute("role", "button");
            link.setAttribute("aria-expanded", "false");
        }

        function close(): void {
            const was = open;
            open = undefined;
            was?.link.setAttribute("aria-expanded", "false");
            was?.box.remove();
        }

        function show(link: HTMLElement, id: string): void {
            close();
            const term = terms.find(one => one.id === id);
            const box = element("span", { className: "definition", tabIndex: -1 });
            box.setAttribute("role", "note");
            if (term)
                box.append(
                    element("b", {}, term.term),
                    " ",
                    element("span", { innerHTML: inlineHtml(term.definition) }),
                );
            else box.append(t("The glossary does not define this term."));
            if (term && addressOf)
                box.append(
                    " ",
                    element("a", { className: "more", href: addressOf(id), lang: locale() }, t("Open the glossary")),
                );
            link.after(box);
            link.setAttribute("aria-expanded", "true");
            open = { link, box };
            const [area, place] = [holder.getBoundingClientRect(), link.getBoundingClientRect()];
            box.style.top = `${place.bottom - area.top + 4}px`;
            box.style.left = `${Math.max(0, Math.min(place.left - area.left, area.width - box.offsetWidth))}px`;
            box.focus({ preventScroll: true });
            box.scrollIntoView({ block: "nearest" });
        }

        function toggle(event: Event): void {
            const link = (event.target as Element).closest<HTMLElement>(LINK);
            if (!link) return;
            event.preventDefault();
            // a term within a definition takes that one's place
            if (link === open?.link) close();
            else show(open?.box.contains(link) ? open.link : link, link.dataset.term!);
        }

        function onKey(event: KeyboardEvent): void {
            if (event.key === " ") toggle(event);
            if (event.key !== "Escape" || !open) return;
            event.stopPropagation();
            open.link.focus();
            close();
        }

        function onElsewhere({ target }: Event): void {
            if (open && ![open.link, open.box].some(own => own.contains(target as Node))) close();
        }

        holder.addEventListener("click", toggle);
        holder.addEventListener("keydown", onKey);
        for (const type of ["pointerdown", "focusin"]) document.addEventListener(type, onElsewhere, true);
        return () => {
            close();
            holder.removeEventListener("click", toggle);
            holder.removeEventListener("keydown", onKey);
            for (const type of ["pointerdown", "focusin"]) document.removeEventListener(type, onElsewhere, true);
        };
    };
