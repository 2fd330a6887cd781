/** A translation that cannot stand for its English fails. A message that has none yet is only shown in English. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { CATALOGS, translatedItems } from "../../../src/hosting/server/catalog-build";
import { byLanguage, languageTag } from "../../../src/shared/i18n/best-language";
import { extract, extractAll } from "../../translations/extract";
import { differences } from "../../translations/syntax";

test("every message in the source is a literal whose placeholders have values", () => {
    const { messages, problems } = extractAll(join(import.meta.dirname, "../../.."));
    expect(problems).toEqual([]);
    expect(messages.length).toBeGreaterThan(1_000);
});

const names = readdirSync(CATALOGS).filter(name => name.endsWith(".po"));

test.each(names)("the translations in %s keep their placeholders, tags and code", name => {
    expect(languageTag(basename(name, ".po")), "the file's name must be a language tag").toBeDefined();
    const items = translatedItems(readFileSync(join(CATALOGS, name), "utf8"));
    expect(items.flatMap(({ msgid, msgstr }) => differences(msgid, msgstr[0]!).map(why => `${msgid}: ${why}`))).toEqual(
        [],
    );
});

test.each([
    ["Open {name}.", "Abre {nombre}.", "placeholders"],
    ["Open {name}.", "Abre '{name}'.", "placeholders"],
    ["Open {name}.", "Abre {name.", "not ICU"],
    ["Press <b>Check</b>.", "Pulsa Comprobar.", "tags"],
    ["Press <b>Check</b>.", "Pulsa </b>Comprobar<b>.", "not ICU"],
    ["Run `docker ps`.", "Ejecuta `docker rm`.", "code"],
    ["{on, select, true {On} other {Off}}", "{on, select, sí {Sí} other {No}}", "select cases"],
])("%s cannot become %s", (english, translation, reason) => {
    expect(differences(english, translation).join()).toContain(reason);
});

test("a catalog that Weblate has named gets a tag that Intl accepts", () => {
    const files = { "./es.po": 1, "./pt_BR.po": 2, "./zh_Hant.po": 3, "./es copy.po": 4 };
    expect(Object.fromEntries(byLanguage(files))).toEqual({ es: 1, "pt-BR": 2, "zh-Hant": 3 });
});

test("an obsolete entry is not shown, and its flags go with it", () => {
    const po = [
        'msgid ""\nmsgstr ""',
        '#, fuzzy\n#~ msgid "Old"\n#~ msgstr "Viejo"',
        'msgid "Run"\nmsgstr "Ejecutar"',
        '#~ msgctxt "button"\n#~ msgid "Run"\n#~ msgstr "Correr"',
    ];
    expect(translatedItems(po.join("\n\n")).map(({ msgstr }) => msgstr[0])).toEqual(["Ejecutar"]);
});

test("a language has its own plural forms", () => {
    expect(differences("{n, plural, one {# step} other {# steps}}", "{n, plural, other {# 个步骤}}")).toEqual([]);
});

test("a call that cannot be extracted or formatted is reported with its line", () => {
    const source =
        'import { t } from "../i18n/translate";\nt("A {b}.", { c });\nt(`A ${b}.`);\nt("Run", undefined, "button");';
    expect(extract("a.ts", source)).toEqual({
        messages: [{ id: "Run", context: "button", file: "a.ts" }],
        problems: [
            "a.ts:2: The placeholders are (b), but the values are (c).",
            "a.ts:3: A message and its context must be string literals.",
        ],
    });
});
