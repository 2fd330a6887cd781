/** A translation as the page gets it: each text by its source. A text whose source has changed is not found, and so stays as it is. */
import * as v from "valibot";
import { substitute, type Variables } from "../variables";

const translationSchema = v.object({
    texts: v.array(v.tuple([v.string(), v.string()])),
    /** The lesson's pictures and handouts that have a translation, by path in its folder. */
    files: v.optional(v.array(v.string()), []),
});

export type Translation = v.InferOutput<typeof translationSchema>;

/** Throws a ValiError for anything else. */
export const readTranslation = (value: unknown): Translation => v.parse(translationSchema, value);

/** Returns a text that has no translation as it is. */
export type Translator = (text: string) => string;

/** A paragraph on one line, so that wrapping it anew does not make its translation stale. Hard line breaks stay. */
export const unwrapped = (text: string): string =>
    text
        .trim()
        .split(/\r?\n/)
        .map((line, index, { length }) =>
            index === length - 1
                ? line.trim()
                : line.endsWith("  ")
                  ? `${line.trim()}\\\n`
                  : line.endsWith("\\")
                    ? `${line.trim()}\n`
                    : `${line.trim()} `,
        )
        .join("");

export function translator({ texts }: Pick<Translation, "texts">, variables: Variables = new Map()): Translator {
    const known = new Map(texts.map(pair => pair.map(text => substitute(text, variables)) as [string, string]));
    return text => known.get(unwrapped(text)) ?? text;
}

/** What a shell replaces in a sentence that a script prints. */
export const EXPANSION = /\$(?:\w+|\{[^{}]*\}|\((?:[^()]|\([^()]*\))*\))/g;

/** Matching costs the text's length to the power of its expansions. */
const MOST_EXPANSIONS = 3;
const LONGEST_PRINTED = 400;

/** Also finds what a script has printed from a sentence such as "It answered $code.". */
export function printedTranslator({ texts }: Pick<Translation, "texts">, variables: Variables): Translator {
    const exact = translator({ texts }, variables);
    const patterns = texts.flatMap(pair => {
        const [source, target] = pair.map(text => substitute(text, variables)) as [string, string];
        const names: string[] = source.match(EXPANSION) ?? [];
        if (names.length === 0 || names.length > MOST_EXPANSIONS) return [];
        const literals = source.split(EXPANSION).map(part => part.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
        return { pattern: new RegExp(`^${literals.join("(.*?)")}$`), names, target };
    });
    return text => {
        if (exact(text) !== text || text.length > LONGEST_PRINTED) return exact(text);
        for (const { pattern, names, target } of patterns) {
            const values = pattern.exec(text)?.slice(1);
            if (values) return target.replace(EXPANSION, name => values[names.indexOf(name)] ?? name);
        }
        return text;
    };
}
