/** The manual's links are written for the repository. On the site, docs/ is the root and the source code is absent. */
import { posix } from "node:path";

/** A code span or fence, which may show a link as an example; or else a link. */
const CODE_OR_LINK = /(`+)[^]*?(?<!`)\1(?!`)|\[([^[\]]*)\]\(([^)\s]+)\)/g;

/** Below manual/. `file`: from the project's root. */
export const sitePathOf = (file: string): string => file.replace(/^docs\//, "");

/** A link to a file that is not `published` becomes its text, with the file's path in the repository. */
export function linksForSite(markdown: string, file: string, published: readonly string[]): string {
    return markdown.replace(CODE_OR_LINK, (whole, _ticks, text: string, href: string | undefined) => {
        if (href === undefined || /^[a-z]+:/.test(href)) return whole;
        // unlike GitHub, Docsify puts an underscore before an id that starts with a digit
        const [path, anchor] = href.replace(/#(?=\d)/, "#_").split("#");
        if (path === "") return `[${text}](#${anchor})`;
        const target = posix.join(posix.dirname(file), path!);
        if (!published.includes(target)) return text === target ? `\`${target}\`` : `${text} (\`${target}\`)`;
        return target.endsWith(".md") ? `[${text}](/${sitePathOf(target)}${anchor ? `#${anchor}` : ""})` : whole;
    });
}
