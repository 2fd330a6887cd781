/** Makes the pictures of rendered Markdown follow the theme, draws its Mermaid blocks, and lets figures be enlarged. */
import "./figures.css";
import { locale, t } from "../../../shared/i18n/translate";
import { msg } from "../../../shared/i18n/message";
import type { Lesson } from "../../../course/format/lesson";
import { parseDocument } from "../../../course/format/markdown/document";
import { asDrydockError, translateError } from "../../../shared/errors";
import { element } from "../common/element";
import { enlarge } from "./enlarge";
import type { Drawing } from "./mermaid";

/** By their source. The browser prints without waiting for a promise. */
const drawn = new Map<string, Drawing>();

async function draw(code: string): Promise<Drawing> {
    const drawing = drawn.get(code) ?? (await (await import("./mermaid")).drawMermaid(code));
    drawn.set(code, drawing);
    return drawing;
}

/** Resolves when every Mermaid block in `holder` is drawn or says why it is not. It may be called again. */
export async function showFigures(holder: ParentNode): Promise<void> {
    for (const image of holder.querySelectorAll<HTMLImageElement>(":not(.themed) > img"))
        if (/^data:image\/svg|\.svg$/i.test(image.src)) addDark(image, `${image.src}#dark`);
    const figures = [...holder.querySelectorAll<HTMLElement>("figure.illustration:not([data-shown])")];
    await Promise.all(
        figures.map(async figure => {
            figure.dataset.shown = "";
            const code = figure.querySelector("pre")?.textContent;
            if (typeof code === "string") await showMermaid(figure, code);
            else if (figure.querySelector("img")) offerEnlarging(figure);
        }),
    );
}

/** The style sheet shows one of the two, so a change of theme and printing need no script. */
function addDark(light: HTMLImageElement, address: string): void {
    const both = element("span", { className: "themed" });
    light.replaceWith(both);
    both.append(light, element("img", { className: "dark", alt: "", loading: "lazy", src: address }));
}

async function showMermaid(figure: HTMLElement, code: string): Promise<void> {
    const text = figure.querySelector(".picture")!;
    try {
        const { light, dark } = drawn.get(code) ?? (await draw(code));
        const image = element("img", { src: light, alt: text.textContent });
        text.replaceWith(image);
        addDark(image, dark);
        offerEnlarging(figure);
    } catch (thrown) {
        const { message, advice } = translateError(
            asDrydockError(
                thrown,
                "diagram.not-loaded",
                msg("Could not load this diagram."),
                msg("Check your connection and reload the page."),
            ),
        );
        figure.prepend(
            element("p", { className: "diagram-error", lang: locale() }, element("b", {}, message), " ", advice),
        );
    }
}

function offerEnlarging(figure: HTMLElement): void {
    const picture = figure.querySelector<HTMLElement>(".themed, img")!;
    const caption = figure.querySelector("figcaption")?.textContent ?? "";
    const button = element(
        "button",
        { type: "button", className: "button quiet enlarge", lang: locale() },
        t("Enlarge"),
    );
    button.setAttribute("aria-label", caption ? t("Enlarge: {caption}", { caption }) : t("Enlarge the figure"));
    button.setAttribute("aria-haspopup", "dialog");
    button.onclick = picture.onclick = () => enlarge(picture, caption, button);
    picture.after(button);
}

/** Loads the diagrams of all steps, so that they are there when the lesson is printed. Keep the result until then. */
export function preloadFigures(
    { introduction, steps }: Lesson,
    picture: (path: string) => string | undefined,
): unknown[] {
    const texts = [introduction, ...steps.flatMap(({ prose, after }) => [prose, after ?? ""])];
    const { fences, pictures } = parseDocument(texts.filter(text => /mermaid|\.svg/i.test(text)).join("\n\n"));
    const load = (src: string | undefined) => src && element("img", { src });
    return [
        ...pictures.filter(({ path }) => /\.svg$/i.test(path)).map(({ path }) => load(picture(path))),
        ...fences
            .filter(({ language, action }) => language === "mermaid" && action.kind === "plain")
            // its figure reports a failure
            .map(({ code }) =>
                draw(code.trim()).then(
                    ({ light }) => load(light),
                    () => undefined,
                ),
            ),
    ];
}
