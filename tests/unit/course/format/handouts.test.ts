import { expect, test } from "vitest";
import { checkKinds } from "../../../../src/course/checks/registry";
import { readPackage, writePackage } from "../../../../src/course/format/packaging/course-package";
import { picturePath } from "../../../../src/course/format/lesson-address";
import { renderMarkdown } from "../../../../src/course/format/markdown/markdown";
import { packCourse } from "../../../../src/course/format/packaging/pack-course";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { isDownloadable } from "../../../../src/web/offline/paths";
import { edit, realCourse, said, SMALL } from "./saved";

const PDF = Uint8Array.from([...Buffer.from("%PDF-1.7\n"), 0xff, 0, 0xfe]);

const linked = (address: string, name: string, content: string | Uint8Array = PDF) =>
    edit(realCourse(), "lesson.md", "Welcome", `[Read this](${address}).`).set(`${SMALL}/${name}`, content);

test.each([
    ["notes.pdf", "notes.pdf", "notes.pdf"],
    ["./more/Notes.PDF#page=2", "more/Notes.PDF", "Notes.PDF"],
    ["Week%201.pdf", "Week 1.pdf", "Week 1.pdf"],
    ["<Übung 100%.pdf>", "U\u0308bung 100%.pdf", "Übung 100%.pdf"],
])("the link %s leads to the handout, also in a package", async (address, name, download) => {
    const files = linked(address, name).set(`${SMALL}/answers.pdf`, PDF);
    expect(said(files)).toEqual([]);
    const { publication } = packCourse(files, checkKinds);
    expect(publication.unused).toEqual([`${SMALL}/answers.pdf`]);
    const opened = await readPackage(new Blob([await writePackage(publication.files)]));
    const html = renderMarkdown(`[a](${address})`, { picture: path => picturePath("images/small", path) });
    const href = /href="([\w./-]+)"/.exec(html)![1]!;
    expect(html).toContain(`download="${download}"`);
    expect(packCourse(opened.files, checkKinds).files.get(href)).toEqual(PDF);
    expect(isDownloadable(href)).toBe(true);
});

test("a hint may link one", () => {
    const files = edit(realCourse(), "checks.yaml", "[one,", '["[Read](a.pdf)",').set(`${SMALL}/a.pdf`, PDF);
    expect(packCourse(files, checkKinds).files.get("lessons/images/small/a.pdf")).toEqual(PDF);
});

test.each([
    ["notes.pdf", "Notes.pdf", PDF, 'Did you mean "Notes.pdf"?'],
    ["notes.pdf", "notes.pdf", "<html>", "Export it as a PDF"],
    ["../notes.pdf", "notes.pdf", PDF, "beside lesson.md"],
    ["/notes.pdf", "notes.pdf", PDF, "beside lesson.md"],
    ["solution/notes.pdf", "solution/notes.pdf", PDF, "beside lesson.md"],
])("%s with the file %s is a problem", (address, name, content, advice) => {
    expect(parseCourse(linked(address, name, content), checkKinds).problems).toMatchObject([
        { line: 12, advice: expect.stringContaining(advice) as string },
    ]);
});
