/** Turns the page's catalogs, the PO files in src/web/locales, into what the page and embed.js load. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { parsePo, type PoItem } from "pofile-ts";
import type { Plugin } from "vite";

// No imports of our own here: vite.config.ts loads this file directly.
export const CATALOGS = resolve(import.meta.dirname, "../../web/locales");

/** An obsolete entry with its comments. The parser takes some of them for live ones. */
const OBSOLETE = /^(#[^\n]*\n)*#~.*/gm;

/** As in gettext, a translation that is marked fuzzy is not shown. */
export const translatedItems = (text: string): PoItem[] =>
    parsePo(text.replace(/^\uFEFF/, "").replace(OBSOLETE, "")).items.filter(
        item => item.msgstr[0] && !item.flags.fuzzy,
    );

const entryOf = ({ msgctxt, msgid, msgstr }: PoItem): [string, string] => [
    msgctxt === null ? msgid : `${msgctxt}\u0004${msgid}`,
    msgstr[0]!,
];

/** The translations of the messages in these files or folders, by language. */
export const labelsOf = (...paths: string[]): Record<string, Record<string, string>> =>
    Object.fromEntries(
        readdirSync(CATALOGS)
            .filter(name => name.endsWith(".po"))
            .map(name => {
                const items = translatedItems(readFileSync(join(CATALOGS, name), "utf8"));
                const own = items.filter(({ references }) => paths.some(path => references.join(" ").includes(path)));
                return [basename(name, ".po").replaceAll("_", "-"), Object.fromEntries(own.map(entryOf))];
            }),
    );

/** The few messages of embed.js. They are part of it, since it loads nothing before a sandbox starts. */
export const embedLabels = (): Record<string, Record<string, string>> => labelsOf("src/web/embed/");

export const catalogs = (): Plugin => ({
    name: "drydock-catalogs",
    transform: {
        filter: { id: /\.po$/ },
        handler: text => ({
            code: `export default JSON.parse(${JSON.stringify(JSON.stringify(translatedItems(text).map(entryOf)))});`,
            map: { mappings: "" },
        }),
    },
});
