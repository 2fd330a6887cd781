import { describe, expect, test } from "vitest";
import { solveActions } from "../../../../src/course/format/solve-script";
import { check } from "../../course/checks/fakes";
import { importFiles, labspace, scenario } from "./imported";

/** A scenario with these `details`; a step is its text, or its fields. */
function lessonOf(steps: (string | object)[], details: object = {}, more: Record<string, string> = {}) {
    const files = new Map(Object.entries(more));
    const listed = steps.map((step, index) => {
        if (typeof step !== "string") return step;
        files.set(`${index}.md`, step);
        return { text: `${index}.md` };
    });
    const result = importFiles(
        "killercoda",
        files.set("index.json", JSON.stringify({ details: { steps: listed, ...details } })),
    );
    expect(result.lint).toBe("");
    return { ...result, lesson: result.parsed[0]!, steps: result.parsed[0]!.steps };
}

const pre = (path: string, target: string, code: string, more = "") =>
    `<pre class="file" data-filename="${path}" data-target="${target}"${more}>\n${code}\n</pre>`;

describe("a made-up check is one that the solution passes", () => {
    const endless = [
        "docker logs -f db",
        "docker run -it busybox sh",
        "docker run -p 80:80 nginx",
        "vi notes",
        "python3",
        "python3 -m http.server",
        "while true; do date; done",
        "docker stop <container-id>",
        "echo 'open",
    ];

    test.each(endless)("`%s` alone gives a question", command => {
        const [step] = lessonOf([`\`${command}\`{{exec}}`]).steps;
        expect(step!.expect).toMatchObject([{ kind: "answer", spec: { question: "read", accept: ["Yes, go on"] } }]);
        expect(step!.solve).toEqual(["#: answer read = Yes, go on"]);
    });

    test.each([
        ...endless,
        "greet() { echo hi; }",
        "cd /tmp && ls | wc -l",
        "NAME=web",
        "for a in 1 2; do echo $a; done",
    ])("with `%s` at the end", async command => {
        const [step] = lessonOf([`\`docker ps\`{{exec}}\n\n\`${command}\`{{exec}}`]).steps;
        const commands = solveActions(step!.solve).flatMap((one): [string, number][] =>
            one.kind === "type" ? [[one.line, 0]] : [],
        );
        const { kind, spec } = step!.expect[0]!;
        expect(kind).toBe("command");
        expect(await check("command", spec as object, { commands })).toMatchObject({ status: "pass" });
    });

    test("a command at a container's prompt is not asked for", () => {
        const typed = ["docker ps", "docker run -it busybox sh", "hostname", "exit"];
        const [step] = lessonOf([typed.map(command => `\`${command}\`{{exec}}`).join("\n\n")]).steps;
        expect(step!.expect).toMatchObject([{ kind: "command", spec: { ran: "docker ps" } }]);
    });

    test("a file that is there already must get its new line", () => {
        const { steps } = lessonOf([pre("a.txt", "replace", "one"), pre("a.txt", "append", "two")]);
        expect(steps.map(step => step.expect[0]!.spec)).toEqual([
            { path: "a.txt" },
            { path: "a.txt", contains: ["two"] },
        ]);
    });

    test("what the introduction runs comes first in the solution", () => {
        const { steps } = lessonOf(
            ["`cat a`{{exec}}"],
            { intro: { text: "i.md" } },
            { "i.md": "\n\n`touch a`{{exec}}" },
        );
        expect(steps[0]!.solve).toEqual(["touch a", "cat a"]);
    });
});

test("each step that is only read has a question of its own", () => {
    const { steps, remarks } = lessonOf(["One.", "Two.", "Three."]);
    expect(steps.map(step => step.solve[0])).toEqual(
        ["read", "read-2", "read-3"].map(id => `#: answer ${id} = Yes, go on`),
    );
    expect(remarks).toEqual([]);
    const sections = "title: A\nsections: [{ contentPath: only.md }, { contentPath: only.md }]";
    expect(importFiles("labspace", labspace("Read.", { "labspace.yaml": sections })).remarks).toEqual([]);
});

test.each(["Look.", "Look.\n\n```\nopen", "Look. <!-- open", "Look.\n\n{passed}\n\nMore."])(
    "the ending is shown only when the last step has passed: %j",
    text => {
        const ending = "It was the <!-- not --> cable.\n\n<details><summary>Solution</summary>Plug it in.</details>";
        const [step] = lessonOf([text], { finish: { text: "end.md" } }, { "end.md": ending }).steps;
        expect(step!.prose).not.toContain("cable");
        expect(step!.after).toBe("It was the  cable.\n\n**Solution**\n\nPlug it in.");
    },
);

describe("Katacoda", () => {
    test.each([
        [
            "a file",
            pre("./app.py", "replace", "# a\n\n\nb = 1 &lt; 2"),
            "```python save=app.py\n# a\n\n\nb = 1 < 2\n```",
        ],
        ["a file below /root", pre("/root/a.txt", "replace", "```"), "````text save=a.txt\n```\n````"],
        ["a file elsewhere", pre("/etc/a.conf", "replace", "a"), "In `/etc/a.conf`:\n\n```ini copy\na\n```"],
        [
            "an addition to an unknown file",
            pre("a.txt", "append", "a"),
            "At the end of `a.txt`:\n\n```text copy\na\n```",
        ],
        ["the clipboard", '<pre class="file" data-target="clipboard">a</pre>', "```text copy\na\n```"],
        ["plain <pre>", "See: <pre><code># a\n\n*b*</code></pre> So.", "See:\n\n```text\n# a\n\n*b*\n```\n\nSo."],
        ["<pre> in a list", "1. See\n\n    <pre>\n    a\n    </pre>", "1. See\n\n   ```text\n   a\n   ```"],
        ["<pre> in code", "`<pre>` and `</pre>`", "`<pre>` and `</pre>`"],
        ["a copy mark in a sentence", "Use `a b`{{copy}} now.", "Use `a b` now.\n\n```text copy\na b\n```"],
        ["a copy mark alone", "`a b`{{copy}}", "```text copy\na b\n```"],
        ["a mark directly behind the code", "```\nls```{{execute}}\nSo.", "```bash run\nls\n```\nSo."],
        ["code directly behind the fence", "```ls -l\npwd```{{execute}}", "```bash run\nls -l\npwd\n```"],
        ["a mark below the fence", "```\nls\n```\n{{execute}}", "```bash run\nls\n```"],
        ["a span of several lines", "Do `ls \\\n  -l`{{execute}}", "Do\n\n```bash run\nls \\\n  -l\n```"],
        ["a key", "`^C`{{execute ctrl-seq}}", "`^C`"],
        ["an address", "At https://[[HOST_SUBDOMAIN]]-81-[[KATACODA_HOST]].a.example/b.", "At [port 81](port:81/b)."],
        ["a link", "[It](https://[[HOST2_SUBDOMAIN]]-81-[[KATACODA_HOST]].a.example)", "[It](port:81)"],
        [
            "addresses in code",
            "`curl [[HOST_SUBDOMAIN]]-81-[[KATACODA_HOST]].a.example [[HOST_IP]]`",
            "`curl http://localhost:81 127.0.0.1`",
        ],
    ])("%s", (_name, source, expected) => expect(lessonOf([source]).steps[0]!.prose).toBe(expected));

    test("a saved file is in the solution, and a link opens it", () => {
        const { steps, text } = lessonOf([
            `${pre("Dockerfile", "replace", "FROM busybox\n# hi")}\n\n\`Dockerfile\`{{open}} \`gone\`{{open}}`,
        ]);
        expect(steps[0]!.solve).toEqual(["#: save Dockerfile"]);
        expect(text("solution/Dockerfile")).toBe("FROM busybox\n# hi\n");
        expect(steps[0]!.prose).toMatch(/\n\[`Dockerfile`\]\(file:Dockerfile\) `gone`$/);
    });

    test("an insertion into an asset saves the whole file", () => {
        const { text } = lessonOf(
            [pre("a.xml", "insert", "&lt;b/&gt;", ' data-marker="<!-- here -->"')],
            { assets: { host01: [{ file: "a.xml" }] } },
            { "assets/a.xml": "<a><!-- here --></a>\n" },
        );
        expect(text("solution/a.xml")).toBe("<a><b/></a>\n");
    });

    test("a saved Dockerfile whose image is not here is still saved", () => {
        const { steps, text } = lessonOf([pre("Dockerfile", "replace", "FROM nobody/nothing")]);
        expect(steps[0]!.solve).toEqual(["#: save dockerfile.txt as Dockerfile"]);
        expect(text("solution/dockerfile.txt")).toBe("FROM nobody/nothing\n");
    });

    test("a placeholder that means nothing here is told", () => {
        expect(lessonOf(["\n[[KATACODA_HOST]]"]).told).toContain("0.md:2: Nothing replaces [[KATACODA_HOST]] here.");
    });

    test("the credits stay", () => {
        expect(lessonOf(["Read."], { intro: { credits: "The harbour" } }).lesson.introduction).toBe(
            "Credits: The harbour",
        );
    });

    test("an answer file is the last hint and the solution", () => {
        const [step] = lessonOf(
            [{ text: "a.md", answer: "b.md" }],
            {},
            { "a.md": "List.", "b.md": "`ls`{{execute}}" },
        ).steps;
        expect([step!.hints[2], step!.solve]).toEqual(["```bash run\nls\n```", ["ls"]]);
    });

    test("a quiz becomes questions, and the text does not give the answers away", () => {
        const [step] = lessonOf([
            "Now:\n\n>>Port?<<\n=== 80\n\n>>One?<<\n( ) a\n(*) b\n\n>>Some?<<\n[*] a\n[ ] b\n[*] c",
        ]).steps;
        expect(step!.prose).toBe("Now:");
        expect(step!.questions.map(({ ask, choices }) => [ask, choices.length])).toEqual([
            ["Port?", 0],
            ["One?", 2],
            ["Some?", 3],
        ]);
        expect(step!.expect.map(({ spec }) => spec)).toMatchObject([
            { accept: ["80"] },
            { accept: ["b"] },
            { all: ["a", "c"] },
        ]);
        expect(step!.solve).toEqual(["#: answer quiz = 80", "#: answer quiz-2 = b", "#: answer quiz-3 = a | c"]);
    });
});

test.each([
    ["a badge", "[![Build](https://a.example/b.svg)](https://a.example)", "[Build](https://a.example)"],
    ["a link of two lines", "[the\nnotes](notes.md)", "the notes"],
    ["a tag of two lines", '<a\n  href="https://a.example">it</a>', "[it](https://a.example)"],
    ["placeholders that look like links", "<name:tag> <me@a.example>", "\\<name:tag> \\<me@a.example>"],
    ["a command in a comment", "a\n<!--\n`ls`{{exec}}\n\n-->\nb", "a\nb"],
    ["a style sheet", "<style>\np { a: b }\n</style>\nText", "Text"],
    ["a fence below a tag", "<br>\n```\necho '<b>'\n```{{exec}}", "```bash run\necho '<b>'\n```"],
    ["a fence without an end", "```\nls", "```text\nls\n```"],
    ["a fence that leaves its list", "1. Do\n   ```\nls\n```{{exec}}", "1. Do\n   ```bash run\n   ls\n   ```"],
    ["an indented command", "Do:\n\n    `ls`{{exec}}", "Do:\n\n```bash run\nls\n```"],
    ["indented code at the beginning", "    ## a", "```text\n## a\n```"],
])("Markdown with %s", (_name, source, expected) => {
    const { parsed, lint, remarks } = importFiles("killercoda", scenario(source));
    expect([parsed[0]!.steps[0]!.prose, lint, remarks]).toEqual([expected, "", []]);
});

test("Python's imports are no images", () => {
    expect(lessonOf(["```python\nfrom redis import Redis\n```"]).told).not.toContain("import.no-image");
});
