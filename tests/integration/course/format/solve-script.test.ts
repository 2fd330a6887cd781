import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { splitSolveScript } from "../../../../src/course/format/solve-script";
import { edit, inPage, realCourse, said } from "../../../unit/course/format/saved";

const commandsOf = (script: string) => splitSolveScript(`## step: a\n${script}`).sections[0]!.lines;

test.each([
    ["echo a \\\n  b \\\n  c", "a b c\n"],
    ["echo a |\n  tr a b &&  # why\n\n  false ||\n  echo c", "b\nc\n"],
    ["echo 'a\n# b\n'", "a\n# b\n\n"],
    ['echo "a \\"\nb"', 'a "\nb\n'],
    ["cat <<EOF\nit's\n\n# a\n#: save b\n EOF\nEOF", "it's\n\n# a\n#: save b\n EOF\n"],
    ["cat << 'THE END' | tr a b\n$a \\\nTHE END", "$b \\\n"],
    ["cat <<A; cat <<\\B\nB\nA\nA\nB", "B\nA\n"],
    ["cat <<EOF \\\n  -\na\nEOF", "a\n"],
    ["cat <<EOF |\na\nEOF\ntr a b", "b\n"],
    ["echo $((1 << 2)) '<<A' \\\\", "4 <<A \\\n"],
    ["cat <<< a # it's \\", "a\n"],
    ["echo $'it\\'s' \\|", "it's |\n"],
])("%j is one command, as for bash", (command, printed) => {
    expect(commandsOf(`${command}\nls\n`)).toEqual([
        { text: command, line: 2 },
        { text: "ls", line: 2 + command.split("\n").length },
    ]);
    expect(spawnSync("bash", ["-c", command], { encoding: "utf8" })).toMatchObject({ stdout: printed, status: 0 });
});

test("tabs that indent are not typed", () => {
    expect(commandsOf("cat <<-EOF\n\ta\n\tEOF\nls \\\n\t-l").map(({ text }) => text)).toEqual([
        "cat <<-EOF\na\nEOF",
        "ls \\\n    -l",
    ]);
});

test("a command that does not end takes neither the next step nor a #: line", () => {
    const { sections } = splitSolveScript(
        "## step: a\ncat <<EOF\nls\n## step: b\nls \\\n#: answer q = it's\n## step: c\nEOF",
    );
    expect(sections.map(({ lines }) => lines.map(({ text }) => text))).toEqual([
        ["cat <<EOF", "ls"],
        ["ls \\", "#: answer q = it's"],
        ["EOF"],
    ]);
});

test("an apostrophe in an answer opens no quote", () => {
    expect(commandsOf("#: answer a = it's\necho it\\'s \\\n  b").map(({ line }) => line)).toEqual([2, 3]);
});

test("a here-document reaches the page with what looks like comments and headings", () => {
    const command = "cat > notes.md <<'EOF'\n# Notes\n## Step one\n\nEOF";
    const files = edit(realCourse(), "solve.sh", /docker build.*/, `# a remark\n${command}`);
    expect(said(files)).toEqual([]);
    expect(inPage(files)!.steps[1]!.solve).toEqual([command, "#: answer order = that"]);
});
