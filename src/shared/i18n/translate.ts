/** Turns messages into strings, in the reader's language or in English. */
import { IntlMessageFormat } from "intl-messageformat";
import { msg, type List, type Message, type Translatable, type Values } from "./message";

export interface Catalog {
    /** Of the messages, as a BCP 47 tag. */
    language: string;
    /** For dates and numbers: the language, with the reader's region if the browser names one. */
    locale: string;
    /** Translations by `messageKey`. */
    messages: ReadonlyMap<string, string>;
    /** The translation of a lesson's own text. */
    authored?: (text: string) => string | undefined;
}

export const ENGLISH: Catalog = { language: "en", locale: "en", messages: new Map() };

/** As gettext joins a context and an id. */
export const messageKey = ({ id, context }: Pick<Message, "id" | "context">): string =>
    context === undefined ? id : `${context}\u0004${id}`;

let current = (): Catalog => ENGLISH;

/** Called by the page, with a getter of reactive state. Workers, servers and the command line stay English. */
export function provideCatalog(get: () => Catalog): void {
    current = get;
}

/** What `Intl` is given for a date or number that a student reads. */
export const locale = (): string => current().locale;

/** In the reader's language. */
export const translate = (text: Translatable): string => format(text, current());

/** For staff, logs and files that programs read. */
export const inEnglish = (text: Translatable): string => format(text, ENGLISH);

/** `msg`, translated at once. */
export const t = (id: string, values?: Values, context?: string): string => translate(msg(id, values, context));

/** ICU's plurals for what stays English, such as the board and the command line. No catalog has these messages. */
export const english = (id: string, values: Values): string => inEnglish({ id, values });

export type RichPart = string | { tag: string; children: RichPart[] };

/** A message in the reader's language, with its tags as a tree. Tags in values stay text. */
export function richParts(message: Message): RichPart[] {
    const catalog = current();
    const tags = Array.from(message.id.matchAll(/<(\w+)>/g), ([, tag]) => [
        tag!,
        (children: RichPart[]): RichPart => ({ tag: tag!, children }),
    ]);
    return [
        compiled(message, catalog, false).format<RichPart>({
            ...formatValues(message, catalog),
            ...Object.fromEntries(tags),
        }),
    ].flat();
}

function format(text: Translatable, catalog: Catalog): string {
    if (typeof text === "string") return text;
    if ("authored" in text) return catalog.authored?.(text.authored) ?? text.authored;
    if ("items" in text) return formatList(text, catalog);
    if ("sentences" in text) return text.sentences.map(one => format(one, catalog)).reduce(joinSentences, "");
    // most labels have no syntax, and need no parser
    if (!/[{']/.test(text.id)) return catalog.messages.get(messageKey(text)) ?? text.id;
    return compiled(text, catalog, true).format(formatValues(text, catalog)) as string;
}

/** Full-width punctuation has its own space. */
const joinSentences = (before: string, next: string): string =>
    before === "" || next === "" || /[。！？：；）]$/.test(before) ? before + next : `${before} ${next}`;

/** ICU has no booleans: `select` matches them as "true" and "false". */
const formatValues = ({ values = {} }: Message, catalog: Catalog): Record<string, string | number> =>
    Object.fromEntries(
        Object.entries(values).map(([name, value]) => [
            name,
            typeof value === "number" ? value : typeof value === "object" ? format(value, catalog) : String(value),
        ]),
    );

const formats = new Map<string, IntlMessageFormat>();

function compiled(message: Message, catalog: Catalog, ignoreTag: boolean): IntlMessageFormat {
    const translation = catalog.messages.get(messageKey(message));
    // an English sentence keeps English plural rules
    const [pattern, language] = translation === undefined ? [message.id, "en"] : [translation, catalog.locale];
    const key = `${language} ${ignoreTag} ${pattern}`;
    let found = formats.get(key);
    if (!found) formats.set(key, (found = new IntlMessageFormat(pattern, language, undefined, { ignoreTag })));
    return found;
}

const listOptions: Record<List["type"], Intl.ListFormatOptions> = {
    and: { type: "conjunction" },
    or: { type: "disjunction" },
    commas: { type: "conjunction", style: "narrow" },
};

const BETWEEN_SCRIPTS = /^([!-~]\p{Script=Han}|\p{Script=Han}[!-~])$/u;

function formatList({ items, type }: List, catalog: Catalog): string {
    // our English has no comma before "and"
    const language = catalog.language === "en" ? "en-GB" : catalog.language;
    const parts = new Intl.ListFormat(language, listOptions[type]).formatToParts(
        items.map(item => format(item, catalog)),
    );
    // Chinese sets Latin names apart from its "and" and "or"
    return parts
        .map(({ value }) => value)
        .reduce(
            (before, next) =>
                BETWEEN_SCRIPTS.test(before.slice(-1) + next.charAt(0)) ? `${before} ${next}` : before + next,
            "",
        );
}
