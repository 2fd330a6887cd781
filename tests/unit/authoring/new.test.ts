import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { readCourse } from "../../../src/authoring/course-folder";
import { PLACEHOLDER } from "../../../src/authoring/lint/lint-placeholders";
import { formatProblems, lintCourse } from "../../../src/authoring/lint/lint";
import { newCourse, newLesson, newPart } from "../../../src/authoring/new/create";
import { newStep } from "../../../src/authoring/new/step";
import { select } from "../../../src/authoring/selection";
import { titleOf } from "../../../src/authoring/lint/skeletons";
import { lintedKinds } from "../../../src/course/checks/reference/remarks";
import { solveActions } from "../../../src/course/format/solve-script";

let home: string;
let course: string;
beforeEach(async () => {
    home = mkdtempSync(join(tmpdir(), "drydock-new-"));
    course = join(home, "my-course");
    await newCourse(course);
});
afterEach(() => rmSync(home, { recursive: true }));

async function linted() {
    const { files, about } = await readCourse(course);
    const result = lintCourse(files, lintedKinds, [{ ref: "busybox:latest", architecture: "386" }]);
    const left = result.problems.filter(({ code }) => code === PLACEHOLDER);
    const others = result.problems.filter(({ code }) => code !== PLACEHOLDER);
    return { about, problems: formatProblems(others), left, parts: result.course.parts };
}

const fails = (code: string, ...words: string[]) =>
    expect.objectContaining({
        code,
        ...(words.length > 0 && { advice: expect.stringContaining(words[0]!) as string }),
    });

/** Every file below the folder with its content, to see that nothing changed. */
const everything = () =>
    readdirSync(home, { recursive: true, withFileTypes: true })
        .filter(entry => entry.isFile())
        .map(entry => join(entry.parentPath, entry.name))
        .sort()
        .map(path => [path, readFileSync(path, "utf8")]);

test("courses in folders of the same name get different ids, and --only takes the folder's name", async () => {
    const [other, russian] = [join(home, "other/my-course"), join(home, "Тома и сети")];
    for (const folder of [other, russian]) await newCourse(folder);
    const [one, two, three] = [await readCourse(course), await readCourse(other), await readCourse(russian)];
    expect(one.about.id).not.toBe(two.about.id);
    expect([one.about.title, three.about.title]).toEqual(["My course", "Тома и сети"]);
    for (const name of ["my-course", "@my-course/basics", one.about.id]) {
        const { own, others } = select(three, [one], [name]);
        expect([own, others.map(({ id }) => id)]).toEqual([[], [`@${one.about.id}/basics/first`]]);
    }
    expect(() => select(three, [one, two], ["my-course"])).toThrow('no course, part or lesson "my-course"');
});

describe("a course for GitHub", () => {
    const workflow = ".github/workflows/course.yml";

    test("has a workflow for its id and this version, which is no part of the course", async () => {
        expect(existsSync(join(course, ".github"))).toBe(false);
        course = join(home, "repository");
        await newCourse(course, { id: "lab", github: true });
        const text = readFileSync(join(course, workflow), "utf8");
        expect(text).toContain("--only lab ");
        expect(text).toMatch(/DRYDOCK_REF: v\d+\.\d+\.\d+\n/);
        // a pull request from a fork gets neither
        expect(text).not.toMatch(/\b(vars|secrets)\.\w/);
        expect((await linted()).problems).toBe("");
        expect([...(await readCourse(course)).files.keys()].join()).not.toContain(".github");
    });

    test("is not begun where that workflow exists", async () => {
        mkdirSync(join(home, "other/.github/workflows"), { recursive: true });
        writeFileSync(join(home, "other", workflow), "mine");
        const before = everything();
        await expect(newCourse(join(home, "other"), { github: true })).rejects.toEqual(fails("new.exists"));
        expect(everything()).toEqual(before);
    });
});

describe("what new writes lints clean", () => {
    test("a course, with its title, and a lesson to begin with", async () => {
        const { about, problems, parts } = await linted();
        expect(problems).toBe("");
        expect(about).toMatchObject({ id: expect.stringMatching(/^my-course-[0-9a-f]{8}$/), title: "My course" });
        expect(parts.map(part => part.lessons.map(lesson => lesson.id))).toEqual([["basics/first"]]);
    });

    test("parts, lessons and steps, in the order in which they were made", async () => {
        await newPart("networks", { course });
        await newPart("404", { course, title: 'What "not found" means: a part' });
        await newPart("null", { course });
        await newLesson("networks/ping", { course });
        await newLesson("networks/true", { course, title: "# yes" });
        await newLesson("404/first", { course });
        await newStep("networks/ping", "third", { course });
        await newStep("networks/ping", "null", { course, title: "A title: with {braces}" });
        await newStep("networks/ping", "hello", { course });
        const { problems, parts } = await linted();
        expect(problems).toBe("");
        expect(
            parts.map(part => [part.id, part.title, ...part.lessons.map(({ id, title }) => `${id} ${title}`)]),
        ).toEqual([
            ["basics", "Basics", "basics/first First"],
            ["networks", "Networks", "networks/ping Ping", "networks/true # yes"],
            ["404", 'What "not found" means: a part', "404/first First"],
            ["null", "Null"],
        ]);
        const { steps } = parts[1]!.lessons[0]!;
        expect(steps.map(({ id, title, needs }) => [id, title, needs])).toEqual([
            ["run", "Run a program", []],
            ["look", "See how it ended", ["run"]],
            ["third", "Third", ["look"]],
            ["null", "A title: with {braces}", ["third"]],
            ["hello", "Hello", ["null"]],
        ]);
        // each new step makes a container of its own, so that its check cannot hold before its solution
        const made = steps.flatMap(step =>
            solveActions(step.solve).flatMap(action =>
                action.kind === "type" ? (/--name (\S+)/.exec(action.line)?.[1] ?? []) : [],
            ),
        );
        expect(made).toEqual(["hello", "my-third", "my-null", "my-hello"]);
    });

    test("the schema of checks.yaml is where checks.yaml looks for it, in a course that has one", async () => {
        const first = join(course, "01-basics/01-first");
        const [, path] = /\$schema=(\S+)/.exec(readFileSync(join(first, "checks.yaml"), "utf8"))!;
        expect(JSON.parse(readFileSync(join(first, path!), "utf8"))).toMatchObject({ type: "object" });
        rmSync(join(course, "checks.schema.json"));
        await newLesson("basics/second", { course });
        expect(readFileSync(join(course, "01-basics/02-second/checks.yaml"), "utf8")).not.toContain("$schema");
    });

    test("a step at the end of files with other line ends, or without one", async () => {
        const file = (name: string) => join(course, "01-basics/01-first", name);
        for (const name of ["lesson.md", "checks.yaml", "solve.sh"])
            writeFileSync(file(name), readFileSync(file(name), "utf8").trimEnd().replaceAll("\n", "\r\n"));
        await newStep("basics/first", "third", { course });
        expect((await linted()).problems).toBe("");
        expect(readFileSync(file("checks.yaml"), "utf8")).not.toMatch(/[^\r]\n/);
    });

    test("in a folder with nothing but Git's, and with an id of its own", async () => {
        course = join(home, "Kurs 2026");
        mkdirSync(join(course, ".git"), { recursive: true });
        await expect(newCourse(course, { id: "Kurs 2026" })).rejects.toEqual(fails("new.bad-id", "kurs-2026"));
        await newCourse(course, { id: "kurs", title: "Kurs: Container" });
        const { about, problems } = await linted();
        expect([about.id, about.title, problems]).toEqual(["kurs", "Kurs: Container", ""]);
    });
});

describe("nothing is overwritten", () => {
    test.each([
        ["a course", "new.exists", () => newCourse(course)],
        ["a file in the course's place", "new.exists", () => newCourse(join(course, "course.yaml"), { id: "a" })],
        ["a part", "new.exists", () => newPart("basics", { course })],
        ["a lesson", "new.exists", () => newLesson("basics/first", { course })],
        ["a step", "new.exists", () => newStep("basics/first", "look", { course })],
        ["an id with capitals", "new.bad-id", () => newPart("Basics", { course })],
        ["an id with a dot", "new.bad-id", () => newPart("../x", { course })],
        ["a lesson's id without part", "new.bad-id", () => newLesson("second", { course })],
        ["a lesson's id with two slashes", "new.bad-id", () => newLesson("basics/a/b", { course })],
        ["a step's bad id", "new.bad-id", () => newStep("basics/first", "third_step", { course })],
        ["an unknown part", "new.unknown-part", () => newLesson("basic/second", { course })],
        ["an unknown lesson", "new.unknown-lesson", () => newStep("basics/frist", "third", { course })],
        ["no such course", "course.missing", () => newPart("a", { course: join(home, "none") })],
        ["a folder that is no course", "course.missing", () => newPart("a", { course: home })],
    ])("%s: %s", async (_, code, make) => {
        const before = everything();
        await expect(make()).rejects.toEqual(fails(code));
        expect(everything()).toEqual(before);
    });

    test.each([
        ["lesson.md", "```bash run\ndocker ps\n"],
        ["checks.yaml", "  - not a step\n"],
        ["checks.yaml", "look: {}\n"],
    ])("where %s is such that no step can follow", async (name, broken) => {
        const path = join(course, "01-basics/01-first", name);
        writeFileSync(path, readFileSync(path, "utf8") + broken);
        const before = everything();
        await expect(newStep("basics/first", "third", { course })).rejects.toEqual(fails("new.unreadable"));
        expect(everything()).toEqual(before);
    });

    test("the advice names what was probably meant", async () => {
        await expect(newLesson("basic/second", { course })).rejects.toEqual(fails("new.unknown-part", '"basics"'));
        await expect(newStep("basics/frist", "a", { course })).rejects.toEqual(
            fails("new.unknown-lesson", "basics/first"),
        );
    });

    test("after folder 99", async () => {
        mkdirSync(join(course, "99-last"));
        await expect(newPart("more", { course })).rejects.toEqual(fails("new.full"));
        expect(existsSync(join(course, "100-more"))).toBe(false);
    });
});

test("the linter notes each sentence that is for the author, until it is replaced", async () => {
    const { left } = await linted();
    expect(left.map(({ file, line, note }) => [file, line, note])).toEqual([
        ["lessons/01-basics/01-first/lesson.md", 16, true],
        ["lessons/01-basics/01-first/lesson.md", 20, true],
        ["lessons/01-basics/part.yaml", 3, true],
        ["lessons/course.yaml", 3, true],
    ]);
    const file = join(course, "course.yaml");
    writeFileSync(file, readFileSync(file, "utf8").replace(/summary: .*/, "summary: Run containers."));
    expect((await linted()).left).toHaveLength(3);
});

test("a part can follow course.yaml alone", async () => {
    rmSync(join(course, "01-basics"), { recursive: true });
    await newPart("only", { course });
    await newLesson("only/one", { course });
    expect((await linted()).problems).toBe("");
});

test("a lesson's folder gets the next number, whatever gaps there are", async () => {
    mkdirSync(join(course, "01-basics/07-draft"));
    expect((await newLesson("basics/next", { course })).folder).toBe(`${course}/01-basics/08-next`);
});

test.each([
    ["first-steps", "First steps"],
    ["a", "A"],
])("%s becomes the title %s", (id, title) => expect(titleOf(id)).toBe(title));

test("a suggested command quotes a folder with a space", async () => {
    const spaced = join(home, "Ops 101", "course");
    await newCourse(spaced);
    await expect(newLesson("nowhere/first", { course: spaced })).rejects.toMatchObject({
        advice: expect.stringContaining(`--course '${spaced}'`) as string,
    });
});
