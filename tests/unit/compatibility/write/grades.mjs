/** Marks a project and a written answer with a release's `grades`, and keeps its input, `marks.csv`, `runs/` and the marks. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fakeRun } from "../fake-run.ts";
import { load, tree } from "./tree.mjs";

const { projectSources, rightFiles, writeFiles, ESSAY } = await load("tests/class/project-course.ts");
const { readCatalog } = await load("src/classroom/verify/catalog.ts");

const folder = resolve(process.argv[3], "grades");
rmSync(folder, { recursive: true, force: true });
const course = writeFiles(join(folder, "course"), projectSources);
const catalog = await readCatalog([course]);
const roster = join(folder, "roster.csv");
writeFileSync(roster, "Name,Group\nZoë Lind,\nAl Roe,\nBen Bo,\nCem Can,Team Red\nDee Dahl,Team Red\n");

const pathsOf = name => ({ source: join(folder, name, "submissions"), output: join(folder, name, "output") });

function grades(name) {
    const { source, output } = pathsOf(name);
    const flags = ["--course", course, "--lesson", `work/${name}`, "--roster", roster, "--output", output, "--json"];
    const command = ["--import", "tsx", "src/cli/main.ts", "grades", source, ...flags];
    // without an image, a run that is missing stops the command instead of starting a VM
    const env = { ...process.env, DRYDOCK_CACHE: join(tree, "empty-cache") };
    return JSON.parse(execFileSync(process.execPath, command, { cwd: tree, env, encoding: "utf8" }));
}

/** Types into the Points and Comment of the empty rows that begin with each key. */
function fillIn(name, cells) {
    const path = join(pathsOf(name).output, "marks.csv");
    let text = readFileSync(path, "utf8");
    for (const [start, typed] of Object.entries(cells)) {
        const row = new RegExp(`^(${start}[^]*?),,,(k[0-9a-f]{16})`, "m");
        if (!row.test(text)) throw new Error(`No empty row begins with ${start}:\n${text}`);
        text = text.replace(row, `$1,${typed},$2`);
    }
    writeFileSync(path, text);
}

/** Keeps the final marks and feedback, and of the output folder only what the next run reads. */
function finish(name) {
    const { output } = pathsOf(name);
    const students = grades(name).students.map(({ name, total, marks }) => ({
        name,
        total,
        steps: Object.fromEntries(marks[0].steps.map(({ id, points }) => [id, points])),
    }));
    const texts = join(output, "feedback", `web-work-${name}`);
    const feedback = Object.fromEntries(
        readdirSync(texts).map(file => [file, readFileSync(join(texts, file), "utf8")]),
    );
    writeFileSync(join(folder, name, "expected.json"), `${JSON.stringify({ students, feedback }, undefined, 1)}\n`);
    for (const entry of readdirSync(output))
        if (entry !== "marks.csv" && entry !== "runs") rmSync(join(output, entry), { recursive: true });
}

/** What the command does up to the empty sheet, without a machine. */
async function testWithoutMachine() {
    const { findSubmissions } = await load("src/cli/grade-projects.ts");
    const { gradeClass } = await load("src/classroom/grades/grades.ts");
    const { readRoster } = await load("src/classroom/grades/roster/roster.ts");
    const { projectsOf, testProjects } = await load("src/classroom/verify/class-projects.ts");
    const { MarksSheet } = await load("src/classroom/grades/marks-sheet.ts");
    const { source, output } = pathsOf("site");
    const only = [catalog.find("work/site")];
    const submissions = await findSubmissions(source, catalog, { only, output });
    const { students } = gradeClass(submissions, catalog, { only, roster: await readRoster(readFileSync(roster)) });
    await testProjects(projectsOf(students, catalog), {
        folder: join(output, "runs"),
        jobs: 1,
        prepare: async () => undefined,
        test: async (lesson, files) => fakeRun(lesson.withSeed(""), files),
        say: () => undefined,
    });
    return new MarksSheet(undefined).write(students);
}

/** Ben's work changes after it was marked, so his row stays without counting. */
async function project() {
    const { source, output } = pathsOf("site");
    const asRoot = rightFiles.Dockerfile.replace(/^USER.*\n/m, "");
    writeFiles(source, {
        "zoe-lind/Dockerfile": rightFiles.Dockerfile,
        "zoe-lind/REPORT.md": "BusyBox needs no packages.\n",
        "al-roe/Dockerfile": asRoot,
        "ben-bo/Dockerfile": `# first try\n${asRoot}`,
        "team-red/Dockerfile": "FROM busybox:latest\n",
    });
    writeFileSync(join(output, "marks.csv"), await testWithoutMachine());
    fillIn("site", {
        "Zoë Lind": '17.5,"""Small"" is no reason.\nGive the size, in MB: größer als 1?"',
        "Al Roe": "0,- No report.",
        "Ben Bo": "5,For the first try.",
        "Team Red,A web site,It builds": "15,It builds by hand.",
        "Team Red,A web site,Your report": "8,",
    });
    writeFiles(source, { "ben-bo/Dockerfile": `# second try\n${asRoot}` });
    await testWithoutMachine();
    finish("site");
}

async function writtenAnswer() {
    const { writeHandIn } = await load("src/classroom/hand-in/hand-in.ts");
    const { noProgress } = await load("src/course/runner/progress/progress.ts");
    const at = Date.UTC(2027, 0, 11, 9);
    const progress = {
        ...noProgress(catalog.find(ESSAY)),
        passed: { explain: { at, attempts: 1 } },
        answers: { why: "Images share layers,\nso a pull is shorter." },
    };
    const lessons = [{ id: ESSAY, progress, transcript: [], files: new Map(), recordings: [] }];
    const handIn = await writeHandIn({ student: { name: "Zoë Lind", id: "" }, seed: "0123456789abcdef", at, lessons });
    writeFiles(pathsOf("essay").source, { "zoe.drydock-hand-in": handIn });
    grades("essay");
    fillIn("essay", { "Zoë Lind": "3.5,Mention the build cache too." });
    finish("essay");
}

await project();
await writtenAnswer();
