/** Course files as people save them: the same course, or a message with file, line and cause. */
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { checkKinds } from "../../../../src/course/checks/registry";
import { readPackage, writePackage } from "../../../../src/course/format/packaging/course-package";
import { filesOf } from "../../../../src/course/format/file-tree";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { LIMITS } from "../../../../src/course/format/read/limits";
import {
    edit,
    inPage,
    inWindows1252,
    lessonOf,
    PARSED,
    pathOf,
    realCourse,
    rename,
    said,
    savings,
    SMALL,
    spellings,
    type Files,
} from "./saved";

const clean = parseCourse(realCourse(), checkKinds).course;

async function expectClean(files: Files, remarks: string[] = []): Promise<void> {
    expect(said(files)).toEqual(remarks);
    expect(parseCourse(files, checkKinds).course).toEqual(clean);
    expect(inPage(files)).toEqual(inPage(realCourse()));
    const opened = await readPackage(new Blob([await writePackage(files)]));
    expect(parseCourse(opened.files, checkKinds).course).toEqual(clean);
}

function saved(save: (text: string) => string | Uint8Array, names = PARSED, files = realCourse()): Files {
    for (const name of names) files.set(pathOf(files, name), save(files.get(pathOf(files, name)) as string));
    return files;
}

describe("encodings and spaces", () => {
    test.each(Object.entries(savings))("saved %s", (_name, save) => expectClean(saved(save)));

    test("Windows-1252 is read, with a note at the first line that needed the guess", () =>
        expectClean(
            saved(inWindows1252),
            ["checks.yaml:4", "lesson.md:12", "solve.sh:5", "part.yaml:2", "course.yaml:2"].map(
                place => `${place} note lesson.bad-encoding`,
            ),
        ));

    test("one line of Windows-1252 does not spoil the UTF-8 around it", () =>
        expectClean(
            saved(text => Buffer.concat([Buffer.from(text), inWindows1252("# ÄÖÜß\n")]), ["checks.yaml"]),
            ["checks.yaml:17 note lesson.bad-encoding"],
        ));

    test.each([
        ["Windows-1251", [0xcf, 0xf0, 0xe8, 0xe2, 0xe5, 0xf2]],
        ["Shift JIS", [0x82, 0xb1, 0x82, 0xf1, 0x82, 0xc9]],
        ["Mac Roman", [0x63, 0x61, 0x66, 0x8e]],
        ["a zero byte", [0x61, 0, 0x62]],
    ])("%s is a problem with its line", (_name, bytes) => {
        const save = (text: string) => Buffer.concat([Buffer.from(text), Buffer.from(bytes)]);
        expect(parseCourse(saved(save, ["lesson.md"]), checkKinds).problems).toEqual([
            expect.objectContaining({
                file: `${SMALL}/lesson.md`,
                line: 28,
                advice: expect.stringContaining("UTF-8") as string,
            }),
        ]);
        expect(said(saved(save, ["lesson.md"]))).toEqual(["lesson.md:28 lesson.bad-encoding"]);
    });

    test("lines keep their numbers behind empty lines at the top", () => {
        const files = edit(realCourse(), "lesson.md", "minutes: 8", "minutes: soon");
        expect(said(saved(text => `\n\n${text}`, ["lesson.md"], files))).toEqual(["lesson.md:9 lesson.bad-value"]);
    });

    test("files for the VM keep their bytes, and a script that cannot run there gets a note", () => {
        const start = { "a.txt": "\ufeffa\r\n", "b.txt": inWindows1252("é"), "run.sh": "#!/bin/sh\r\nls\r\n" };
        const files = realCourse();
        for (const [name, content] of Object.entries(start)) files.set(`${SMALL}/start/${name}`, content);
        expect(Object.fromEntries(filesOf(inPage(files)!.start))).toMatchObject(start);
        expect(said(files)).toEqual(["run.sh:1 note lesson.windows-script"]);
    });
});

describe("names", () => {
    test.each(Object.entries(spellings))("%s", (_name, spell) =>
        expectClean(PARSED.reduce((files, name) => rename(files, name, spell(name)), realCourse())),
    );

    test("Start/ and SOLUTION/", () =>
        expectClean(rename(rename(realCourse(), "start/", "Start/"), "solution/", "SOLUTION /")));

    test("a problem names the file as it was saved", () => {
        const files = rename(edit(realCourse(), "checks.yaml", "[write]", "[wrote]"), "checks.yaml", "Checks.yml");
        expect(said(files)).toEqual(["Checks.yml:10 lesson.unknown-need"]);
    });

    test("the standard name wins over another spelling; two other spellings are a problem", async () => {
        const second = (files: Files) => new Map([[`${SMALL}/checks.yml`, "a: ["], ...files]);
        await expectClean(second(realCourse()), ["checks.yml:1 note lesson.same-name"]);
        expect(said(second(rename(realCourse(), "checks.yaml", "Checks.yaml")))).toContain(
            "Checks.yaml:1 lesson.same-name",
        );
    });

    test.each(["lessons/1.txt", "constructor/a.js", "__proto__/a", "__proto__", "Lesson.MD", "checks.yml", ".env"])(
        "start/%s is a file like any other",
        name => {
            const files = realCourse().set(`${SMALL}/start/${name}`, "x");
            expect(filesOf(inPage(files)!.start).get(name)).toBe("x");
        },
    );
});

describe("what is no part of the course", () => {
    test.each([
        "02-images/01-small/start/.DS_Store",
        "02-images/01-small/start/THUMBS.DB",
        "02-images/01-small/start/Dockerfile:Zone.Identifier",
        "02-images/01-small/solution/._app.py",
        "02-images/01-small/prepare/desktop.ini",
        "02-images/01-small/prepare/~$notes.docx",
        "02-images/01-small/.ipynb_checkpoints/lesson.md",
        "02-images/.old/lesson.md",
        "__MACOSX/02-images/01-small/._lesson.md",
        "slides/week1.txt",
        "02-slides/week1.pptx",
        "02-images/01-videos/intro.mp4",
        "02-images/drafts/idea.md",
    ])("%s", path => expectClean(realCourse().set(`lessons/${path}`, "x")));

    test.each([
        ["02-images/02-next/lesson (1).md", "02-next:1 note lesson.left-out"],
        ["02-images/more/02-next/lesson.md", "lesson.md:1 note lesson.left-out"],
        ["03-no-part/lesson.md", "lesson.md:1 lesson.left-out"],
    ])("%s is not left out silently", (path, remark) =>
        expectClean(realCourse().set(`lessons/${path}`, "x"), [remark]),
    );
});

describe("limits", () => {
    const opened = (files: Record<string, unknown>) =>
        readPackage(new Blob([gzipSync(JSON.stringify({ format: "drydock-course", version: 1, files }))]));

    test.each([
        [
            "a long lesson",
            { "01-a/01-b/Lesson.md": "x".repeat(LIMITS.parsedFile + 1) },
            /Lesson\.md has 251 kB.* 250 kB/,
        ],
        ["deep folders", { [`${"a/".repeat(33)}b`]: "" }, /more than 32 folders/],
        [
            "many files",
            Object.fromEntries(Array.from({ length: LIMITS.files + 1 }, (_, index) => [`f${index}`, ""])),
            /f10000 .* 10000 files/,
        ],
    ])("a package with %s is refused", async (_name, files, words) => {
        await expect(opened(files)).rejects.toMatchObject({
            code: "course.too-large",
            message: expect.stringMatching(words) as string,
        });
    });

    test("variables that would multiply a lesson's size", () => {
        const long = "x".repeat(100_000);
        const files = edit(
            realCourse(),
            "lesson.md",
            "minutes: 8",
            `minutes: 8\nvars: { a: { choose: [${long}, ${long}] } }`,
        );
        files.set(`${SMALL}/start/a.txt`, "{{a}}".repeat(10_000));
        expect(said(files)).toEqual(["lesson.md:8 lesson.too-large"]);
        expect(lessonOf(files)).toBeUndefined();
    });
});
