/** HTML of the source as Markdown: lessons have no HTML. Code between backticks is left alone. */
import { markdownParser } from "../../course/format/markdown/markdown";
import type { ImportReport, Place } from "./report";

const marks: Record<string, string> = { b: "**", strong: "**", i: "*", em: "*", code: "`", kbd: "`", tt: "`" };

/** Tags that mean nothing for the text, or that Markdown has no word for and that hide nothing. */
const silent = new Set(
    (
        "p div span center font br hr section article small big u sup sub ins mark figure figcaption details summary " +
        "main header footer nobr wbr picture source thead tbody tr td th table ul ol blockquote a s del " +
        "h1 h2 h3 h4 h5 h6 dl dt dd tfoot caption colgroup strike abbr cite"
    ).split(" "),
);

export function withoutHtml(text: string, place: Place, report: ImportReport): string {
    return text
        .replace(/<a\b[^>]*?\bhref\s*=\s*["']?([^"'\s>]+)["']?[^>]*>([\s\S]*?)<\/a>/gi, "[$2]($1)")
        .replace(
            /<img\b[^>]*>/gi,
            tag => `![${attribute(tag, "alt")}](${attribute(tag, "src").replaceAll(" ", "%20")})`,
        )
        .replace(/(?<=[^\s>])(?:<br\s*\/?>|<\/t[dh]><t[dh]\b[^<>]*>)(?=\S)/gi, " ")
        .replace(/<h([1-6])\b[^>]*>([\s\S]*?)<\/h\1>/gi, (_whole, level: string, title: string) => {
            return `${"#".repeat(Number(level))} ${title.trim()}`;
        })
        .replace(/<li\b[^>]*>/gi, "- ")
        .replace(/<\/li>/gi, "")
        .replace(/<hr\s*\/?>/gi, "---")
        .replace(/<\/?([a-z][a-z0-9]*)\b(?:\s[^<>]*)?\/?>/gi, (tag, name: string) => {
            const lower = name.toLowerCase();
            const mark = marks[lower];
            if (mark !== undefined) return mark;
            if (silent.has(lower)) return "";
            if (!known.has(lower)) return tag; // a placeholder: <name>
            noteTag(lower, place, report);
            return "";
        });
}

const known = new Set(
    "iframe video audio script style form input button textarea select option svg object embed pre".split(" "),
);

/** For a tag that is dropped together with what it does. */
export const noteTag = (name: string, place: Place, report: ImportReport): void =>
    report.add(
        "import.left-out",
        place,
        `A lesson cannot show <${name}>.`,
        "Say in words or with a picture what it showed.",
    );

export const decodeEntities = (text: string): string =>
    text.replace(/&#?\w+;/g, entity => markdownParser.utils.unescapeAll(entity));

export const attribute = (tag: string, name: string): string =>
    decodeEntities(
        new RegExp(`\\b${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)'|([^\\s>]+))`, "i")
            .exec(tag)
            ?.slice(1)
            .find(value => value !== undefined) ?? "",
    );
