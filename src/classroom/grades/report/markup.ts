/** HTML in which every interpolated string is text. */
import { escapeHtml } from "../../../shared/text/escape-html";

class Markup {
    constructor(readonly source: string) {}
}

export type { Markup };

type Content = Markup | string | number | false | undefined | readonly Content[];

function sourceOf(content: Content): string {
    if (content instanceof Markup) return content.source;
    if (typeof content === "object") return content.map(sourceOf).join("");
    if (content === false || content === undefined) return "";
    return escapeHtml(String(content));
}

export const markup = (parts: TemplateStringsArray, ...values: Content[]): Markup =>
    new Markup(parts.map((part, at) => part + sourceOf(values[at])).join(""));
