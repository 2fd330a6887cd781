/** marks.csv: every row is applied exactly, or the command stops and changes nothing. */
import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { expect, test, vi } from "vitest";
import { writeCsv } from "../../../../src/classroom/grades/gradebook";
import { digestOfFiles } from "../../../../src/classroom/grades/projects/read-projects";
import { projectSources, rightFiles, writeFiles } from "../../../class/project-course";
import { reuseOwnCourse } from "../../authoring/cached-course";
import { temporaryFolder } from "../server/test-class";
import { asRoot, below, grade } from "./project-grading";

reuseOwnCourse();

vi.mock("../../../../src/image/store/current-image", () => ({ currentImage: async () => ({ manifest: {} }) }));
vi.mock("../../../../src/cli/build/on-demand", () => ({ buildPack: undefined }));
vi.mock("../../../../src/classroom/verify/test-project", () => import("./fake-tests"));

type Row = Record<string, string>;

const [REPORT, HIDDEN] = ["Your report", "It does not run as root"];
const ADA = "Ada Aho (1001)";
const ROSTER =
    "Name,Email,ID,Group\nAda Aho,ada@example.org,1001,\nBen Bo,ben@example.org,1002,Red\nCem Can,cem@example.org,1003,Red\n";

/** After a first run, in which Ada's tests earn 60 points and those of the team Red 80. */
async function marked() {
    const source = writeFiles(temporaryFolder(), { ...below("Ada Aho/", asRoot), ...below("Red/", rightFiles) });
    const [output, course] = [temporaryFolder(), writeFiles(temporaryFolder(), { ...projectSources })];
    const roster = join(writeFiles(temporaryFolder(), { "r.csv": ROSTER }), "r.csv");
    const run = () => grade(source, output, "--roster", roster, "--course", course);
    await run();
    const path = join(output, "marks.csv");
    const read = (): Row[] => parse(readFileSync(path), { columns: true, bom: true });
    function save(rows: readonly Row[]): void {
        const header = [...new Set(rows.flatMap(row => Object.keys(row)))];
        writeFileSync(path, writeCsv([header, ...rows.map(row => header.map(heading => row[heading]))]));
    }
    const files = () =>
        readdirSync(output, { recursive: true, encoding: "utf8" }).map(name => [
            name,
            statSync(join(output, name)).mtimeMs,
        ]);
    return {
        ...{ source, output, course, path, run, read, save },
        type: (item: string, cells: Row) =>
            save(read().map(row => (row.Student === ADA && row.Item === item ? { ...row, ...cells } : row))),
        totals: async () => (await run()).students.map(({ total }) => total),
        async expectRefusal(words: string) {
            const before = files();
            await expect(run()).rejects.toThrow(words);
            expect(files()).toEqual(before);
        },
    };
}

type Marked = Awaited<ReturnType<typeof marked>>;

test("it lists every item with what it earns, and a test's result can be overridden and restored", async () => {
    const { read, type, totals, output } = await marked();
    const earned = () => read().flatMap(row => (row.Student === ADA ? [[row.Item, row["Earns now"]]] : []));
    expect(read()).toHaveLength(2 * earned().length);
    expect(earned()).toEqual(
        expect.arrayContaining([
            ["It builds", "20"],
            [REPORT, ""],
            [HIDDEN, "0"],
        ]),
    );
    type(REPORT, { Points: "10" });
    type(HIDDEN, { Points: "15", Marker: "Kim" });
    expect(await totals()).toEqual([85, null, null]);
    expect(read().find(({ Item }) => Item === HIDDEN)).toMatchObject({ "Earns now": "15", Marker: "Kim" });
    const table = readFileSync(join(output, "grades.csv"), "utf8");
    expect(table).toContain(`""${HIDDEN}"": marked by hand, 15 of 20.`);
    type(HIDDEN, { Points: "" });
    expect(await totals()).toEqual([70, null, null]);
});

test("a comment without points marks nothing", async () => {
    const { type, totals, output } = await marked();
    type(REPORT, { Comment: "Too short." });
    type("It builds", { Comment: "\x1b[32mTidy\x1b[0m." });
    expect(await totals()).toEqual([null, null, null]);
    type(REPORT, { Points: "0" });
    expect(await totals()).toEqual([60, null, null]);
    expect(readFileSync(join(output, "feedback/web-work-site/ada-aho-1001.txt"), "utf8")).toMatch(
        /Tidy\.[^]*Too short\./,
    );
});

test("hidden items that need review are named by their titles", async () => {
    const output = temporaryFolder();
    await grade(writeFiles(temporaryFolder(), { "Ada/Dockerfile": "CRASH" }), output);
    for (const file of ["grades.csv", "report.html", "marks.csv"]) {
        const text = readFileSync(join(output, file), "utf8");
        expect(text).toContain(HIDDEN);
        expect(text).not.toMatch(/hidden-|Hidden test/);
    }
});

test("a row that was added by hand counts if it names one student or team, and one item", async () => {
    const { read, save, totals } = await marked();
    save([
        ...read(),
        { Student: "aho, ada", Item: "your report", Points: "5" },
        { Student: "1001", Item: HIDDEN, Points: "1" },
        { Student: "Red", Lesson: "work/site", Item: "report", Points: "7" },
    ]);
    expect(await totals()).toEqual([66, 87, 87]);
    expect(await totals()).toEqual([66, 87, 87]);
});

const added =
    (row: Row) =>
    ({ read, save }: Marked) =>
        save([...read(), { Item: REPORT, Points: "5", ...row }]);
const typed =
    (cells: Row) =>
    ({ type }: Marked) =>
        type(REPORT, cells);

test("a row that cannot be applied exactly is refused before anything is tested or written", async () => {
    const sheet = await marked();
    const empty = readFileSync(sheet.path);
    const row = `Row ${sheet.read().findIndex(({ Item }) => Item === REPORT) + 2} (${ADA}, ${REPORT})`;
    const { Key } = sheet.read()[0]!;
    const withBytes = (bytes: string) => () => {
        sheet.type(REPORT, { Comment: "COMMENT" });
        writeFileSync(sheet.path, readFileSync(sheet.path, "utf8").slice(1).replace("COMMENT", bytes), "latin1");
    };
    const mistakes: [(sheet: Marked) => void, string][] = [
        [typed({ Points: "15%" }), `${row}: Points has "15%", which must be a number from 0 to 20`],
        [typed({ Points: "15/20" }), 'Points has "15/20"'],
        [typed({ Points: "90", "Out of": "100" }), `${row}: Out of was changed to "100", but the item has 20 points`],
        [typed({ "Out of": "10" }), 'Out of was changed to "10"'],
        [typed({ "Earns now": "12" }), `${row}: "12" was typed into Earns now`],
        [typed({ Points: "5", Item: HIDDEN }), `Its Key is that of ${ADA}, ${REPORT}`],
        [typed({ Points: "5", Key: "k1" }), 'Its Key "k1" is damaged'],
        [typed({ "": "see me" }), `${row}: "see me" is under no heading`],
        [added({ Student: "Zed" }), 'No submission is from "Zed"'],
        [added({ Student: "Ada Aho", Item: "Bonus" }), 'They have no item "Bonus"'],
        [added({ Student: "Ben Bo" }), 'Name the team, "Red"'],
        [added({ Student: "Red", Key: Key! }), "It has the same Key as row 2"],
        [
            () => [typed({ Points: "4" }), added({ Student: "Ada Aho" })].forEach(edit => edit(sheet)),
            "is for the same item",
        ],
        // "Pěkné" in Windows-1250 is also valid Windows-1252
        [withBytes("P\xeckn\xe9"), `${row}: "Pìkné" is not in UTF-8`],
        [withBytes("P?kne"), '"P?kne" seems to have lost letters'],
    ];
    // a run would test them again
    rmSync(join(sheet.output, "runs"), { recursive: true });
    for (const [edit, words] of mistakes) {
        writeFileSync(sheet.path, empty);
        edit(sheet);
        await sheet.expectRefusal(words);
    }
    writeFiles(sheet.output, { "marks.csv": empty, "marks.xlsx": "" });
    await sheet.expectRefusal("marks.xlsx may hold marks");
});

test("points do not pass to an item that now has another maximum", async () => {
    const { type, totals, course, expectRefusal } = await marked();
    type(REPORT, { Points: "10" });
    await totals();
    const checks = join(course, "01-work/01-site/checks.yaml");
    writeFileSync(checks, readFileSync(checks, "utf8").replace(/(^report:[^]*?points:) 20/m, "$1 10"));
    await expectRefusal('"10" was given out of 20, but the item now has 10 points. Set Out of to 10');
    type(REPORT, { Points: "5", "Out of": "10" });
    expect(await totals()).toEqual([65, null, null]);
});

test("staff decide whether points pass to changed work, and rows for other lessons stay", async () => {
    const { type, read, save, run, source, expectRefusal } = await marked();
    type(REPORT, { Points: "10" });
    const other = { Student: ADA, Lesson: "An essay", Item: "Explain", Points: "3", Key: `k${"0".repeat(16)}` };
    save([...read(), other]);
    writeFiles(source, { "Ada Aho/more": "" });
    await expectRefusal('"10" was typed for work that has since changed');
    type(REPORT, { Key: "" });
    const { students, uncounted } = await run();
    expect([students[0]!.total, uncounted]).toEqual([70, [`${ADA}, An essay, Explain: "3"`]]);
    expect(read().at(-1)).toMatchObject(other);
});

test("a row that names the student by their email address, as release 1.2 did, still counts", async () => {
    const { type, totals, source } = await marked();
    const files = Object.keys(asRoot).map(path => [path, readFileSync(join(source, "Ada Aho", path))] as const);
    const Student = "Ada Aho (ada@example.org)";
    const about = JSON.stringify([Student, "@web/work/site", "report", digestOfFiles(new Map(files))]);
    type(REPORT, { Student, Points: "10", Key: `k${createHash("sha256").update(about).digest("hex").slice(0, 16)}` });
    expect(await totals()).toEqual([70, null, null]);
});

test("a sheet that cannot be replaced stays as staff left it", async () => {
    const { type, run, path } = await marked();
    type(REPORT, { Points: "10" });
    const before = readFileSync(path);
    mkdirSync(`${path}.new`);
    await expect(run()).rejects.toMatchObject({ code: "output.cannot-write" });
    expect(readFileSync(path)).toEqual(before);
});

test("a marking scheme and a regrade reach the mark and the feedback", async () => {
    const { read, type, totals, output, expectRefusal } = await marked();
    expect(read().find(({ Item }) => Item === REPORT)!["To review"]).toContain("no-other: It compares");
    type(REPORT, { Scheme: "no-raeson" });
    await expectRefusal("Its comments are no-reason, no-other.");
    type(REPORT, { Scheme: "No-reason; no-other", "Regrade request": "It names Alpine." });
    expect(await totals()).toEqual([65, null, null]);
    const feedback = () => readFileSync(join(output, "feedback/web-work-site/ada-aho-1001.txt"), "utf8");
    expect(feedback()).toContain("has not been answered yet");
    type(REPORT, { Scheme: "no-reason", "Regrade answer": "So it does." });
    expect(await totals()).toEqual([70, null, null]);
    expect(feedback()).toContain("(−10 points)\n  Regrade request: It names Alpine.\n  Answer: So it does.");
});
