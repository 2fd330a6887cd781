/** The gettext files in the `translations` folder of a course, a part or a lesson. */
import { createItem, parsePo, stringifyPo, type PoItem } from "pofile-ts";
import { languageTag } from "../../../shared/i18n/best-language";
import type { FileContent } from "../file-tree";
import { decodeFile } from "../read/decode";
import { answerContext, answerKey, type Alternatives } from "./answers";
import { changedMarkup } from "./changed-markup";
import { TRANSLATIONS } from "./paths";
import { keyOf, type SourceText } from "./source-texts";
import { unwrapped } from "./translation";

/** By path in the folder. */
type Files = ReadonlyMap<string, FileContent>;

export interface Entry {
    text: string;
    context?: string;
    translation: string;
}

export interface PoFile {
    /** In the folder. */
    path: string;
    /** undefined: the file's name is not a language tag. */
    language: string | undefined;
    content: string;
}

export const poFiles = (files: Files): PoFile[] =>
    [...files].flatMap(([path, content]) => {
        const name = new RegExp(`^${TRANSLATIONS}/([^/]+)\\.po$`, "i").exec(path)?.[1];
        return name === undefined ? [] : { path, language: languageTag(name), content: decodeFile(content).text };
    });

/** A comment, a keyword with its string, or a further string. */
const PO_LINE = /^\s*(#.*|(msg(ctxt|id(_plural)?|str(\[\d+\])?)\s+)?"([^"\\]|\\.)*")?\s*$/;

/** From 1. The parser skips such lines without a word. */
export const malformedLines = (content: string): number[] =>
    content.split(/\r?\n/).flatMap((text, index) => (PO_LINE.test(text) ? [] : index + 1));

/**
 * pofile-ts 4.0.3 counts the first "#~" of an obsolete entry for the entry before, and so reads it as live unless a
 * comment precedes it. "#@" is a comment that it discards.
 */
export const readPo = (content: string): ReturnType<typeof parsePo> =>
    parsePo(content.replace(/^(?=[ \t]*#~(\||[ \t]*msg(ctxt|id)\s))/gm, "#@\n"));

const sourceOf = ({ msgid, msgctxt }: PoItem): Omit<Entry, "translation"> => ({
    text: unwrapped(msgid),
    ...(msgctxt !== null && { context: msgctxt }),
});

/** Those that have a translation. As in gettext, a fuzzy one is a guess that nobody has confirmed. */
export const entriesOf = (content: string): (Entry & { fuzzy: boolean })[] =>
    readPo(content).items.flatMap(item => {
        const translation = unwrapped(item.msgstr[0] ?? "");
        return item.obsolete || translation === ""
            ? []
            : { ...sourceOf(item), translation, fuzzy: item.flags.fuzzy === true };
    });

/** Labels and answers are plain text. */
export const mistakeIn = ({ text, context, translation }: Entry): string | undefined =>
    context === undefined ? changedMarkup(text, translation) : undefined;

/** The entries that students get: those that are confirmed, whose source is unchanged, and that change only words. */
export function shownEntries(content: string, sources: readonly SourceText[]): Entry[] {
    const current = new Set(sources.map(keyOf));
    return entriesOf(content).flatMap(({ fuzzy, ...entry }) =>
        !fuzzy && current.has(keyOf(entry)) && mistakeIn(entry) === undefined ? [entry] : [],
    );
}

/** Of all the folder's languages. */
export function alternativesIn(files: Files): Alternatives {
    const alternatives: Alternatives = {};
    const start = answerContext("").split('"')[0]!;
    for (const { language, content } of poFiles(files))
        for (const { text, context, translation, fuzzy } of language && content.includes(start)
            ? entriesOf(content)
            : [])
            if (context?.startsWith(start) && !fuzzy)
                (alternatives[answerKey(context, text)] ??= []).push(
                    ...translation.split(/[|｜]/).flatMap(answer => answer.trim() || []),
                );
    return alternatives;
}

const itemOf = ({ text, context }: Omit<Entry, "translation">, translation: string): PoItem => ({
    ...createItem(),
    msgid: text,
    msgctxt: context ?? null,
    msgstr: [translation],
});

function write(language: string, items: PoItem[], old = parsePo("")): string {
    const headers = { ...old.headers, Language: language, "Content-Type": "text/plain; charset=UTF-8" };
    const filled = Object.fromEntries(Object.entries(headers).filter(([, value]) => value));
    return stringifyPo({ ...old, headers: filled, headerOrder: [], items }, { foldLength: 0 });
}

/** Without a translator's comments and name. */
export const writeEntries = (language: string, entries: readonly Entry[]): string =>
    write(
        language,
        entries.map(entry => itemOf(entry, entry.translation)),
    );

/** The POT file from which Weblate and Poedit start a language. */
export const templateOf = (sources: readonly SourceText[]): string => updatedPo("", "", sources, () => undefined);

/**
 * The file for the sources as they are now. A stale translation becomes the fuzzy one of the new text that `nearest`
 * names, or else obsolete.
 */
export function updatedPo(
    content: string,
    language: string,
    sources: readonly SourceText[],
    nearest: (text: string, candidates: string[]) => string | undefined,
): string {
    const old = readPo(content);
    const current = new Set(sources.map(keyOf));
    // a live entry wins over an obsolete one with the same source
    const byPriority = old.items.toSorted((one, other) => Number(other.obsolete) - Number(one.obsolete));
    const known = new Map(byPriority.map(item => [keyOf(sourceOf(item)), item]));
    const stale = new Set(old.items.filter(item => item.msgstr[0] && !current.has(keyOf(sourceOf(item)))));
    const items = sources.map((source): PoItem => {
        const kept = known.get(keyOf(source));
        if (kept) return { ...kept, obsolete: false, extractedComments: [source.role] };
        const candidates = [...stale].filter(({ msgctxt }) => msgctxt === (source.context ?? null));
        const text = nearest(
            source.text,
            candidates.map(({ msgid }) => msgid),
        );
        const earlier = candidates.find(({ msgid }) => msgid === text);
        if (!earlier) return { ...itemOf(source, ""), extractedComments: [source.role] };
        stale.delete(earlier);
        return {
            ...itemOf(source, earlier.msgstr[0]!),
            comments: earlier.comments,
            extractedComments: [source.role, `Translated from: ${earlier.msgid.replaceAll("\n", " ")}`],
            flags: { fuzzy: true },
        };
    });
    return write(language, [...items, ...[...stale].map(item => ({ ...item, obsolete: true }))], old);
}
