import { locale, t } from "../../../shared/i18n/translate";
import { element } from "../common/element";

/** An attachment for rendered Markdown. `folded`: its output blocks would give away the answer to a question. */
export const showOutputs = (folded: boolean) => (holder: HTMLElement) => {
    for (const figure of holder.querySelectorAll('figure[data-fence="output"]')) {
        const details =
            figure.querySelector("details") ??
            element("details", {}, element("summary", { lang: locale() }), ...figure.children);
        const name = () => (details.firstElementChild!.textContent = details.open ? t("Output") : t("Show the output"));
        if (!details.parentNode) figure.append(details);
        details.open = !folded;
        details.ontoggle = name;
        name();
    }
};
