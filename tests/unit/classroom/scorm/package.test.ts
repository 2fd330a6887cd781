import { describe, expect, test } from "vitest";
import { scormRequest } from "../../../../src/cli/commands/site/site-scorm";
import { readIndex } from "../../../../src/course/format/packaging/packed-course";
import { countedLessons } from "../../../../src/classroom/scorm/package/counted";
import { launchPage, manifest } from "../../../../src/classroom/scorm/package/documents";

function course(id: string | undefined, title: string, steps = 1) {
    const lesson = (name: string) => ({
        id: name,
        title: `Lesson ${name}`,
        summary: "",
        version: 1,
        minutes: 1,
        objectives: [],
        needs: [],
        steps: Array.from({ length: steps }, (_, index) => ({ id: `s${index}`, title: "", points: 1 })),
    });
    const part = (name: string) => ({
        id: name,
        title: `Part ${name}`,
        summary: "",
        lessons: [lesson(`${name}/one`), lesson(`${name}/two`)],
    });
    const about = { title, summary: "", language: "en", practice: false };
    return { id, index: readIndex({ format: 2, course: about, parts: [part("a"), part(id ?? "own")] }) };
}

describe("the lessons that count", () => {
    const courses = [course(undefined, "Drydock's"), course("mine", "Mine")];

    test("are Drydock's own on a site without other courses", () => {
        expect(countedLessons(courses.slice(0, 1), [])).toEqual({
            title: "Drydock's",
            lessons: ["a/one", "a/two", "own/one", "own/two"],
            start: "#/course",
        });
    });

    test("are the instructor's if the site has any", () => {
        expect(countedLessons(courses, [])).toMatchObject({ title: "Mine", start: "#/@mine/course" });
    });

    test.each([
        [["a"], ["@mine/a/one", "@mine/a/two"]],
        [["own/two"], ["own/two"]],
        [
            ["@mine/a/two", "a"],
            ["@mine/a/two", "@mine/a/one"],
        ],
    ])("for %j are %j", (only, lessons) => expect(countedLessons(courses, only).lessons).toEqual(lessons));

    test("must exist, and fit the suspend data", () => {
        expect(() => countedLessons(courses, ["a/onw"])).toThrow(
            expect.objectContaining({
                code: "scorm.unknown-lesson",
                advice: expect.stringContaining("a/one") as string,
            }),
        );
        expect(() => countedLessons([course("big", "Big", 200)], [])).toThrow(/800 steps/);
    });
});

test("a title stays text in the manifest and the launch page", () => {
    const title = '"><script>x</script> & \u0007';
    for (const text of [manifest(title, []), launchPage({ title, page: "site/", lessons: ["a/b"] })])
        expect(text).not.toMatch(/<script>| & /);
    expect(manifest(title, ["site/a b#.png"])).toContain('<file href="site/a%20b%23.png"/>');
    expect(manifest(title, [])).not.toContain("\u0007");
});

describe("the options", () => {
    test.each(["https://x.test/docker", "https://x.test/docker/", "https://x.test/docker/index.html?a#/b"])(
        "take the address %s",
        url => expect(scormRequest({ "scorm-url": url }, "/out")?.url).toBe("https://x.test/docker/"),
    );

    test.each(["x.test/docker", "javascript:alert(1)", "https://me:secret@x.test/"])("refuse the address %s", url =>
        expect(() => scormRequest({ "scorm-url": url }, "/out")).toThrow(/--scorm-url/),
    );

    test("name the zip after what it grades", () => {
        expect(scormRequest({}, "/out")).toBeUndefined();
        expect(scormRequest({ scorm: true }, "/out")?.file).toBe("/out-scorm.zip");
        expect(scormRequest({ "scorm-only": ["@mine/a/one"] }, "/out")?.file).toBe("/out-scorm-mine-a-one.zip");
    });
});
