import { expect, test } from "vitest";
import { lessonReference } from "../../../../../src/course/format/schema/field-reference";

test("every field is in the reference, with a meaning", () => {
    const reference = lessonReference();
    for (const field of [
        "title",
        "requires.images",
        "open.panes",
        "vars.<id>.choose",
        "expect",
        "questions.<id>.ask",
        "hints",
        "wrong[].code",
        "prepare.run",
        "prepare.files",
        "prepare.hidden",
        "prepare.ahead",
    ])
        expect(reference).toContain(`| \`${field}\` |`);
    expect(reference).toContain("`{question: <id>}`");
    for (const words of ["also takes `on`", "`on=node2`", "`#: on <host>: <command>`"])
        expect(reference).toContain(words);
    expect(reference).toContain("One of: level, edge.");
    const rows = reference.split("\n").filter(line => line.startsWith("| `"));
    expect(rows.length).toBeGreaterThan(20);
    expect(rows.filter(row => /\|\s*\|$/.test(row))).toEqual([]);
});
