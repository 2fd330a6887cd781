import { execFileSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { asOneLine } from "../../../../src/authoring/import/shell-lines";
import { scriptCheck } from "../../../../src/authoring/import/step";

describe("commands that belong together", () => {
    test.each([
        ["a backslash", "echo a \\\n  b", "a b\n"],
        ["a heredoc", "cat <<END\nit's \\\\ $((1+1))\n\tb\nEND", "it's \\ 2\n\tb\n"],
        ["a loop", "for a in 1 2; do\n  echo $a\ndone", "1\n2\n"],
    ])("%s on one line does the same in a shell", (_name, unit, printed) => {
        const line = asOneLine(unit);
        expect(line).not.toContain("\n");
        expect(execFileSync("bash", ["-c", line], { encoding: "utf8" })).toBe(printed);
    });
});

describe("a script as a check", () => {
    const runOf = (script: string) => (scriptCheck("A", script).script as { run: string }).run;

    test("runs in bash although the check runs it with sh, and what it prints and returns is its own", () => {
        const run = runOf('#!/bin/bash\nwords=(a "it\'s")\necho "${words[1]}"\nread -r nothing || exit 3');
        const ended = () => execFileSync("sh", ["-c", run], { encoding: "utf8", input: "" });
        expect(ended).toThrowError(expect.objectContaining({ status: 3, stdout: "it's\n" }));
    });
});
