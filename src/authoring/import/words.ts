/** Names and one-line texts from what the source calls things. */

/** "Run a container!" → "run-a-container". `taken` gets the name; `otherwise` is taken where no letter is left. */
export function nameFor(title: string, taken: Set<string>, otherwise: string): string {
    const plain = title
        .normalize("NFKD")
        .replace(/\p{M}/gu, "")
        .toLowerCase()
        .replace(/[^a-z0-9]+/g, "-")
        .replace(/^-+|-+$/g, "");
    const base = plain.length <= 40 ? plain : plain.slice(0, 40).replace(/-[^-]*$/, "");
    const first = base === "" ? otherwise : base;
    let name = first;
    for (let number = 2; taken.has(name); number++) name = `${first}-${number}`;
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
