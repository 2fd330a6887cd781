import { describe, expect, test } from "vitest";
import { lintCourse } from "../../../../src/authoring/lint/lint";
import { broken, kinds } from "../../course/format/fixture";

const bundled = [{ ref: "busybox:latest", architecture: "386" }];

const places: Record<string, (command: string) => ReturnType<typeof broken>> = {
    "solve.sh": command => broken("solve.sh", "docker build -t small .", `docker build -t small .\n${command}`),
    "a run block": command => broken("lesson.md", "Welcome.", `\`\`\`bash run\n${command}\n\`\`\`\n`),
    "prepare.run": command =>
        broken("lesson.md", "version:", `prepare:\n  run:\n    - ${JSON.stringify(command)}\nversion:`),
};

const problemsOf = (files: ReturnType<typeof broken>) => lintCourse(files, kinds, bundled).problems;

describe.each(Object.entries(places))("in %s", (_name, withCommand) => {
    test.each([
        ["docker\u00a0ps", "lesson.invisible-character"],
        ["docker run -d\u00a0--name web busybox", "lesson.invisible-character"],
        ["docker run \u2013name web busybox", "lesson.long-dash"],
        ["docker run \\\n  \u2014rm busybox", "lesson.long-dash"],
        ["docker run -d \\ \n  busybox", "lesson.unfinished-line"],
        ["docker run -e A=“b c” busybox", "lesson.curly-quotes"],
    ])("%j gets its real cause, and no other", (command, code) => {
        expect(problemsOf(withCommand(command)).map(one => one.code)).toEqual([code]);
    });

    test("a lesson that was accepted before gets only a note", () => {
        expect(problemsOf(withCommand("docker\u00a0ps"))).toMatchObject([{ note: true }]);
    });

    test.each([
        "echo 'Prix\u00a0: 5 \u2013net' \"dit “oui”\" # a\u00a0b",
        "cat > a <<EOF\nPrix\u00a0: \u2013net\nEOF",
        "echo one \u2013 two; cat my\\ file",
    ])("%j is meant", command => expect(problemsOf(withCommand(command))).toEqual([]));
});

test("a setup that cannot work stays an error", () => {
    const [problem] = problemsOf(places["prepare.run"]!("docker run \u2013name web busybox"));
    expect(problem!.note).toBeUndefined();
});

test("a block that is meant to fail may show the mistake", () => {
    expect(problemsOf(broken("lesson.md", "Welcome.", "```bash run fails\ndocker ps \u2013a\n```\n"))).toEqual([]);
});

test("text after a step's id is named, and nothing else", () => {
    expect(problemsOf(broken("lesson.md", "{#build}", "{#build} (optional)"))).toMatchObject([
        { code: "lesson.text-after-id", message: expect.stringContaining("(optional)") },
    ]);
});
