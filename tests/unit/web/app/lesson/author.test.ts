import { expect, test } from "vitest";
import { revised } from "../../../../../src/web/app/lesson/author";
import { parseCourse } from "../../../../../src/course/format/parse/parse";
import { checksYaml, course, kinds, lessonMd } from "../../../course/format/fixture";

const folder = "lessons/02-images/01-small";
const small = (change: Record<string, string> = {}) =>
    parseCourse(
        new Map([...course(), ...Object.entries(change).map(([name, text]) => [`${folder}/${name}`, text] as const)]),
        kinds,
    ).course.parts[0]!.lessons[0]!;
const before = small();
const mistake = { file: `${folder}/checks.yaml`, line: 1, code: "x.y", message: "Wrong.", advice: "Correct it." };

test("saved prose and checks are shown", () => {
    const saved = small({
        "lesson.md": lessonMd.replace("Welcome.", "Good morning."),
        "checks.yaml": checksYaml.replace("contains: hello", "contains: good"),
    });
    const { lesson, reload } = revised(before, saved, []);
    expect(lesson.introduction).toContain("Good morning.");
    expect(lesson.steps[0]!.expect[0]!.spec).toMatchObject({ contains: "good" });
    expect(reload).toBe(false);
});

test("checks with mistakes stay as they were, so that no step passes for want of a check", () => {
    const saved = small({ "lesson.md": lessonMd.replace("Welcome.", "Good morning.") });
    const broken = { ...saved, steps: saved.steps.map(step => ({ ...step, expect: [] })) };
    const { lesson } = revised(before, broken, [mistake]);
    expect(lesson.introduction).toContain("Good morning.");
    expect(lesson.steps.map(step => step.expect)).toEqual(before.steps.map(step => step.expect));
});

test("start files and scenes wait for a reload, and the author is told", () => {
    const scene = { files: [], run: ["docker pull busybox"], hidden: false };
    const saved = { ...small({ "start/more.txt": "more" }), prepare: scene };
    const { lesson, reload } = revised(before, saved, []);
    expect(lesson.start).toEqual(before.start);
    expect(lesson.prepare).toBeUndefined();
    expect(reload).toBe(true);
});
