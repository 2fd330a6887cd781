/** Names and one-line texts from what the source calls things. */
import { idFrom } from "../../course/format/new-ids";

/** "Run a container!" → "run-a-container". `taken` gets the name; `otherwise` is taken where no letter is left. */
export function nameFor(title: string, taken: Set<string>, otherwise: string): string {
    const name = idFrom(title, otherwise, one => taken.has(one));
    taken.add(name);
    return name;
}

/** The first paragraph without Markdown and HTML, on one line. */
export const oneLine = (text: string): string =>
    text
        .trim()
        .split(/\n\s*\n/, 1)[0]!
        .replace(/<[^>]*>/g, "")
        .replace(/!?\[([^\]]*)\]\([^)]*\)/g, "$1")
        .replace(/[*_`#]+/g, "")
        // what is left of nested links and of comments
        .replace(/\](?=\()|<(?=!--)/g, "$& ")
        .replace(/\s+/g, " ")
        .trim();

/** A title for a step's heading, which ends in its id and so may hold no braces. */
export const asTitle = (text: string): string =>
    oneLine(text)
        .replace(/[{}]/g, "")
        .replace(/^(?:step\s+)?\d+\s*[.:)-]\s+/i, "")
        .trim();
