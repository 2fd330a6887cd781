import { rmSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { chooseWithHidden } from "../../../../../src/authoring/solve/hidden-checks";
import { checkKinds } from "../../../../../src/course/checks/registry";
import { lintedKinds } from "../../../../../src/course/checks/reference/remarks";
import { parseCourse } from "../../../../../src/course/format/parse/parse";
import { FOLDER, folderWith, tinyCourse } from "../../../classroom/grades/tiny-course";

const HIDDEN = `${FOLDER}/hidden.yaml`;

function parsed(changes: Record<string, string | Uint8Array | undefined> = {}, kinds = checkKinds) {
    const files = Object.entries({ ...tinyCourse, ...changes }).flatMap(([path, text]) =>
        text === undefined ? [] : [[`lessons/${path}`, text] as const],
    );
    const { course, problems } = parseCourse(new Map(files), kinds);
    return { lesson: course.parts[0]!.lessons[0]!, problems };
}

test("hidden checks get the student's values, and change nothing else in the lesson", () => {
    const { lesson, problems } = parsed();
    expect(problems.filter(({ note }) => !note)).toEqual([]);
    expect(JSON.stringify(lesson.steps[1]!.hidden!.expect)).toMatch(/Hello \d{4}/);
    delete lesson.steps[1]!.hidden;
    expect(lesson).toStrictEqual(parsed({ [HIDDEN]: undefined }).lesson);
});

test.each([
    ["gret:\n  expect: [script: { name: a, run: b }]", "lesson.unknown-step"],
    ["greet:\n  expect: [scrip: { name: a, run: b }]", "lesson.unknown-check"],
    ["greet:\n  points: 3\n  expect: [script: { name: a, run: b }]", "lesson.unknown-field"],
    ["- greet", "lesson.bad-value"],
])("%j is a mistake", (text, code) => {
    const found = parsed({ [HIDDEN]: text }).problems.filter(({ note }) => !note);
    expect(found).toMatchObject([{ file: `lessons/${HIDDEN}`, code }]);
});

const ACCENTED = tinyCourse[HIDDEN]!.replace("Hello {{desk}}", "Grüß {{desk}}");

test("a byte order mark and CRLF change nothing", () => {
    const { lesson, problems } = parsed({ [HIDDEN]: `\ufeff${ACCENTED.replaceAll("\n", "\r\n")}` });
    expect(problems.filter(({ note }) => !note)).toEqual([]);
    expect(lesson.steps[1]!.hidden).toEqual(parsed({ [HIDDEN]: ACCENTED }).lesson.steps[1]!.hidden);
});

test.each([
    ["Windows-1252", Buffer.from(ACCENTED, "latin1")],
    ["UTF-16", Buffer.from(`\ufeff${ACCENTED}`, "utf16le")],
])("it may be saved in %s", (_, bytes) => {
    expect(parsed({ [HIDDEN]: bytes }).lesson).toEqual(parsed({ [HIDDEN]: ACCENTED }).lesson);
});

test.each(["hidden.yml", "Hidden.yaml", "hidden.yaml.txt"])("it may be called %s", name => {
    expect(parsed({ [HIDDEN]: undefined, [`${FOLDER}/${name}`]: tinyCourse[HIDDEN] }).lesson).toEqual(parsed().lesson);
});

test("outside a challenge the file is only a note, whatever it holds", () => {
    const lesson = tinyCourse[`${FOLDER}/lesson.md`]!.replace("challenge: true\n", "");
    const { problems } = parsed({ [`${FOLDER}/lesson.md`]: lesson, [HIDDEN]: "a: [" });
    expect(problems.filter(({ file }) => file.endsWith(HIDDEN))).toMatchObject([{ note: true }]);
});

test("solve runs them with the step's own, and refuses a file with a mistake", async () => {
    const [good, bad] = [
        folderWith(tinyCourse),
        folderWith({ ...tinyCourse, [HIDDEN]: "greet: { expect: [scrip: {}] }" }),
    ];
    onTestFinished(() => [good, bad].forEach(folder => rmSync(folder, { recursive: true })));
    const { lessons, unreadable } = await chooseWithHidden([good], []);
    expect(unreadable).toEqual([]);
    expect(lessons[0]!.lesson.steps[1]).toMatchObject({ expect: { length: 2 }, wrong: [{ name: "a fixed greeting" }] });
    expect((await chooseWithHidden([bad], [])).unreadable).toEqual(["desk/challenge"]);
});

test("a hidden script need not say whether it only reads", () => {
    const { problems } = parsed(
        { [HIDDEN]: "greet: { expect: [script: { name: a, run: sh greet.sh }] }" },
        lintedKinds,
    );
    expect(problems.filter(({ file }) => file.endsWith(HIDDEN))).toEqual([]);
});
