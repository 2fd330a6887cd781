/** Reads files and commands from the host page's markup. */

/** Without the indentation and the blank lines that the surrounding HTML adds. */
export function dedent(text: string): string {
    const lines = text
        .replace(/^[ \t]*\n/, "")
        .trimEnd()
        .split("\n");
    const indent = Math.min(...lines.filter(line => line.trim() !== "").map(line => line.search(/\S/)));
    return `${lines.map(line => line.slice(indent)).join("\n")}\n`;
}

export function codeOf(block: Element): string {
    const code = (block.querySelector("code") ?? block).cloneNode(true) as Element;
    // Docusaurus ends lines with <br>, and Pygments can put line numbers into the text
    for (const lineBreak of code.querySelectorAll("br")) lineBreak.replaceWith("\n");
    for (const number of code.querySelectorAll(".linenos")) number.remove();
    // reveal.js numbers lines by turning the code into a table, which has no line breaks
    const rows = Array.from(code.querySelectorAll(".hljs-ln-code"), row => row.textContent);
    return dedent(rows.length > 0 ? rows.join("\n") : (code.textContent ?? ""));
}

/**
 * The files inside an element. MkDocs Material's instant navigation inserts a page, then replaces each inline script
 * with one that has only its text; such a script is recognised by that text.
 */
export class FileMarkup {
    #scripts: HTMLElement[] = [];

    constructor(private readonly holder: Element) {}

    /** Call it when the element enters the document. */
    remember(): void {
        this.#scripts = Array.from(this.holder.querySelectorAll<HTMLElement>("script[data-file]"));
    }

    /** Paths and contents. */
    read(): [string, string][] {
        const replaced = this.#scripts.filter(script => !this.holder.contains(script));
        const found = this.holder.querySelectorAll<HTMLElement>("[data-file],script:not([type]):not([src])");
        return Array.from(found).flatMap((file): [string, string][] => {
            if (file.dataset.file !== undefined) return [[file.dataset.file, codeOf(file)]];
            const at = replaced.findIndex(({ textContent }) => textContent === file.textContent);
            if (at >= 0) return [[replaced.splice(at, 1)[0]!.dataset.file!, codeOf(file)]];
            console.warn(
                "Drydock: a script in this sandbox has no data-file. If your site removes that attribute, use <pre data-file>.",
            );
            return [];
        });
    }
}
