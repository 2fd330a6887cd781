/** Sources put together at random from what authors write, well-formed or not. Each must give a lesson that lints. */
import { expect, test } from "vitest";
import type { Format } from "../../../../src/authoring/import/import-course";
import { randomNumbers } from "../../machine/emulator/fake-image";
import { importFiles } from "./imported";

const pieces = [
    ...["Some words.", "# One", "## Two {#two}", "Under\n---", "---", "- item", "1. item", "> quoted", "    indented"],
    ...["| a | b |\n| - | - |\n| [c](c.md) | `d|e` |", "{passed}", "{question: read}", "\\", "`", "[", "]", "(", "!"],
    ...["```", "~~~", "````", "```{{exec}}", "```{{copy}}", "```cobol run fails\nls", "```\n```{{exec}}", "{{exec}}"],
    ...["`ls`{{exec}}", "`docker logs -f web`{{execute T2}}", "`vi a`{{exec}}", "`a b`{{copy}}", "`a.txt`{{open}}"],
    ...["`gone.txt`{{open}}", "`echo 'open`{{exec}}", "`docker stop <id>`{{exec}}", "`#: save x`{{exec}}"],
    ...[
        "`docker run nobody/nothing`{{exec}}",
        "`kubectl get pods`{{exec}}",
        "```\ncat <<END\n## step: x\nEND\n```{{exec}}",
    ],
    ...["`ls \\\n -l`{{execute}}", "```\npwd```{{execute}}", "<!--", "-->", "<!-- `ls`{{exec}} -->", "<br>", "</b>"],
    ...["<details>", "</details>", "<details><summary>Tip</summary>", "<details><summary>Solution</summary>", "<pre>"],
    ...[
        "</pre>",
        "<script>",
        "<h2>Big</h2>",
        '<a\nhref="x.md">a</a>',
        '<img src="my pic.png">',
        "<name:tag>",
        "<a@b.example>",
    ],
    ...[
        "[a](b.md)",
        "[a\nb](#top)",
        "[a](<b c>)",
        "[a]()",
        "[a](file:gone)",
        "[a](port:0)",
        "[a](lesson:a/b)",
        "[a][1]",
    ],
    ...[
        "[1]: c.md",
        "![](pic.png)",
        "![a](gone.gif)",
        "[![a](https://a.example/b.svg)](https://a.example)",
        "<http://[>",
    ],
    ...[
        "{{TRAFFIC_HOST1_80}}",
        "[a]({{TRAFFIC_HOST2_99999}})",
        "https://[[HOST_SUBDOMAIN]]-80-[[KATACODA_HOST]].example/",
    ],
    ...[">>Which?<<\n(*) a\n( ) b", ">>All?<<\n[*] a|b\n[*] c", ">>Say<<\n=~= a(", ">>Nothing<<", "\r", "\t", "日本語"],
    ...["a.txt", "a.txt/b", "Dockerfile", "x/Dockerfile", "a b", "../a", ".keep"].flatMap(path => [
        `<pre class="file" data-filename="${path}" data-target="replace">\nFROM nobody/nothing\n</pre>`,
        `<pre data-filename="${path}" data-target="append">\`\`\`</pre>`,
        `\`\`\`text save-as="${path}"\nFROM busybox\n\`\`\``,
        `:fileLink[it]{path="${path}" line=7}`,
    ]),
    ...[":::note", ":::", "```bash\necho $$who$$\n```", "$$who$$", "```text save-as=$$who$$.txt\na\n```"],
    ...[
        "::variableDefinition[who]{prompt=a}",
        '::variableSetButton[a]{variables="who=a: b"}',
        '::variableSetButton[a]{variables="who="}',
    ],
];
const titles = [
    "Same",
    "Same",
    "",
    "1.10",
    "true",
    "a: b # c",
    "日本語",
    "[[a](b)](c)",
    "<!-- a",
    "constructor",
    "two\nlines",
    "{#x}",
];
const scripts = ["test -f a", "#!/bin/sh\n", "", "#!/bin/sh\n  ls\n", "docker pull nobody/nothing", "VERIFY\n\ta"];
const assets = ["a.txt", "Dockerfile", ".keep", "*", "**", "deep", "deep/Dockerfile", "a\\b", "gone"];
const targets = ["/root", "~/a.txt", "/root/solution", "/etc", "/", "..", "c:\\a", ""];
const files = {
    "pic.png": "png",
    "my pic.png": "png",
    ...Object.fromEntries(
        ["a.txt", "Dockerfile", ".keep", "deep/Dockerfile", "a\\b"].map(name => [
            `assets/${name}`,
            "FROM nobody/nothing\n",
        ]),
    ),
};

function sourceOf(format: Format, seed: number): Map<string, string> {
    const random = randomNumbers(seed);
    const one = <Item>(list: readonly Item[]): Item => list[Math.floor(random() * list.length)]!;
    const some = <Item>(most: number, make: () => Item): Item[] => Array.from({ length: 1 + random() * most }, make);
    const source = new Map(Object.entries(files));
    const file = (content: string): string => {
        const name = `${source.size}.md`;
        source.set(name, content);
        return name;
    };
    const text = () => file(some(10, () => one(pieces) + one(["", " ", "\n", "\n", "\n\n", "\n\n"])).join(""));
    const perhaps = (make: () => string) => (random() < 0.3 ? make() : undefined);
    const script = () => perhaps(() => file(one(scripts)));
    const about = { title: one(titles), description: one([...titles, ...pieces]) };
    if (format === "labspace") {
        const sections = some(3, () => ({ title: one(titles), contentPath: text() }));
        return source.set("labspace.yaml", JSON.stringify({ ...about, sections }));
    }
    const details = {
        intro: { text: perhaps(text), background: script() },
        steps: some(3, () => ({
            title: one(titles),
            text: text(),
            answer: perhaps(text),
            verify: script(),
            foreground: script(),
        })),
        finish: { text: perhaps(text) },
        assets: { host01: some(3, () => ({ file: one(assets), target: one(targets) })) },
    };
    return source.set("index.json", JSON.stringify({ ...about, details }));
}

/** The linter's notes that are true of the source itself, which no conversion can change. */
const ofTheSource = ["lesson.image-not-bundled", "lesson.holds-already"];

/** `counts`: how many sources of each format. */
export function alwaysLintsSuite(counts: [Format, number][]): void {
    test.each(counts)("whatever a %s source holds, it becomes a lesson that lints", (format, seeds) => {
        for (let seed = 1; seed <= seeds; seed++) {
            const source = sourceOf(format, seed);
            const failure = `seed ${seed}: ${JSON.stringify([...source].slice(Object.keys(files).length))}`;
            // the only scenario of a source is not skipped: the importer throws if it does not lint
            const imported = () => {
                const { lint, remarks, parsed } = importFiles(format, source);
                return {
                    lint,
                    lessons: parsed.length,
                    notes: remarks.filter(({ code }) => !ofTheSource.includes(code)),
                };
            };
            let found: unknown;
            try {
                found = imported();
            } catch (thrown) {
                found = thrown;
            }
            expect(found, failure).toEqual({ lint: "", lessons: 1, notes: [] });
        }
    });
}
