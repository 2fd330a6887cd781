import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { bundledImages } from "../../../src/authoring/bundled-images";
import { readCourse, refuseEmpty } from "../../../src/authoring/course-folder";
import { lintPackage } from "../../../src/authoring/lint/lint-package";
import { lessonsFolder, readLessons } from "../../../src/authoring/read-lessons";
import { ServedCourses } from "../../../src/authoring/served-courses";
import { checkKinds } from "../../../src/course/checks/registry";
import { readPackage, writePackage } from "../../../src/course/format/packaging/course-package";
import { packCourse } from "../../../src/course/format/packaging/pack-course";
import { parseCourse } from "../../../src/course/format/parse/parse";
import { root } from "../../../src/shared/node/project";
import { COURSE, part, write } from "./remix-files";

let images: Awaited<ReturnType<typeof bundledImages>>;
beforeAll(async () => void (images = await bundledImages(undefined)));

async function read(folder: string) {
    const files = await readLessons(folder);
    const { parts } = parseCourse(files, checkKinds).course;
    const lesson = (id: string) => parts.flatMap(({ lessons }) => lessons).find(one => one.id === id)!;
    return { files, parts, lesson, ...lintPackage(files, images) };
}

/** The files that the guide shows, by the comment in their first line. */
const example = Object.fromEntries(
    [...readFileSync(join(root, "docs/reference/remixes.md"), "utf8").matchAll(/```yaml\n# (\S+)\n([^`]*?)```/g)].map(
        ([, path, text]) => [path!, text!],
    ),
);

test("the manual's remix of eight lessons has under 40 lines, lints cleanly and is published whole", async () => {
    expect(Object.values(example).join("").trimEnd().split("\n").length).toBeLessThan(40);
    const { parts, lesson, problems, publication } = await read(write(example));
    expect(problems).toEqual([]);
    expect(publication.unused).toEqual([]);
    expect(parts.map(({ lessons }) => lessons.length)).toEqual([4, 4]);
    expect(parts[1]!.lessons[0]!.id).toBe("images/flask");
    expect(lesson("containers/limits").steps.map(({ id }) => id)).not.toContain("processes");
    expect(lesson("containers/limits").steps.find(({ id }) => id === "enough")).toMatchObject({
        points: 5,
        prose: expect.stringContaining("lecture"),
    });

    const { files } = await readPackage(new Blob([await writePackage(publication.files)]));
    const opened = parseCourse(files, checkKinds);
    const ids = (all: typeof parts) => all.map(({ lessons }) => lessons.map(({ id }) => id));
    expect(ids(opened.course.parts)).toEqual(ids(parts));
    expect(opened.problems.filter(({ code }) => /link|term|part/.test(code))).toEqual([]);
    expect([...files.keys()].filter(path => /remix|hidden/.test(path))).toEqual([]);
});

describe("a remix of a course in a folder", () => {
    const LIMITS = "source/01-containers/07-limits";

    /** Returns the remix's folder, and a function that edits a file of it or of its source. */
    function remix(changes = "", more: Record<string, string> = {}) {
        const folder = write({
            "source/course.yaml": "id: source\ntitle: Source\nsummary: The original.\n",
            "mine/course.yaml": COURSE,
            "mine/remix.yaml": `from: ../source\nassumes: [containers/lifecycle, containers/limits#memory]\n${changes && `changes:\n  containers/limits:\n    ${changes}\n`}`,
            "mine/01-a/part.yaml": part("a", ["containers/limits"]),
            ...more,
        });
        for (const path of [
            "glossary.yaml",
            ...["part.yaml", "glossary.yaml", "07-limits"].map(one => `01-containers/${one}`),
        ])
            cpSync(join(lessonsFolder, path), join(folder, "source", path), { recursive: true });
        const edit = (path: string, from: string, to: string) => {
            const text = readFileSync(join(folder, path), "utf8");
            expect(text).toContain(from);
            writeFileSync(join(folder, path), text.replace(from, to));
        };
        return { folder: join(folder, "mine"), edit };
    }

    test("gets a later correction while it is served, and keeps its own change", async () => {
        const { folder, edit } = remix("replace: { enough: { text: My words. } }");
        const served = await ServedCourses.open([folder], () => undefined);
        edit(`${LIMITS}/lesson.md`, "Servers are expensive", "Servers are dear");
        const text = await served.file("mine", "containers/limits.json");
        expect(text).toContain("Servers are dear");
        expect(text).toContain("My words.");
        expect(text).not.toContain("A useful limit lies above");
        expect(text).toContain('"id":"oom-kill"');
    });

    test("lint says when what was replaced has changed, and only then", async () => {
        const { folder, edit } = remix("replace: { enough: { text: My words., checks: { points: 9 } } }");
        const [unknown] = (await read(folder)).problems;
        expect(unknown).toMatchObject({ code: "lesson.original-unknown", file: "lessons/remix.yaml", note: true });
        edit("mine/remix.yaml", "text:", `${/original: [\w-]+/.exec(unknown!.advice)![0]}, text:`);
        edit(`${LIMITS}/lesson.md`, "Servers are expensive", "Servers are dear");
        edit(`${LIMITS}/lesson.md`, "A useful limit lies", "A useful <!-- check this -->limit\nlies");
        expect((await read(folder)).problems).toEqual([]);
        edit(`${LIMITS}/lesson.md`, "200 MB at most", "300 MB at most");
        expect((await read(folder)).problems).toMatchObject([{ code: "lesson.original-changed", line: 5, note: true }]);
    });

    test("replaced checks are read as they are written, and a mistake is reported in remix.yaml", async () => {
        const { folder, edit } = remix(
            "replace: { enough: { checks: { expect: [file: { path: a, contains: 1.10 }] } } }",
        );
        const step = (await read(folder)).lesson("containers/limits").steps[1]!;
        expect(step.expect).toMatchObject([{ kind: "file" }]);
        expect(JSON.stringify(step.expect)).toContain('"1.10"');
        expect(step.wrong).toBeUndefined();
        edit("mine/remix.yaml", "file:", "flie:");
        expect((await read(folder)).blocking).toMatchObject([
            {
                file: "lessons/remix.yaml",
                line: 4,
                message: expect.stringMatching(/^In containers\/limits\/checks\.yaml: /),
            },
        ]);
    });

    test("a step that needed one that is left out needs what that needed", async () => {
        const before = (await read(remix().folder)).lesson("containers/limits").steps;
        const needing = before.find(({ needs }) => needs.length > 0)!;
        const { lesson, problems } = await read(remix(`without: [${needing.needs[0]}]`).folder);
        expect(problems).toEqual([]);
        expect(lesson("containers/limits").steps.find(({ id }) => id === needing.id)!.needs).toEqual(
            before.find(({ id }) => id === needing.needs[0])!.needs,
        );
    });

    test("a step that the source no longer has does not stop the course", async () => {
        const { problems } = await read(remix("without: [gone]").folder);
        expect(problems).toMatchObject([{ code: "lesson.unknown-step", note: true }]);
    });

    test.each([
        ["an unknown lesson", { "mine/01-a/part.yaml": part("a", ["containers/limit"]) }, /part\.yaml:4: .*no|Neither/],
        ["a missing folder", { "mine/remix.yaml": "from: ../nowhere" }, /no course in \.\.\/nowhere/],
        ["a circle", { "source/remix.yaml": "from: ../mine" }, /in a circle/],
        ["an exam", { "source/course.yaml": `${COURSE}exam: true` }, /has "exam: true"/],
        ["withheld solutions", { "source/course.yaml": `${COURSE}withholdSolutions: true` }, /withholdSolutions/],
    ])("%s is refused with its cause", async (_what, more, message) => {
        const course = await readCourse(remix("", more).folder);
        expect(() => refuseEmpty(course)).toThrow(message);
    });
});

test("without remix.yaml, a listed lesson that the part lacks is a mistake", async () => {
    const { problems } = await read(write({ "course.yaml": COURSE, "01-a/part.yaml": part("a", ["images/flask"]) }));
    expect(problems).toMatchObject([{ code: "lesson.unknown-lesson", advice: expect.stringContaining("remix.yaml") }]);
});

test("a prerequisite that is missing, later or left out gets a note, and an empty part is not published", async () => {
    const notes = async (remix: string, ...lessons: string[]) => {
        const parts = { "01-a/part.yaml": part("a", lessons), "02-b/part.yaml": part("b", []) };
        const { problems, files } = await read(
            write({ "course.yaml": COURSE, ...parts, "remix.yaml": `from: drydock\n${remix}` }),
        );
        const index = JSON.parse(packCourse(files, checkKinds).files.get("lessons/index.json") as string);
        expect(index.parts).toMatchObject([{ id: "a" }]);
        return problems.map(({ message }) => message).join("\n");
    };
    const [lifecycle, data] = ["containers/lifecycle", "containers/data"];
    expect(await notes("", data)).toBe(`${data} builds on ${lifecycle}, which this course lacks.`);
    expect(await notes("", data, lifecycle)).toBe(`${data} builds on ${lifecycle}, which comes later.`);
    expect(await notes(`assumes: [${lifecycle}]`, data)).toBe("");
    expect(await notes("changes: { images/flask: { without: [dockerfile] } }", "images/flask")).toContain(
        'needs "Write the Dockerfile", which is left out',
    );
});
