import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { readLessons } from "../../../src/authoring/read-lessons";
import { translate } from "../../../src/cli/commands/translate";
import { checkKinds } from "../../../src/course/checks/registry";
import { packCourse } from "../../../src/course/format/packaging/pack-course";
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
