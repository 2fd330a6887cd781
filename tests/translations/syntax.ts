/** What a message has beside its words, which a translation must keep. */
import { IntlMessageFormat } from "intl-messageformat";

interface Element {
    type: number;
    value?: string;
    options?: Record<string, { value: Element[] }>;
}

const [LITERAL, SELECT, PLURAL] = [0, 5, 6];

const flat = (elements: Element[]): Element[] =>
    elements.flatMap(one => [one, ...Object.values(one.options ?? {}).flatMap(({ value }) => flat(value))]);

/** Throws if the message is not ICU. */
const elementsOf = (message: string): Element[] =>
    flat(new IntlMessageFormat(message, "en", undefined, { ignoreTag: true }).getAst() as Element[]);

const distinct = (names: string[]): string[] => [...new Set(names)].sort();

export const placeholdersOf = (message: string): string[] =>
    distinct(elementsOf(message).flatMap(({ type, value }) => (type === LITERAL || !value ? [] : [value])));

/** The cases of each `select`. Those of a plural differ between languages. */
const casesOf = (message: string): string[] =>
    distinct(
        elementsOf(message).flatMap(({ type, value, options = {} }) =>
            type === SELECT ? Object.keys(options).map(key => `${value}=${key}`) : [],
        ),
    );

const tagsOf = (message: string): string[] => distinct(message.match(/<\/?\w+>/g) ?? []);

/** Code in backticks or in a <code> tag. Its placeholders count as its text. */
const codeOf = (message: string): string[] => distinct(message.match(/`[^`]+`|<code>.*?<\/code>/g) ?? []);

const pluralsOf = (message: string): string[] =>
    elementsOf(message).flatMap(({ type, value }) => (type === PLURAL ? [value!] : []));

const parts = { placeholders: placeholdersOf, "select cases": casesOf, tags: tagsOf, code: codeOf };

/** Why `translation` cannot stand for `english`; empty if it can. */
export function differences(english: string, translation: string): string[] {
    try {
        elementsOf(translation);
        // <Rich> parses tags, and needs them paired and nested
        if (/<\/\w+>/.test(english)) new IntlMessageFormat(translation, "en");
    } catch (thrown) {
        return [`It is not ICU MessageFormat: ${(thrown as Error).message}`];
    }
    const numbers = new Set(pluralsOf(english));
    return [
        ...Object.entries(parts).flatMap(([name, of]) => {
            const [wanted, found] = [of(english).join(" "), of(translation).join(" ")];
            return wanted === found ? [] : [`Its ${name} are (${found}), but the English has (${wanted}).`];
        }),
        ...pluralsOf(translation)
            .filter(name => !numbers.has(name) && !english.includes(`{${name}, number`))
            .map(name => `{${name}} may not be a number, so it cannot have a plural.`),
    ];
}
