/** The labels of a diagram: what stands in its `text`, `tspan`, `title` and `desc` elements. */
import { escapeHtml } from "../../../shared/text/escape-html";
import { tagsOf } from "../diagrams/svg-tags";
import { markdownParser } from "../markdown/markdown";
import type { Translator } from "./translation";

/** A label may grow by this factor before its font shrinks, which it does down to the smallest share. */
const ROOM = 1.1;
const SMALLEST = 0.7;

/** In Latin characters; a Chinese, Japanese or Korean one is nearly twice as wide. */
const widthOf = (text: string): number => text.length + 0.9 * (text.match(/[\u1100-\uffee]/g)?.length ?? 0);

export function translateSvg(svg: string, translate: Translator): string {
    let [result, done] = ["", 0];
    for (const { name, text, index } of tagsOf(svg)) {
        if (!["text", "tspan", "title", "desc"].includes(name) || text.endsWith("/>")) continue;
        const start = index + text.length;
        const end = svg.indexOf("<", start);
        const written = svg.slice(start, end);
        const label = written.trim().replace(/&[#\w]+;/g, markdownParser.utils.unescapeAll);
        const translated = end < 0 || label === "" ? label : translate(label);
        if (translated === label) continue;
        const share = Math.max(SMALLEST, (ROOM * widthOf(label) + 2) / widthOf(translated));
        const fitted =
            share < 1 && ["text", "tspan"].includes(name)
                ? `<tspan font-size="${Math.floor(share * 100)}%">${escapeHtml(translated)}</tspan>`
                : escapeHtml(translated);
        result += svg.slice(done, start) + written.replace(written.trim(), () => fitted);
        done = end;
    }
    return result + svg.slice(done);
}
