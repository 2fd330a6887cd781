/** Removes differences that an author cannot see. Every line keeps its number, but for a front matter's first. */

/** Spaces that YAML and Markdown take for letters. They come with text pasted from web pages and word processors. */
const ODD_SPACE = /[\u00a0\u2000-\u200a\u202f\u3000]/g;
const ZERO_WIDTH = /[\u200b\u2060\ufeff]/g;

const plainSpaces = (text: string): string => text.replace(ZERO_WIDTH, "").replace(ODD_SPACE, " ");

/** `name`: the file's standard name. */
export function tidy(name: string, text: string): string {
    // Ctrl-Z is how DOS tools end a file
    const lines = (text.endsWith("\x1a") ? text.slice(0, -1) : text).split(/\r\r\n|\r\n|\r|\n/);
    if (name.endsWith(".yaml")) return lines.map(yamlLine).join("\n");
    return (name.endsWith(".md") ? markdownLines(lines) : lines.map(scriptLine)).join("\n");
}

/** Only around the value: a no-break space inside it may be meant. */
function yamlLine(line: string): string {
    const [start] = /^[\s\u200b\u2060]*(?:-\s+)*(?:[\w.-]+\s*:\s+)?/.exec(line)!;
    let end = line.length;
    while (end > start.length && /[\s\u200b\u2060]/.test(line[end - 1]!)) end--;
    return plainSpaces(start) + line.slice(start.length, end) + plainSpaces(line.slice(end));
}

function markdownLines(lines: readonly string[]): string[] {
    const bare = (line: string) => plainSpaces(line).trim();
    const bodyLine = (line: string) => line.replace(/^\ufeff*#{2,6}\s/, plainSpaces);
    const start = lines.findIndex(line => bare(line) !== "");
    const end = lines.findIndex((line, index) => index > start && plainSpaces(line).trimEnd() === "---");
    if (end < 0 || bare(lines[start]!) !== "---") return lines.map(bodyLine);
    // empty lines before the front matter move into it
    const header = [...lines.slice(0, start).fill(""), ...lines.slice(start + 1, end).map(yamlLine)];
    return ["---", ...header, "---", ...lines.slice(end + 1).map(bodyLine)];
}

/** An indented "#: save" would be skipped as a comment. */
const scriptLine = (line: string): string => (/^\s*(#:\s*(save|answer)|##\s*step:)\s/.test(line) ? line.trim() : line);
