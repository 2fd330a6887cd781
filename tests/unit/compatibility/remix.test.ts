/** PO files and remixes. Both are tied to their source's text, by keys and by fingerprints. */
import { readFileSync } from "node:fs";
import { parsePo } from "pofile-ts";
import { expect, test } from "vitest";
import { readLessons } from "../../../src/authoring/read-lessons";
import { checkKinds } from "../../../src/course/checks/registry";
import { lessonPath } from "../../../src/course/format/lesson-address";
import { packCourse } from "../../../src/course/format/packaging/pack-course";
import { readPacked } from "../../../src/course/format/packaging/packed-course";
import { unpackLesson } from "../../../src/course/format/packaging/unpack-lesson";
import { languageOfPath } from "../../../src/course/format/translation/paths";
import { fixture, releasesWith } from "./releases";

/** As a site has it. */
async function published(folder: string) {
    const { files, problems: all } = packCourse(await readLessons(folder), checkKinds);
    const packed = readPacked(JSON.parse(files.get(lessonPath("basics/first")) as string));
    const spanish = [...files].flatMap(([path, text]) => (languageOfPath(path) === "es" ? [text] : [])).join();
    // a later rule may add a note, but none about the fingerprint
    const problems = all.filter(({ note, code }) => !note || code.startsWith("lesson.original-"));
    return { problems, lesson: unpackLesson(packed, checkKinds, "student")!, spanish };
}

test.each(releasesWith("translated"))("students get every entry of the PO files of %s", async release => {
    const { problems, lesson, spanish } = await published(fixture(release, "translated"));
    const texts = ["", "01-basics/", "01-basics/01-first/"]
        .flatMap(
            folder => parsePo(readFileSync(fixture(release, `translated/${folder}translations/es.po`), "utf8")).items,
        )
        .flatMap(({ msgctxt, msgstr }) => (msgctxt ? [] : msgstr));
    expect(texts.length).toBeGreaterThan(20);
    expect(texts.filter(text => !spanish.includes(JSON.stringify(text)))).toEqual([]);
    expect(lesson.steps[2]!.expect[0]!.spec).toMatchObject({ accept: ["image", "imagen"] });
    expect(problems).toEqual([]);
});

test.each(releasesWith("remix"))("a remix of %s has its changes, and its fingerprint still matches", async release => {
    const { problems, lesson, spanish } = await published(fixture(release, "remix"));
    expect(lesson.steps).toMatchObject([
        {
            id: "run",
            prose: "Run the container from the lecture.",
            points: 5,
            solve: ["docker run --name hello busybox true"],
            expect: [{ kind: "container" }],
        },
        { id: "name" },
    ]);
    expect(spanish).toContain("¡Answer in one word.");
    expect(problems).toEqual([]);
});
