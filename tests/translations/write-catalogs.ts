/** `npm run messages [language…]`: brings the page's catalogs up to date with the source, and starts the named ones. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { createItem, parsePo, stringifyPo, type PoItem } from "pofile-ts";
import { messageKey } from "../../src/shared/i18n/translate";
import { extractAll, type Extracted } from "./extract";

const root = join(import.meta.dirname, "../..");
const folder = join(root, "src/web/locales");

/** A translation whose English is gone is dropped; git and translation memories still have it. */
function updated(old: readonly PoItem[], messages: readonly Extracted[]): PoItem[] {
    const known = new Map(old.map(item => [messageKey({ id: item.msgid, context: item.msgctxt ?? undefined }), item]));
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
            obsolete: false,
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

const existing = readdirSync(folder).flatMap(name => (name.endsWith(".po") ? [basename(name, ".po")] : []));
for (const language of new Set([...existing, ...Intl.getCanonicalLocales(process.argv.slice(2))])) {
    const path = join(folder, `${language}.po`);
    const old = parsePo(existsSync(path) ? readFileSync(path, "utf8") : "");
    const items = updated(old.items, messages);
    const headers = { ...old.headers, Language: language, "Content-Type": "text/plain; charset=UTF-8" };
    const filled = Object.fromEntries(Object.entries(headers).filter(([, value]) => value));
    writeFileSync(path, stringifyPo({ ...old, headers: filled, headerOrder: [], items }, { foldLength: 0 }));
    const missing = items.filter(({ msgstr, flags }) => !msgstr[0] || flags.fuzzy).length;
    console.log(`${language}: ${items.length} messages, ${missing} to translate`);
}
