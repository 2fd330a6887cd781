import { expect, test } from "vitest";
import { packCourse } from "../../../../../src/course/format/packaging/pack-course";
import { parseCourse } from "../../../../../src/course/format/parse/parse";
import { broken, kinds } from "../fixture";

const folder = "lessons/02-images/01-small";
const withHeader = (yaml: string) => broken("lesson.md", "minutes: 8", `minutes: 8\n${yaml}`);
const told = (files: ReturnType<typeof withHeader>) =>
    parseCourse(files, kinds).problems.map(({ line, code, message }) => `${line} ${code} ${message}`);

test("a scene that is set ahead has a name for the first script", () => {
    const files = withHeader("prepare: { run: [docker compose up -d], ahead: true }");
    expect(told(files)).toEqual([]);
    const name = ({ ahead, id }: { ahead?: true; id: string }) => (ahead ? `state of ${id}` : undefined);
    expect(packCourse(files, kinds, name).start.machines).toEqual({
        "images/small": { prepared: "state of images/small" },
    });
    // a course from elsewhere has no such states
    expect(packCourse(files, kinds).start.machines).toEqual({});
});

test.each([
    ["no commands", "prepare: { files: { a: a }, ahead: true }", "There are no commands to run ahead."],
    [
        "a command that differs from student to student",
        "prepare: { run: ['echo {{port}}'], ahead: true }\nvars: { port: { choose: [1, 2] } }",
        "The setup differs from student to student, so it cannot be prebuilt.",
    ],
    [
        "a file that differs from student to student",
        "prepare: { run: [ls], files: { a: a }, ahead: true }\nvars: { name: { choose: [1, 2] } }",
        "The setup differs from student to student, so it cannot be prebuilt.",
    ],
])("an author learns that it cannot be with %s", (_what, yaml, message) => {
    const files = withHeader(yaml);
    if (yaml.includes("files:")) files.set(`${folder}/prepare/a`, "{{name}}");
    expect(told(files)).toEqual([`8 lesson.not-ahead ${message}`]);
});

test("a lesson with more memory than the snapshot can be set ahead", () => {
    const files = withHeader("prepare: { run: [ls], ahead: true }");
    const checks = files.get(`${folder}/checks.yaml`) as string;
    files.set(`${folder}/checks.yaml`, checks.replace("points: 2", "points: 2\n  memory: 800"));
    expect(packCourse(files, kinds, () => "state").start.machines["images/small"]).toEqual({
        memory: 800,
        prepared: "state",
    });
});

test("values that only the text has do no harm", () => {
    const files = withHeader("prepare: { run: [ls], ahead: true }\nvars: { name: { choose: [1, 2] } }");
    expect(told(files)).toEqual([]);
});

test("a step's scene cannot be set ahead", () => {
    expect(told(broken("checks.yaml", "points: 2", "points: 2\n  prepare: { run: [ls], ahead: true }"))).toEqual([
        expect.stringContaining('There is no field "build.prepare.ahead".'),
    ]);
});
