/** Translates a release's course with its `translate`, and remixes it with the fingerprint that its `lint` prints. */
import { execFileSync } from "node:child_process";
import { appendFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parsePo, stringifyPo } from "pofile-ts";
import { load, tree } from "./tree.mjs";

const { writeFiles } = await load("tests/class/project-course.ts");
const drydock = (...words) =>
    execFileSync(process.execPath, ["--import", "tsx", "src/cli/main.ts", ...words], { cwd: tree, encoding: "utf8" });

const [translated, remix] = ["translated", "remix"].map(name => resolve(process.argv[3], name));
for (const folder of [translated, remix]) rmSync(folder, { recursive: true, force: true });

drydock("new", "course", translated, "--id", "lab");
rmSync(join(translated, "checks.schema.json"));
// only an answer in words has an entry for its alternatives
appendFileSync(
    join(translated, "01-basics/01-first/checks.yaml"),
    `
name:
  goal: name what the container was created from
  questions:
    origin: { ask: What is a container created from? }
  expect:
    - answer: { question: origin, accept: image }
`,
);
appendFileSync(join(translated, "01-basics/01-first/lesson.md"), "\n## Name it {#name}\n\nAnswer in one word.\n");
appendFileSync(join(translated, "01-basics/01-first/solve.sh"), "\n## step: name\n#: answer origin = image\n");

// every entry is filled in, so a key that changes shows as a missing translation
drydock("translate", "es", "--course", translated);
for (const folder of ["", "01-basics", "01-basics/01-first"]) {
    const path = join(translated, folder, "translations/es.po");
    const po = parsePo(readFileSync(path, "utf8"));
    for (const item of po.items) item.msgstr = [item.msgctxt ? "imagen" : `¡${item.msgid}`];
    writeFileSync(path, stringifyPo(po));
}

writeFiles(remix, {
    "course.yaml": "id: mine\ntitle: Mine\nsummary: A remix.\n",
    "01-week-1/part.yaml": "id: week-1\ntitle: Week 1\nsummary: One lesson.\nlessons: [basics/first]\n",
    "remix.yaml": `from: ../translated
changes:
  basics/first:
    without: [look]
    replace:
      run:
        text: Run the container from the lecture.
        checks: { points: 5 }
        solve: docker run --name hello busybox true
`,
});
const lint = () => drydock("lint", "--course", remix, "--images", "busybox:latest");
appendFileSync(join(remix, "remix.yaml"), `        ${/original: sha-\w+/.exec(lint())[0]}\n`);
if (lint().includes("lesson.original-")) throw new Error("The release does not accept its own fingerprint.");
