import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { readLessons } from "../../../src/authoring/read-lessons";
import { translate } from "../../../src/cli/commands/translate";
import { checkKinds } from "../../../src/course/checks/registry";
import { packCourse } from "../../../src/course/format/packaging/pack-course";
import { entriesOf, updatedPo } from "../../../src/course/format/translation/po-files";
import { root } from "../../../src/shared/node/project";

const LESSON = "01-containers/02-lifecycle";
let folder: string;
let po: string;

beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "drydock-translate-"));
    po = join(folder, LESSON, "translations/fr.po");
    const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
    onTestFinished(() => {
        log.mockRestore();
        rmSync(folder, { recursive: true });
    });
    for (const path of ["01-containers/part.yaml", LESSON])
        cpSync(join(root, "lessons", path), join(folder, path), { recursive: true });
});

const run = () => translate.run(["fr", "--course", folder]);
const edit = (path: string, from: string | RegExp, to: string) =>
    writeFileSync(path, readFileSync(path, "utf8").replace(from, to));

test("a second run keeps what was translated, and students get it", async () => {
    await run();
    edit(po, /(#\. title\nmsgid .*\nmsgstr )""/, '$1"La vie"');
    const filled = readFileSync(po, "utf8");
    await run();
    expect(readFileSync(po, "utf8")).toBe(filled);
    const { files } = packCourse(await readLessons(folder), checkKinds);
    expect(files.get("lessons/containers/lifecycle/translations/fr.json")).toContain("La vie");
});

test("the template has the entries without translations, and is not published", async () => {
    await run();
    const untranslated = readFileSync(po, "utf8").replace('"Language: fr\\n"\n', "");
    edit(po, /(#\. title\nmsgid .*\nmsgstr )""/, '$1"La vie"');
    await translate.run(["fr", "--template", "--course", folder]);
    expect(readFileSync(join(folder, LESSON, "translations/messages.pot"), "utf8")).toBe(untranslated);
    const { files } = packCourse(await readLessons(folder), checkKinds);
    expect([...files].filter(file => /messages\.pot|msgid/.test(file.join()))).toEqual([]);
});

test.each([
    ["after a live entry", 'msgid "Hi"\nmsgstr "Salut"\n\n#~ msgctxt "label"\n#~ msgid "Hi"\n#~ msgstr "Vieux"\n'],
    ["without a context", 'msgid "Hi"\nmsgstr "Salut"\n\n#~ msgid "Hi"\n#~ msgstr "Vieux"\n'],
    [
        "with its earlier source",
        'msgid "Hi"\nmsgstr "Salut"\n\n#~| msgid ""\n#~| "Ho"\n#~ msgid "Hi"\n#~ msgstr "Vieux"\n',
    ],
])("an obsolete entry %s is neither read nor preferred", (_, entries) => {
    const content = `msgid ""\nmsgstr ""\n\n${entries}`;
    expect(entriesOf(content)).toEqual([{ text: "Hi", translation: "Salut", fuzzy: false }]);
    const updated = updatedPo(content, "fr", [{ text: "Hi", role: "title" }], () => undefined);
    expect(entriesOf(updated)).toEqual(entriesOf(content));
});

test("a malformed file is left as it is", async () => {
    await run();
    edit(po, /(#\. title\nmsgid .*\nmsgstr )""/, "$1La vie");
    const typed = readFileSync(po, "utf8");
    await expect(run()).rejects.toMatchObject({ code: "translate.malformed" });
    expect(readFileSync(po, "utf8")).toBe(typed);
});

test("a remix gets the translations of its lessons and of their terms", async () => {
    rmSync(join(folder, LESSON), { recursive: true });
    writeFileSync(join(folder, "remix.yaml"), "from: drydock\n");
    writeFileSync(
        join(folder, "01-containers/part.yaml"),
        "id: mine\ntitle: Mine\nsummary: Mine.\nlessons: [containers/lifecycle]\n",
    );
    const { files } = packCourse(await readLessons(folder), checkKinds);
    expect(files.get("lessons/containers/lifecycle/translations/es.json")).toContain("contenedor");
    expect(files.get("lessons/glossary.es.json")).toContain("contenedor");
});
