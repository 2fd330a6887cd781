/** What to do where YAML was read as another shape than its author meant: a list's hyphen, indentation, quotes. */

/** `expected`: as valibot names it: "Array", "Object", "string". `input`: what was found. `line`: on which it stands. */
export function shapeAdvice(expected: string | null, input: unknown, line: string): string | undefined {
    const fields = isFields(input) ? Object.keys(input) : undefined;
    const [first] = fields ?? [];
    if (input === null && /(^|\s)#/.test(line))
        return "`#` begins a comment in YAML. Put the text in quotes, from the `#` on.";
    if (expected === "Array") {
        if (first !== undefined) return `It takes a list: put "- " before "${first}:", and indent what follows as far.`;
        return typeof input === "string"
            ? `It takes a list: put "- " before the text, or brackets around it.`
            : undefined;
    }
    if (expected === "Object") {
        if (input === null) return "Write its fields below it, indented by two more spaces.";
        return Array.isArray(input) ? 'It takes fields, not a list: remove the "- " before them.' : undefined;
    }
    if (expected === "string" && fields?.length === 1)
        return `YAML takes "${first}:" for the name of a field. Put the whole text in quotes.`;
    if (expected === "number" && typeof input === "string" && /^\d+,\d+$/.test(input))
        return `Write it with a decimal point: ${input.replace(",", ".")}.`;
    return undefined;
}

export const isFields = (value: unknown): value is Record<string, unknown> =>
    typeof value === "object" && value !== null && !Array.isArray(value);

/** `- container:` with its fields as far left as its own name: the name has no value, and the fields stand beside it. */
export function outdented(value: unknown): { name: string; fields: Record<string, unknown> } | undefined {
    if (!isFields(value)) return undefined;
    const [[name, nothing] = [], ...fields] = Object.entries(value);
    return name !== undefined && nothing === null && fields.length > 0
        ? { name, fields: Object.fromEntries(fields) }
        : undefined;
}
