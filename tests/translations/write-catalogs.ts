/** `npm run messages [language…]`: brings the page's catalogs up to date with the source, and starts the named ones. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { createItem, stringifyPo, type PoItem } from "pofile-ts";
import { readPo } from "../../src/course/format/translation/po-files";
import { languageTag } from "../../src/shared/i18n/best-language";
import { messageKey } from "../../src/shared/i18n/translate";
import { extractAll, type Extracted } from "./extract";

const root = join(import.meta.dirname, "../..");
const folder = join(root, "src/web/locales");

/** A translation whose English is gone is dropped; git and translation memories still have it. */
function updated(old: readonly PoItem[], messages: readonly Extracted[]): PoItem[] {
    const live = old.filter(({ obsolete }) => !obsolete);
    const known = new Map(live.map(item => [messageKey({ id: item.msgid, context: item.msgctxt ?? undefined }), item]));
    const items = new Map<string, PoItem>();
    for (const message of messages) {
        const key = messageKey(message);
        const item = items.get(key) ?? {
            ...(known.get(key) ?? {
                ...createItem(),
                msgid: message.id,
                msgctxt: message.context ?? null,
                msgstr: [""],
            }),
            references: [] as string[],
        };
        if (!item.references.includes(message.file)) item.references.push(message.file);
        items.set(key, item);
    }
    return [...items.values()];
}

const { messages, problems } = extractAll(root);
for (const problem of problems) console.error(problem);
if (problems.length > 0) process.exit(1);

function write(name: string, language: string, old: ReturnType<typeof readPo>): PoItem[] {
    const items = updated(old.items, messages);
    const headers = { ...old.headers, Language: language, "Content-Type": "text/plain; charset=UTF-8" };
    const filled = Object.fromEntries(Object.entries(headers).filter(([, value]) => value));
    writeFileSync(
        join(folder, name),
        stringifyPo({ ...old, headers: filled, headerOrder: [], items }, { foldLength: 0 }),
    );
    return items;
}

// Weblate starts a language from it
write("messages.pot", "", readPo(""));

// an existing file keeps its name, such as Weblate's pt_BR.po
const names = new Map([
    ...Intl.getCanonicalLocales(process.argv.slice(2).map(name => languageTag(name) ?? name)).map(
        (tag): [string, string] => [tag, `${tag}.po`],
    ),
    ...readdirSync(folder).flatMap((name): [string, string][] => {
        const tag = name.endsWith(".po") && languageTag(basename(name, ".po"));
        return tag ? [[tag, name]] : [];
    }),
]);
for (const [language, name] of names) {
    const path = join(folder, name);
    const items = write(name, language, readPo(existsSync(path) ? readFileSync(path, "utf8") : ""));
    const missing = items.filter(({ msgstr, flags }) => !msgstr[0] || flags.fuzzy).length;
    console.log(`${language}: ${items.length} messages, ${missing} to translate`);
}
