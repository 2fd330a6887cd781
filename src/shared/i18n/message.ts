/**
 * Text that is translated when it is shown, not where it is written. It is plain JSON, so it can be stored and sent
 * between threads. docs/reference/translations.md has the rules for writing it.
 */

/** A string is shown as it is: a name, a path, a program's output. */
export type Translatable = string | Message | List | Sentences | Authored;

export type Values = Readonly<Record<string, Translatable | number | boolean>>;

export interface Message {
    /** The English, in ICU MessageFormat. */
    id: string;
    values?: Values;
    /** Tells apart messages whose English is the same. Translators see it. */
    context?: string;
}

export interface List {
    items: readonly Translatable[];
    /** "a, b and c", "a, b or c", "a, b, c" */
    type: "and" | "or" | "commas";
}

export interface Sentences {
    sentences: readonly Translatable[];
}

/** A lesson's own text, which the lesson's translation may have. */
export interface Authored {
    authored: string;
}

/** `id` and `context` must be string literals: `npm run messages` finds them in the source. */
export const msg = (id: string, values?: Values, context?: string): Message => ({
    id,
    ...(values && { values }),
    ...(context !== undefined && { context }),
});

export const list = (items: Iterable<Translatable | number>, type: List["type"] = "and"): List => ({
    items: Array.from(items, item => (typeof item === "number" ? String(item) : item)),
    type,
});

/** Whole sentences, one after the other. Leaves out what is empty, false or undefined. */
export const sentences = (...parts: (Translatable | false | undefined)[]): Sentences => ({
    sentences: parts.filter((part): part is Translatable => Boolean(part)),
});

export const authored = (text: string): Authored => ({ authored: text });
