import { rmSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { chooseFrom, inCourse, ownCourse, readCourse, readCourses } from "../../../src/authoring/course-folder";
import { ServedCourses } from "../../../src/authoring/served-courses";
import { lint } from "../../../src/cli/commands/lint";
import { start } from "../../../src/cli/commands/start";
import { checkKinds } from "../../../src/course/checks/registry";
import { parseCourse } from "../../../src/course/format/parse/parse";
import { course as small } from "../course/format/fixture";
import { aboutMine, onDisk } from "./on-disk";

const mine = (more = {}) => onDisk("lab", { "course.yaml": aboutMine, ...more });

describe("a course in a folder anywhere", () => {
    test("is read as lessons/ is, without what is no part of it", async () => {
        const folder = mine({
            ".git/config": "x",
            "node_modules/a/part.yaml": "x",
            "02-images/01-small/start/.env": "A=1",
        });
        const course = await readCourse(`${folder}/`);
        expect(course).toMatchObject({ shown: folder, folder, about: { id: "my-course" }, problems: [] });
        expect([...course.files.keys()].filter(path => /git|modules/.test(path))).toEqual([]);
        expect(course.files.get("lessons/02-images/01-small/start/.env")).toBe("A=1");
        expect(parseCourse(course.files, checkKinds).course.parts[0]!.lessons).toHaveLength(1);
    });

    test("without course.yaml it is called as its folder", async () => {
        const course = await readCourse(onDisk("My Lab 2"));
        expect(course.about).toMatchObject({ id: "my-lab-2", title: "My Lab 2", language: "en", gate: false });
    });

    test("Drydock's own course is one too", async () => {
        expect((await ownCourse()).about.id).toBe("drydock");
        expect((await readCourses([])).map(course => course.about.id)).toEqual(["drydock"]);
    });

    test.each<[string, () => string, string, string]>([
        ["a folder that is not there", () => "/no/such/course", "course.missing", "There is no folder"],
        ["a file", () => join(mine(), "course.yaml"), "course.missing", "is a file"],
        ["an empty folder", () => onDisk("empty", {}, new Map()), "course.no-parts", "a folder of parts"],
        [
            "the folder above",
            () => onDisk("above", { "lessons/01-a/part.yaml": "id: a" }, new Map()),
            "course.no-parts",
            "Its folder lessons has: use --course ",
        ],
        ["a part", () => join(mine(), "02-images"), "course.no-parts", "the folder of the whole course"],
    ])("%s is refused with what to do", async (_name, folder, code, words) => {
        const thrown: unknown = await readCourse(folder()).catch((error: unknown) => error);
        expect(thrown).toMatchObject({ code });
        const { message, advice } = thrown as { message: string; advice: string };
        expect(`${message} ${advice}`).toContain(words);
    });

    test("two courses with one id are refused, and both are named", async () => {
        const [one, other] = [mine(), mine()];
        await expect(readCourses([one, other])).rejects.toMatchObject({
            code: "course.duplicate-id",
            message: expect.stringMatching(`${one}.*${other}`) as string,
        });
    });

    test("a problem names the file as the person would", async () => {
        const { files } = await readCourse(mine({ "02-images/02-again/lesson.md": "none" }));
        const twice = new Map(files).set("lessons/03-images/part.yaml", files.get("lessons/02-images/part.yaml")!);
        const found = parseCourse(twice, checkKinds).problems.find(one => one.code === "lesson.duplicate-id")!;
        expect(inCourse("../lab", found)).toMatchObject({
            file: "../lab/03-images/part.yaml",
            message: 'There is already a part "images", in ../lab/02-images/part.yaml.',
        });
    });

    test("lessons are named by id or folder, of any of the courses", async () => {
        const folder = mine();
        const courses = [{ ...(await ownCourse()), files: small() }, await readCourse(folder)];
        const chosen = (...words: string[]) =>
            [...chooseFrom("lint", words, courses)].map(([{ about }, lessons]) => [about.id, ...lessons.keys()]);
        for (const word of ["images/small", "02-images/01-small/"])
            expect(chosen(word)).toEqual([
                ["drydock", "images/small"],
                ["my-course", "images/small"],
            ]);
        expect(chosen("lessons/02-images/01-small")).toEqual([["drydock", "images/small"], ["my-course"]]);
        expect(chosen(`${folder}/02-images/01-small/`)).toEqual([["drydock"], ["my-course", "images/small"]]);
        expect(chosen()).toEqual([
            ["drydock", "images/small"],
            ["my-course", "images/small"],
        ]);
        expect(() => chosen("images/none")).toThrow(expect.objectContaining({ code: "cli.usage" }));
    });
});

describe("lint --course", () => {
    async function linted(...argv: string[]) {
        const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
        try {
            const code = await lint.run(["--images", "busybox:latest", "--json", ...argv]);
            return {
                code,
                ...(JSON.parse(String(log.mock.lastCall![0])) as { lessons: string[]; problems: object[] }),
            };
        } finally {
            log.mockRestore();
        }
    }

    test("looks at that course alone", async () => {
        expect(await linted("--course", mine())).toEqual({ code: 0, lessons: ["images/small"], problems: [] });
    });

    test("names the files of the folder, also of a broken course.yaml", async () => {
        const folder = mine({ "course.yaml": `${aboutMine}gate: perhaps\n` });
        const { code, problems } = await linted("--course", folder);
        expect(code).toBe(1);
        expect(problems).toEqual([
            expect.objectContaining({ file: `${folder}/course.yaml`, line: 4, code: "lesson.bad-value" }),
        ]);
    });

    test("a course without course.yaml gets a note, which is no mistake", async () => {
        const { code, problems } = await linted("--course", onDisk("lab"));
        expect(code).toBe(0);
        expect(problems).toEqual([expect.objectContaining({ code: "course.unnamed", note: true })]);
    });
});

test("npm start refuses a folder that is not there before it builds anything", async () => {
    await expect(start.run(["--course", "/no/such/course"])).rejects.toMatchObject({ code: "course.missing" });
});

describe("served courses", () => {
    const open = async (...folders: string[]) => {
        const told: string[] = [];
        return { told, courses: await ServedCourses.open(folders, text => told.push(text)) };
    };
    const readable = expect.stringContaining("Students can read the solutions");

    test("have only what lessons use, and name the rest", async () => {
        const { courses, told } = await open(mine({ "02-images/01-small/key.svg": "<svg/>" }));
        expect(await courses.file("my-course", "images/small/key.svg")).toBeUndefined();
        expect(told).toEqual([expect.stringContaining("\n  02-images/01-small/key.svg\n")]);
    });

    test("are packed under their ids", async () => {
        const { courses, told } = await open(mine(), onDisk("other"));
        expect(courses.ids).toEqual(["my-course", "other"]);
        expect(JSON.parse((await courses.file("my-course", "images/small.json")) as string)).toMatchObject({
            id: "images/small",
        });
        expect(await courses.file("my-course", "images/small/parts.svg")).toBe("<svg/>");
        expect(await courses.file("my-course", "images/none.json")).toBeUndefined();
        expect(await courses.file("none", "index.json")).toBeUndefined();
        expect(told).toEqual([readable, readable]);
    });

    test("none named: none beside the page's own", async () => {
        expect((await open()).courses.ids).toEqual([]);
    });

    test.each([
        ["the id of the page's own course", "id: drydock\ntitle: T\nsummary: S\n", "course.duplicate-id"],
        ["a course.yaml with mistakes", "id: Lab 7\ntitle: T\nsummary: S\n", "course.broken"],
    ])("with %s are refused", async (_name, about, code) => {
        await expect(open(onDisk("lab", { "course.yaml": about }))).rejects.toMatchObject({ code });
    });

    test("are packed again when a file has changed, and stay as they were when the folder is gone", async () => {
        const folder = mine();
        const { courses, told } = await open(folder);
        const title = async () =>
            (JSON.parse((await courses.file("my-course", "index.json")) as string) as { course: { title: string } })
                .course.title;
        expect(await title()).toBe("My course");
        const file = join(folder, "course.yaml");
        writeFileSync(file, aboutMine.replace("My course", "My lab"));
        utimesSync(file, 1, 1);
        expect(await title()).toBe("My lab");
        rmSync(dirname(folder), { recursive: true });
        expect(await title()).toBe("My lab");
        expect(told).toEqual([readable, expect.stringContaining("could not be read")]);
    });

    test("tell the mistakes in them, with the folder's own names", async () => {
        const folder = mine({ "02-images/02-two/lesson.md": "none" });
        const { told } = await open(folder);
        expect(told).toEqual([readable, expect.stringContaining(`${folder}/02-images/02-two/lesson.md:1: `)]);
    });
});
