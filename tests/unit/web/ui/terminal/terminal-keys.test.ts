import { expect, test } from "vitest";
import { sequenceOf, withControl } from "../../../../../src/web/ui/terminal/keys";

test("arrows take the form that the program asked for", () => {
    const up = (control: boolean, application: boolean) => sequenceOf("up", { control, application });
    expect([up(false, false), up(false, true), up(true, true)]).toEqual(["\x1b[A", "\x1bOA", "\x1b[1;5A"]);
    expect(sequenceOf("Tab", { control: false, application: false })).toBe("\t");
});

test("Ctrl turns letters into control characters and leaves other texts alone", () => {
    expect(["c", "C", "[", " "].map(withControl)).toEqual(["\x03", "\x03", "\x1b", "\0"]);
    expect(["1", "é", "ls", "\r", "\x1b[A"].map(withControl)).toEqual(["1", "é", "ls", "\r", "\x1b[A"]);
});
