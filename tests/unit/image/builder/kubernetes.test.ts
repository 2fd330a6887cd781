import { expect, test } from "vitest";
import { applyEdit } from "../../../../src/image/builder/stages/kubernetes";

const edit = { file: "a.go", from: "period = 1", to: "period = $& 2", reason: "" };

test("an edit replaces its text literally", () => {
    expect(applyEdit("const period = 1;", edit)).toBe("const period = $& 2;");
});

test.each(["period = 3", "period = 1; period = 1"])("an edit that does not match %j once stops the build", text => {
    expect(() => applyEdit(text, edit)).toThrow(/a\.go contains "period = 1" [02] times/);
});
