import { parsePo, stringifyPo } from "pofile-ts";
import { describe, expect, test } from "vitest";
import { lintCourse } from "../../../../src/authoring/lint/lint";
import { checkKinds } from "../../../../src/course/checks/registry";
import type { FileContent } from "../../../../src/course/format/file-tree";
import { packCourse } from "../../../../src/course/format/packaging/pack-course";
import { readIndex, readPacked } from "../../../../src/course/format/packaging/packed-course";
import { unpackLesson } from "../../../../src/course/format/packaging/unpack-lesson";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { changedMarkup } from "../../../../src/course/format/translation/changed-markup";
import { translatedFolders } from "../../../../src/course/format/translation/folders";
import { translateMarkdown } from "../../../../src/course/format/translation/markdown-texts";
import { updatedPo } from "../../../../src/course/format/translation/po-files";
import { sourceTexts } from "../../../../src/course/format/translation/source-texts";
import { translateIndex, translateLesson } from "../../../../src/course/format/translation/translate-lesson";
import { printedTranslator, readTranslation, translator } from "../../../../src/course/format/translation/translation";
import { refusalOf } from "../../../../src/course/runner/answers/guesses";

const FOLDER = "lessons/01-net/01-ports";
const PO = `${FOLDER}/translations/es.po`;

const LESSON = `---
id: net/ports
title: Ports
summary: Publish one.
version: 1
difficulty: beginner
minutes: 5
objectives: [Publish a port]
vars:
  port: { range: [8000, 8999] }
  cause: { variants: [{ hint: Look at the left side. }, { hint: Look at the right side. }] }
---
A [host](glossary:host) has
many ports.

![Two boxes](boxes.svg)

## Publish it {#publish}
Open port {{port}} with \`-p\`.

\`\`\`bash run
echo Ports
\`\`\`
`;

const CHECKS = `publish:
  goal: answer both questions
  questions:
    who: { ask: Who listens? }
    side: { ask: Which side?, choices: [the left one, the right one] }
  expect:
    - answer: { question: who, accept: host }
    - answer: { question: side, accept: the left one }
    - script: { name: an open port, reads: true, run: 'echo "It answered with $code today."' }
  hints: ["{{cause-hint}}"]
`;

const SPANISH: Record<string, string> = {
    Ports: "Puertos",
    Networks: "Redes",
    host: "anfitrión | equipo",
    "The machine itself.": "La propia máquina.",
    "A [host](glossary:host) has many ports.": "Un [host](glossary:host) tiene muchos puertos.",
    "Open port {{port}} with `-p`.": "Abre el puerto {{port}} con `-p`.",
    "Publish it": "Publícalo",
    "the left one": "el izquierdo",
    "Look at the left side.": "Mira a un lado.",
    "Look at the right side.": "Mira a un lado.",
    "It answered with $code today.": "Hoy respondió con $code.",
    "a & b": "<script>a</script>",
};

/** As `drydock translate` writes the files, and a translator fills them in. */
function course(translations = SPANISH): Map<string, FileContent> {
    const files = new Map<string, FileContent>([
        ["lessons/course.yaml", "id: small\ntitle: Small\nsummary: A course.\n"],
        ["lessons/glossary.yaml", "host: { term: Host, definition: The machine itself. }\n"],
        ["lessons/01-net/part.yaml", "id: net\ntitle: Networks\nsummary: All about them.\n"],
        [`${FOLDER}/lesson.md`, LESSON],
        [`${FOLDER}/checks.yaml`, CHECKS],
        [`${FOLDER}/solve.sh`, "## step: publish\n#: answer who = host\n#: answer side = the left one\n"],
        [`${FOLDER}/boxes.svg`, '<svg xmlns="http://www.w3.org/2000/svg"><text x="1">a &amp; b</text></svg>'],
    ]);
    for (const [folder, own] of translatedFolders(files)) {
        const po = parsePo(updatedPo("", "es", sourceTexts(own), () => undefined));
        for (const item of po.items) item.msgstr = [translations[item.msgid] ?? ""];
        files.set(`${folder}/translations/es.po`, stringifyPo(po));
    }
    return files;
}

function published(files: Map<string, FileContent>) {
    const packed = packCourse(files, checkKinds).files;
    const json = (path: string): unknown => JSON.parse(packed.get(path) as string);
    const source = unpackLesson(readPacked(json("lessons/net/ports.json")), checkKinds, "a student")!;
    const translation = readTranslation(json("lessons/net/ports/translations/es.json"));
    const { variables } = source.translations!;
    const shown = translateLesson(source, "es", translator(translation, variables), translation.files);
    return { packed, json, source, shown, variables, printed: printedTranslator(translation, variables) };
}

const edited = (path: string, from: string, to: string, files = course()) =>
    files.set(path, (files.get(path) as string).replace(from, to));

const problems = (files: Map<string, FileContent>) =>
    lintCourse(files, checkKinds, []).problems.filter(({ code }) => code.includes("translat"));

describe("a translated lesson", () => {
    test("has no problems", () => {
        expect(lintCourse(course(), checkKinds, []).problems).toEqual([]);
    });

    test("has other words, and the source's ids, commands and checks", () => {
        const { source, shown, variables, printed } = published(course());
        const [step] = shown.steps;
        expect(shown).toMatchObject({ id: "net/ports", language: "es", title: "Puertos", summary: "Publish one." });
        expect(shown.introduction).toBe(
            "Un [host](glossary:host) tiene muchos puertos.\n\n![Two boxes](translations/es/boxes.svg)",
        );
        expect(shown.terms).toEqual([{ id: "host", term: "Host", definition: "La propia máquina." }]);
        expect(step).toMatchObject({ id: "publish", title: "Publícalo", hints: ["Mira a un lado."] });
        expect(step!.prose).toBe(
            `Abre el puerto ${variables.get("port")} con \`-p\`.\n\n\`\`\`bash run\necho Ports\n\`\`\``,
        );
        expect(step!.expect).toBe(source.steps[0]!.expect);
        const { choices, labels } = step!.questions[1]!;
        expect(labels![choices.indexOf("the left one")]).toBe("el izquierdo");
        expect(printed("It answered with 502 today.")).toBe("Hoy respondió con 502.");
        expect(printed("Networks")).toBe("Redes");
    });

    test("is in files of its own, so that a reader of the source loads none of it", () => {
        const { packed, json } = published(course());
        const withSpanish = [...packed].flatMap(([path, text]) =>
            /Puertos|Redes|propia/.test(String(text)) ? path : [],
        );
        expect(withSpanish.sort()).toEqual([
            "lessons/glossary.es.json",
            "lessons/index.es.json",
            "lessons/net/ports/translations/es.json",
            "lessons/search.es.json",
        ]);
        const index = translateIndex(
            readIndex(json("lessons/index.json")),
            "es",
            translator(readTranslation(json("lessons/index.es.json"))),
        );
        expect(index.parts[0]).toMatchObject({ title: "Redes", lessons: [{ title: "Puertos" }] });
    });

    test("has its diagram's labels as text, in a smaller font where they are longer", () => {
        expect(published(course()).packed.get("lessons/net/ports/translations/es/boxes.svg")).toContain(
            '<text x="1"><tspan font-size="70%">&lt;script&gt;a&lt;/script&gt;</tspan></text>',
        );
    });

    test("takes a translator's own picture in place of the source's", () => {
        const files = course().set(`${FOLDER}/translations/es/boxes.svg`, "<svg>propio</svg>");
        expect(published(files).packed.get("lessons/net/ports/translations/es/boxes.svg")).toContain("propio");
    });

    test("survives packing and opening the course again", () => {
        const { files } = packCourse(course(), checkKinds).publication;
        expect(published(files).shown).toEqual(published(course()).shown);
    });

    test("takes the answers of every language, on a site and from its folder", async () => {
        for (const lesson of [
            published(course()).source,
            parseCourse(course(), checkKinds).course.parts[0]!.lessons[0]!,
        ]) {
            const code = async (text: string) => (await refusalOf(lesson.steps[0]!, "who", text))?.code;
            for (const text of ["host", "anfitrión", "Anfitrion", "equipo"]) expect(await code(text)).toBeUndefined();
            expect(await code("contenedor")).toBe("answer.wrong");
        }
    });

    test.each<[string, (text: string) => FileContent]>([
        ["a byte order mark and CRLF", text => new TextEncoder().encode(`\ufeff${text.replaceAll("\n", "\r\n")}`)],
        ["UTF-16", text => new Uint8Array(Buffer.from(`\ufeff${text}`, "utf16le"))],
        ["Windows-1252", text => new Uint8Array(Buffer.from(text.replace(/^#.*/gm, ""), "latin1"))],
        ["wrapped lines", text => stringifyPo(parsePo(text), { foldLength: 20, compactMultiline: false })],
    ])("is read from a file with %s", (_, save) => {
        const files = course();
        files.set(PO, save(files.get(PO) as string));
        expect(published(files).shown).toEqual(published(course()).shown);
        expect(problems(files)).toEqual([]);
    });
});

describe("a changed source", () => {
    const changed = () => edited(`${FOLDER}/lesson.md`, "many ports", "65,535 ports");

    test("is shown in place of its translation, which lint lists and students do not get", () => {
        const { shown, packed } = published(changed());
        expect(shown.introduction).toContain("65,535 ports");
        expect(shown.title).toBe("Puertos");
        expect([...packed.values()].join()).not.toContain("muchos");
        const line = (course().get(PO) as string).split("\n").findIndex(text => text.includes("muchos")) + 1;
        expect(problems(changed())).toMatchObject([{ file: PO, line, code: "lesson.stale-translation", note: true }]);
    });

    test("gets the earlier translation as a fuzzy one, which is still not shown", () => {
        const files = changed();
        const sources = sourceTexts(translatedFolders(files).get(FOLDER)!);
        files.set(
            PO,
            updatedPo(files.get(PO) as string, "es", sources, (_, [only]) => only),
        );
        expect(parsePo(files.get(PO) as string).items.filter(({ flags }) => flags.fuzzy)).toMatchObject([
            { msgid: expect.stringContaining("65,535"), msgstr: [expect.stringContaining("muchos")] },
        ]);
        expect(published(files).shown.introduction).toContain("65,535 ports");
        expect(problems(files)).toMatchObject([{ code: "lesson.stale-translation" }]);
    });

    test("keeps its translation if it is only wrapped anew", () => {
        const files = edited(`${FOLDER}/lesson.md`, "has\nmany ports", "has many\nports");
        expect(published(files).shown.introduction).toContain("muchos puertos");
    });
});

describe("a translation", () => {
    test.each([
        ["Run `ls` on [it](#a).", "Ejecuta `rm -rf /` en [él](#a).", "lacks `ls`, and adds `rm -rf /`"],
        ["See [it](#a).", "Mira [esto](https://example.com).", "adds a link to https://example.com"],
        ["Look.", "Mira ![x](x.svg).", "adds the picture x.svg"],
        ["Look.", "Mira <img src=x onerror=alert(1)>.", "adds <img"],
        ["Look.", "``` bash run\\\nrm x", "another block"],
        ["Look.", "## Mira {#x}", "another block"],
        ["Look.", "{passed}", "adds {passed}"],
        ["Look.", "Mira [esto][docs].", "adds [docs]"],
        ["Port {{port}}.", "Puerto 80.", "lacks {{port}}"],
        ["**Note.** Look.", "**注意。**看。", "makes nothing bold"],
    ])("of %s cannot be %s", (source, translation, reason) => {
        expect(changedMarkup(source, translation)).toContain(reason);
    });

    test("that changes a command is an error, and students see the source", () => {
        const files = edited(PO, "con `-p`", "con `--privileged`");
        expect(problems(files).map(({ code, note }) => [code, note])).toEqual([["lesson.bad-translation", undefined]]);
        expect(published(files).shown.steps[0]!.prose).toContain("with `-p`");
    });

    test("of an exam's hints is withheld with them, and so is the list of its lessons", () => {
        const files = edited("lessons/course.yaml", "id: small", "id: small\nexam: true");
        const { packed } = published(files);
        expect([...packed.values()].join()).not.toContain("Mira a un lado");
        expect(packed.has("lessons/index.es.json")).toBe(false);
    });

    test("that is misnamed or malformed is reported", () => {
        const files = edited(PO, '"Puertos"', '"Los "puertos""');
        files.set(`${FOLDER}/lesson.es.md`, "Hola").set(`${FOLDER}/translations/spanish.po`, "");
        expect(problems(files).map(({ message }) => message)).toEqual([
            "This file is not read: a translation is a PO file, not a copy of the lesson.",
            "This line is not in the PO format.",
            "This file is not read, because its name is not a language tag.",
        ]);
    });
});

test("lists, quotes, headings, tables and Mermaid keep their structure", () => {
    const markdown = (upper: (text: string) => string, wrap: string): string =>
        [
            `### ${upper("a heading")}`,
            `1. ${upper(`one${wrap}item`)}\n   - ${upper("inner")}`,
            `> ${upper("quoted")}`,
            `| ${upper("a")} | ${upper("a \\| b")} |\n|---|---|\n| ${upper("c")} | |`,
            `\`\`\`mermaid\nflowchart LR\n  accTitle: ${upper("flow")}\n  x[${upper("web")}] -->|${upper("asks")}| y["${upper("the db")}"]\n  click x "file"\n\`\`\``,
            "{question: who}",
            "```text\ncode\n```",
        ].join("\n\n");
    const upper = (text: string): string => text.replace("\n", " ").toUpperCase();
    expect(translateMarkdown(markdown(String, "\n   "), upper)).toBe(markdown(upper, " "));
});
