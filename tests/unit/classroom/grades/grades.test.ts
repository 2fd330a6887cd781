import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { zipSync } from "fflate";
import { afterAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { encodeText } from "../../../../src/shared/bytes/bytes";
import { grades as command } from "../../../../src/cli/commands/grades";
import { gradeClass, totalOf } from "../../../../src/classroom/grades/grades";
import { readRoster } from "../../../../src/classroom/grades/roster/roster";
import { readSubmissions } from "../../../../src/classroom/grades/submissions/submissions";
import { readCatalog } from "../../../../src/classroom/verify/catalog";
import { fileOf, folderWith, LESSON, tinyCourse, type Work } from "./tiny-course";
import { reuseOwnCourse } from "../../authoring/cached-course";

reuseOwnCourse();

type Files = Record<string, string | Uint8Array>;

/** Verification has tests of its own. */
const AS_REPORTED = { countsUnverified: true };

const course = folderWith(tinyCourse);
const catalog = await readCatalog([course]);
afterAll(() => rmSync(course, { recursive: true }));

function temporary(files: Files): string {
    const folder = folderWith(files);
    onTestFinished(() => rmSync(folder, { recursive: true }));
    return folder;
}

const read = (files: Files, name = "") => readSubmissions(join(temporary(files), name));

async function graded(works: Record<string, Work>, roster?: string) {
    const files = await Promise.all(
        Object.entries(works).map(async ([path, work]) => [path, await fileOf(work)] as const),
    );
    const options = { roster: roster === undefined ? undefined : readRoster(encodeText(roster)), ...AS_REPORTED };
    return gradeClass(await read(Object.fromEntries(files)), catalog, options);
}

const zoe: Work = { name: "Zoë Müller", seed: 1 };
const alex: Work = { name: "Alex Kim", seed: 2 };
const file = await fileOf(zoe);

test("half points reach the total", async () => {
    const halves = Object.entries(tinyCourse).map(([path, text]) => [path, text.replace("points: 2", "points: 0.5")]);
    const lessons = await readCatalog([temporary(Object.fromEntries(halves) as Files)]);
    const work = { ...zoe, passed: ["tidy", "greet"], progress: { points: { tidy: 0.5, greet: 3 } } };
    const { students } = gradeClass(await read({ "zoe.drydock-hand-in": await fileOf(work) }), lessons, AS_REPORTED);
    expect(students.map(totalOf)).toEqual([3.5]);
});

test("work counts if the student's browser holds the course beside another with the same id", async () => {
    const { students } = await graded({ a: zoe, b: { ...alex, id: LESSON.replace("/", "--2/") } });
    expect(students.map(totalOf)).toEqual([2, 2]);
});

describe("finding hand-ins", () => {
    test("reads an LMS's zip, names what is damaged, and skips litter", async () => {
        const all = zipSync({
            "Zoë Müller_41_assignsubmission_file_/work (1).drydock-hand-in": file,
            "Alex Kim_42_assignsubmission_file_/all.zip": zipSync({ "x_1_2_renamed.txt": file }),
            "kimalex_LATE_12_900_work-1.drydock-hand-in": file,
            "cut.drydock-hand-in": file.slice(0, -20),
            "empty.drydock-hand-in": new Uint8Array(),
            "cut.zip": zipSync({ file }).slice(0, -30),
            "essay.docx": zipSync({ file }),
            "__MACOSX/._work.drydock-hand-in": Uint8Array.of(0, 5),
            ".DS_Store": Uint8Array.of(0),
        });
        const found = await read({ "all.zip": all }, "all.zip");
        expect(found.read.map(({ submitter }) => submitter)).toEqual([
            { lms: "moodle", name: "Zoë Müller", lmsId: "41" },
            { lms: "moodle", name: "Alex Kim", lmsId: "42" },
            { lms: "canvas", letters: "kimalex", lmsId: "12", upload: 900, late: true },
        ]);
        expect(found.damaged.map(({ path }) => path)).toEqual([
            "cut.drydock-hand-in",
            "empty.drydock-hand-in",
            "cut.zip",
        ]);
        expect(found.ignored).toEqual(["essay.docx"]);
    });

    test("reads folders and files whose names are not UTF-8, as unzip leaves them", async () => {
        const root = temporary({});
        const at = (path: string) => Buffer.concat([Buffer.from(root), Buffer.from(path, "latin1")]);
        mkdirSync(at("/Zoë Müller_41_assignsubmission_file"));
        writeFileSync(at("/Zoë Müller_41_assignsubmission_file/zoë.drydock-hand-in"), file);
        const found = await readSubmissions(root);
        expect(found.damaged).toEqual([]);
        expect(found.read.map(({ submitter }) => submitter)).toEqual([
            { lms: "moodle", name: "Zoë Müller", lmsId: "41" },
        ]);
    });

    test.each([
        ["lab_2026_01_12/zoe", "lab_2026_01_12/alex"],
        ["cs101_2026_1_lab/zoe", "cs101_2026_1_lab/alex"],
        ["lab_2026_10_12_zoe", "lab_2026_10_13_alex"],
        ["lab_12_10_2026_zoe", "lab_12_10_2026_alex"],
        ["zoe_1_2_lab", "alex_1_2_lab"],
    ])("the numbers in %s are not Canvas's id of one student", async (one, other) => {
        const { students } = await graded({ [one]: zoe, [other]: alex });
        expect(students.map(({ name, flags }) => [name, flags])).toEqual([
            ["Alex Kim", []],
            ["Zoë Müller", []],
        ]);
    });

    test.each(["zoe_77_900_work", "Z M_77_assignsubmission_file/work", "unpacked/work"])(
        "%s is assigned by a folder with the student's ID",
        async path => {
            const roster = 'Student,ID,SIS Login ID,Section\n"Müller, Zoë",11,zmueller,A\n';
            const { students } = await graded({ [`zmueller/${path}`]: { ...zoe, name: "Z" } }, roster);
            expect(students.map(({ onRoster }) => onRoster?.name)).toEqual(["Zoë Müller"]);
        },
    );

    test("a zip that is too deep, too full or larger than it says costs only itself", async () => {
        const deep = [1, 2, 3, 4].reduce<Uint8Array>(inner => zipSync({ "a.zip": inner }), zipSync({ file }));
        const full = zipSync(
            Object.fromEntries(Array.from({ length: 5_001 }, (_, at) => [`._${at}`, new Uint8Array()])),
            { level: 0 },
        );
        const lying = Buffer.from(zipSync({ "a.drydock-hand-in": new Uint8Array(1 << 20) }));
        lying.writeUInt32LE(10, lying.indexOf("PK\x01\x02", 0, "latin1") + 24);
        const all = zipSync(
            { "deep.zip": deep, "full.zip": full, "lying.zip": lying, "z.drydock-hand-in": file },
            { level: 0 },
        );
        const found = await read({ "all.zip": all });
        expect(found.damaged.map(({ why }) => why)).toEqual([
            expect.stringContaining("nested more than 4 deep"),
            expect.stringContaining("more than 5000 files"),
            expect.stringContaining("too many bytes"),
        ]);
        expect(found.read).toHaveLength(1);
    });
});

describe("marks", () => {
    test("come from the instructor's points and policy, not the file's", async () => {
        const progress = { points: { tidy: 100 }, help: { tidy: { hints: 1, wrong: {} } } };
        const { students } = await graded({ a: { ...zoe, passed: ["tidy", "invented"], progress } });
        expect(students.map(totalOf)).toEqual([1.8]);
    });

    test("the latest hand-in counts, by Canvas's order before the student's clock", async () => {
        const { students } = await graded({
            z_11_2_a: { ...zoe, at: 1 },
            z_11_1_a: { ...zoe, at: 9, passed: ["tidy", "greet"] },
        });
        expect(students.map(totalOf)).toEqual([2]);
        expect(students[0]!.notes.join()).toContain("An earlier one reports 5 points");
    });

    test.each<[Partial<Work>, string]>([
        [{ progress: { version: 7 } }, "version 7"],
        [{ progress: { format: 2 } }, "newer Drydock"],
        [{ id: "@other/desk/challenge" }, "--course"],
    ])("%j gets no mark, not a zero", async (work, reason) => {
        const [student] = (await graded({ a: { ...zoe, ...work } })).students;
        expect(totalOf(student!)).toBeUndefined();
        expect(student!.problems.join()).toContain(reason);
    });

    test("a student whose file cannot be graded is to be reviewed, not missing", async () => {
        const found = await read({
            "Zoë Müller_1_assignsubmission_file/a.drydock-hand-in": file.slice(0, -20),
            "Sam ONeil_2_assignsubmission_file/essay.pdf": "%PDF",
            "Alex Kim_3_assignsubmission_file/a.drydock-hand-in": await fileOf(alex),
            "Alex Kim_3_assignsubmission_file/b.drydock-hand-in": "",
            "Alex Kim_3_assignsubmission_file/notes.txt": "notes",
            "readme.txt": "Lab 3",
        });
        const roster = readRoster(encodeText("Name\nZoë Müller\nSam O'Neil\nAlex Kim\nPat Lee\n"));
        const { students, missing } = gradeClass(found, catalog, { roster, ...AS_REPORTED });
        expect(students.map(one => [one.name, totalOf(one), one.problems])).toEqual([
            ["Alex Kim", 2, ["The file Alex Kim_3_assignsubmission_file/b.drydock-hand-in could not be read."]],
            ["Sam O'Neil", undefined, [expect.stringMatching(/no hand-in, only other files.*essay\.pdf/)]],
            ["Zoë Müller", undefined, [expect.stringMatching(/a\.drydock-hand-in could not be read/)]],
        ]);
        expect(missing.map(({ name }) => name)).toEqual(["Pat Lee"]);
        expect(gradeClass(found, catalog, AS_REPORTED).students.map(({ problems }) => problems.length)).toEqual([1]);
    });

    test("equal names stay apart, and match nobody among equal names on the roster", async () => {
        const works = { a: alex, b: { ...alex, seed: 3 } };
        expect((await graded(works)).students).toHaveLength(2);
        const { students, missing } = await graded(works, "Name,ID\nAlex Kim,1\nAlex Kim,2\n");
        expect(students.map(({ onRoster }) => onRoster)).toEqual([undefined, undefined]);
        expect(missing).toHaveLength(2);
    });

    test("two Moodle accounts of one name do not share the roster's one student", async () => {
        const works = {
            "Alex Kim_1_assignsubmission_file_/a": alex,
            "Alex Kim_2_assignsubmission_file_/a": { ...alex, seed: 3 },
        };
        const { students } = await graded(works, "Name\nAlex Kim\n");
        expect(students.map(({ unmatched }) => unmatched)).toEqual(
            Array(2).fill("Several accounts in the LMS could be Alex Kim."),
        );
    });
});

describe("copies", () => {
    const flags = async (works: Record<string, Work>) => (await graded(works)).students.map(one => one.flags.join(" "));

    test.each<[string, Partial<Work>, RegExp, RegExp]>([
        ["an equal seed", { seed: 1 }, /Same seed as Zoë/, /Same seed as Alex/],
        ["an imported pass", { origin: 1 }, /from the browser of Zoë/, /handed in by Alex/],
    ])("%s flags both", async (_, work, copier, source) => {
        expect(await flags({ a: zoe, b: { ...alex, ...work } })).toEqual([
            expect.stringMatching(copier),
            expect.stringMatching(source),
        ]);
    });

    test("passes without an origin are compared by their times", async () => {
        const progress = { passed: { tidy: { at: 5, attempts: 1 }, greet: { at: 6, attempts: 1 } } };
        expect(await flags({ a: { ...zoe, progress }, b: { ...alex, progress } })).toEqual(
            Array(2).fill(expect.stringMatching(/same millisecond/)),
        );
    });

    test("a copy's mark is held until --accept or --refuse, and its author's is not", async () => {
        const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
        onTestFinished(() => log.mockRestore());
        const folder = temporary({ "in/a": await fileOf(zoe), "in/b": await fileOf({ ...alex, origin: 1 }) });
        const run = async (...flags: string[]) => {
            await command.run([join(folder, "in"), "--course", course, "--output", folder, "--no-verify", ...flags]);
            const rows = readFileSync(join(folder, "grades.csv"), "utf8").trim().split("\r\n");
            return rows.slice(1).map(row => row.split(",").slice(2, 6).join());
        };
        expect(await run()).toEqual([",5,,held: possible copy", "2,5,2,self-reported"]);
        expect(log.mock.calls.join()).toMatch(/Alex Kim: held: possible copy.*Decide with --accept or --refuse/s);
        expect((await run("--accept", "alex kim"))[0]).toBe("2,5,2,self-reported");
        expect((await run("--refuse", "alex kim"))[0]).toBe("0,5,0,refused: not own work");
        await expect(run("--accept", "alex kim", "--refuse", "alex kim")).rejects.toMatchObject({ code: "cli.usage" });
    });

    test("a file under a classmate's name is flagged", async () => {
        expect(await flags({ "Alex Kim_2_assignsubmission_file_/a": zoe })).toEqual([
            expect.stringMatching(/name Zoë Müller/),
        ]);
    });

    test("a student's own move is a note, even if they hand in from both computers", async () => {
        const { students } = await graded({
            a: { ...alex, origin: 9 },
            b: zoe,
            c: { ...zoe, seed: 3, origin: 1, at: 2 },
        });
        expect(students.map(one => one.flags)).toEqual([[], []]);
        expect(students[0]!.notes.join()).toContain("moved from another browser");
    });
});

test("the command writes a table, a report, the gradebook and the work, with names as text", async () => {
    const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
    onTestFinished(() => log.mockRestore());
    const folder = temporary({
        "in/a": await fileOf({ ...zoe, files: { "src/app.py": "print()", ".git/config": "[core]" } }),
        "in/b": await fileOf({ ...alex, name: "=1+1 <img src=x>" }),
        "roster.csv": "Name;Lab 1\nMüller, Zoë;\nSam Park;\n",
    });
    const at = (path: string) => join(folder, path);
    const args = [
        "--course",
        course,
        "--roster",
        at("roster.csv"),
        "--column",
        "lab 1",
        "--output",
        at("in/out"),
        "--work",
    ];
    expect(await command.run([at("in"), "--no-verify", ...args])).toBe(0);
    const text = (name: string) => readFileSync(at(`in/out/${name}`), "utf8");
    expect(text("gradebook.csv")).toBe("Name;Lab 1\nMüller, Zoë;2\nSam Park;\n");
    expect(text("grades.csv").split("\r\n").slice(1)).toEqual([
        "'=1+1 <img src=x>,,2,5,2,self-reported,0,0,0,,Not matched to the roster. Nobody has this name or ID.,b",
        "Zoë Müller,,2,5,2,self-reported,0,0,0,,,a",
        "Sam Park,,,,,,,,,,No hand-in.,",
        "",
    ]);
    expect(text("report.html")).toContain("&lt;img src=x&gt;");
    expect(text("report.html")).not.toContain("<img");
    expect(text("work/zoë-müller/tiny-desk-challenge/workspace/_.git/config")).toBe("[core]");
    await expect(
        command.run([at("in"), "--roster", at("in/out/gradebook.csv"), "--output", at("in/out")]),
    ).rejects.toThrow(/overwrite/);
});

test("the command scales to --out-of, drops Canvas's late uploads on request, and names the layouts", async () => {
    const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
    onTestFinished(() => log.mockRestore());
    const folder = temporary({
        "in/müllerzoë_11_70_a": file,
        "in/kimalex_LATE_12_71_a": await fileOf(alex),
        "roster.csv": "Name,Lab\nZoë Müller,\nAlex Kim,\n",
    });
    const run = (...flags: string[]) =>
        command.run([
            join(folder, "in"),
            "--course",
            course,
            "--roster",
            join(folder, "roster.csv"),
            "--output",
            folder,
            "--no-verify",
            ...flags,
        ]);
    await run("--column", "Lab", "--out-of", "12,5", "--late", "drop-late");
    expect(readFileSync(join(folder, "gradebook.csv"), "utf8")).toBe("Name,Lab\nZoë Müller,5\nAlex Kim,0\n");
    expect(log.mock.calls.join()).toMatch(
        /from Canvas.*no LMS layout was recognised.*Alex Kim: .*received late, no points/s,
    );
    for (const flag of [
        "--out-of=0",
        "--out-of=-5",
        "--out-of=1,000",
        "--out-of=",
        "--late=never",
        "--verify",
        "--jobs=2",
    ])
        await expect(run(flag)).rejects.toMatchObject({ code: "cli.usage" });
});
