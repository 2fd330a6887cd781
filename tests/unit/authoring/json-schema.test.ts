import { Ajv, type ValidateFunction } from "ajv";
import { describe, expect, test } from "vitest";
import { jsonSchemaOf, schemaNames, type SchemaName } from "../../../src/authoring/lint/json-schema";
import { readLessons } from "../../../src/authoring/read-lessons";
import { checkKinds } from "../../../src/course/checks/registry";
import { parseDocument } from "../../../src/course/format/markdown/document";
import { YamlFile } from "../../../src/course/format/yaml/yaml-file";

const compiled: Partial<Record<SchemaName, ValidateFunction>> = {};
const validator = (name: SchemaName): ValidateFunction => (compiled[name] ??= new Ajv().compile(jsonSchemaOf(name)));
const yaml = (text: string) => new YamlFile("test.yaml", text).value;
const files = await readLessons();
const named = (end: string) =>
    [...files].flatMap(([path, content]) =>
        path.endsWith(end) ? [[path, content as string] as [path: string, text: string]] : [],
    );

/** What the schema finds wrong: where, and the name or value that it did not expect. */
function wrong(validate: ValidateFunction, value: unknown): string[] {
    validate(value);
    return (validate.errors ?? []).map(({ instancePath, keyword, params }) =>
        `${instancePath} ${keyword} ${String(params.additionalProperty ?? params.missingProperty ?? "")}`.trimEnd(),
    );
}

test.each(schemaNames)("%s is a JSON Schema in which every field has a description", name => {
    expect(() => validator(name)).not.toThrow();
    const without: string[] = [];
    const walk = (schema: unknown, path: string): void => {
        if (typeof schema !== "object" || schema === null) return;
        for (const [key, value] of Object.entries(schema)) {
            if (key === "properties")
                for (const [field, fields] of Object.entries(value as Record<string, object>))
                    if (!("description" in fields)) without.push(`${path}.${field}`);
            walk(value, `${path}.${key}`);
        }
    };
    walk(jsonSchemaOf(name), name);
    expect(without).toEqual([]);
});

describe("the course's own files are valid", () => {
    test.each(named("/checks.yaml"))("%s", (_, text) => expect(wrong(validator("checks"), yaml(text))).toEqual([]));
    test.each(named("/part.yaml"))("%s", (_, text) => expect(wrong(validator("part"), yaml(text))).toEqual([]));
    test.each(named("/lesson.md"))("%s", (_, text) =>
        expect(wrong(validator("lesson"), yaml(parseDocument(text).header!.text))).toEqual([]),
    );
    test.each(named("/course.yaml"))("%s", (_, text) => expect(wrong(validator("course"), yaml(text))).toEqual([]));
    test("there are some", () => {
        for (const end of ["/checks.yaml", "/part.yaml", "/lesson.md"])
            expect(named(end).length).toBeGreaterThanOrEqual(2);
        expect(named("/course.yaml")).toHaveLength(1);
    });
});

describe("checks.yaml with a mistake", () => {
    const validate = validator("checks");
    const step = (text: string) => wrong(validate, yaml(`write:\n  goal: g\n  hints: [a, b, c]\n  ${text}\n`));

    test("the step without a mistake is valid", () => {
        expect(step("expect: [{ file: { path: app.py, contains: a } }]")).toEqual([]);
    });

    test.each([
        ["a field of a step", "needz: []\n  expect: [{ file: { path: a } }]", "/write additionalProperties needz"],
        [
            "a field of a check",
            "expect: [{ file: { path: a, contians: b } }]",
            "/write/expect/0/file additionalProperties contians",
        ],
        [
            "a field of a check's field",
            "expect: [{ file: { path: Dockerfile, instruction: { name: RUN, bevore: COPY } } }]",
            "/write/expect/0/file/instruction additionalProperties bevore",
        ],
        ["a check kind", "expect: [{ flie: { path: a } }]", "/write/expect/0 additionalProperties flie"],
        [
            "a failure's code",
            'expect: [{ file: { path: a } }]\n  why: { file.mising: "x" }',
            "/write/why additionalProperties file.mising",
        ],
    ])("%s is misspelt", (_, text, found) => expect(step(text)).toContain(found));

    test("a field that must be there is missing", () => {
        expect(step("expect: [{ file: { contains: a } }]")).toEqual(["/write/expect/0/file required path"]);
        expect(wrong(validate, yaml("write: { goal: g, hints: [a, b, c] }"))).toEqual(["/write required expect"]);
    });

    test("a check has two kinds", () => {
        expect(step("expect: [{ file: { path: a }, image: { ref: b } }]")).toEqual(["/write/expect/0 maxProperties"]);
    });
});

test("a part with a misspelt field", () => {
    expect(wrong(validator("part"), { id: "a", title: "A", summery: "B" })).toEqual([" required summary"]);
    expect(wrong(validator("part"), { id: "a", title: "A", summary: "B", standins: true })).toEqual([
        " additionalProperties standins",
    ]);
});

test("every kind of the registry is in the schema of checks.yaml", () => {
    const text = JSON.stringify(jsonSchemaOf("checks"));
    for (const { name, summary } of checkKinds.values()) {
        expect(text).toContain(`${JSON.stringify(name)}:{`);
        expect(text).toContain(JSON.stringify(summary));
    }
});
