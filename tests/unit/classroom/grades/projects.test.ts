/** `grades` on projects as students submit them. The machine is faked: the hidden item passes if the Dockerfile names a user. */
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer, type AddressInfo } from "node:net";
import { join } from "node:path";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { forLinux } from "../../../../src/course/project/submitted-files";
import { decodeText, encodeText } from "../../../../src/shared/bytes/bytes";
import { commit, git, projectCourse, rightFiles, writeFiles } from "../../../class/project-course";
import { temporaryFolder } from "../server/test-class";
import { reuseOwnCourse } from "../../authoring/cached-course";
import { overwritten } from "../../course/workspace/transfer/zips";
import { tested } from "./fake-tests";
import { asRoot, below, grade, serveGit, zip, type Files } from "./project-grading";

reuseOwnCourse();

beforeEach(() => void tested.splice(0));

vi.mock("../../../../src/image/store/current-image", () => ({ currentImage: async () => ({ manifest: {} }) }));
vi.mock("../../../../src/cli/build/on-demand", () => ({ buildPack: undefined }));
vi.mock("../../../../src/classroom/verify/test-project", () => import("./fake-tests"));

const PATHS = Object.keys(rightFiles).sort();

const messy = (files: Files): Uint8Array =>
    zip({
        ...below("my site/", { ...files, "node_modules/x/Dockerfile": "", ".DS_Store": "" }),
        "__MACOSX/my site/._Dockerfile": "",
    });

const downloaded = (files: Files): string =>
    join(writeFiles(temporaryFolder(), { "download.zip": zip(files) }), "download.zip");

const LAYOUTS: Record<string, Files> = {
    folders: { ...below("all/Ada Aho/", rightFiles), ...below("all/Ben Bo/work/v2/", asRoot) },
    zips: { "Ada Aho.zip": messy(rightFiles), "Ben Bo.zip": zip({ "inner.zip": zip(asRoot) }) },
    Canvas: {
        "ahoada_11_501_site.zip": zip(asRoot),
        "ahoada_11_507_site-1.zip": messy(rightFiles),
        "boben_LATE_12_503_site.zip": zip({ Dockerfile: asRoot.Dockerfile, "site/index.html": "" }),
        "boben_LATE_12_504_REPORT-2.md": "Late.",
    },
    Moodle: {
        "Ada Aho_11_assignsubmission_file/site.zip": messy(rightFiles),
        ...below("Ben Bo_12_assignsubmission_file/", asRoot),
    },
    Blackboard: {
        "Site_aaho_attempt_2027-01-02-10-00-00_site.zip": zip(asRoot),
        "Site_aaho_attempt_2027-01-03-10-00-00.txt": "Receipt",
        "Site_aaho_attempt_2027-01-03-10-00-00_site.zip": messy(rightFiles),
        "Site_bbo_attempt_2027-01-02-11-00-00_site.zip": messy(asRoot),
    },
    Brightspace: {
        "11-5 - Ada Aho - Jan 3, 2027 914 AM/site.zip": messy(rightFiles),
        "11-5 - Ada Aho - Dec 30, 2026 914 AM/site.zip": zip(asRoot),
        "12-5 - Ben Bo - Jan 2, 2027 914 AM/site.zip": zip(asRoot),
        "index.html": "",
    },
};

test.each(Object.keys(LAYOUTS))("%s: each student's last attempt is found, zipped or unpacked", async layout => {
    const roster = join(
        writeFiles(temporaryFolder(), { "r.csv": "Name,Email\nAda Aho,aaho@example.org\nBen Bo,bbo@example.org\n" }),
        "r.csv",
    );
    for (const source of [downloaded(LAYOUTS[layout]!), writeFiles(temporaryFolder(), LAYOUTS[layout]!)]) {
        const { points, students, status } = await grade(source, undefined, "--roster", roster);
        expect(points).toEqual({ "Ada Aho": 80, "Ben Bo": 60 });
        expect(students.map(({ total, marks }) => [total, marks[0]!.label])).toEqual(
            Array(2).fill([null, "held: not marked"]),
        );
        expect(status).toBe(0);
    }
    expect(tested).toEqual(Array(4).fill(PATHS));
});

test("one project, and a team's folder, are submissions too", async () => {
    expect(Object.values((await grade(writeFiles(temporaryFolder(), rightFiles))).points)).toEqual([80]);
    expect((await grade(writeFiles(temporaryFolder(), below("Ada/", rightFiles)))).points).toEqual({ Ada: 80 });
    const roster = join(
        writeFiles(temporaryFolder(), { "r.csv": "Name,Group\nAda Aho,Team 1\nBen Bo,Team 1\nCem Can,Team 2\n" }),
        "r.csv",
    );
    const source = writeFiles(temporaryFolder(), { ...below("team-1/", rightFiles), ...below("team-2/", asRoot) });
    expect((await grade(source, undefined, "--roster", roster)).points).toEqual({
        "Ada Aho": 80,
        "Ben Bo": 80,
        "Cem Can": 60,
    });
    expect(tested).toHaveLength(4);
});

test("bombs, escaping paths and our own failures need review, links are left out, and the others are marked", async () => {
    const bomb = zip({ ...rightFiles, zeros: new Uint8Array(30 << 20) });
    const liar = Buffer.from(bomb);
    liar.writeUInt32LE(10, liar.lastIndexOf("PK\x01\x02") + 24);
    const source = writeFiles(temporaryFolder(), {
        "bomb.zip": bomb,
        "liar.zip": liar,
        "nested.zip": zip({ "a.zip": zip({ "b.zip": zip({ "c.zip": zip(rightFiles) }) }) }),
        "outside.zip": zip({ ...rightFiles, "../escape": "" }),
        "tarball.tar.gz": "",
        "crash/Dockerfile": "CRASH",
        ...below("honest/", rightFiles),
        "linked/site/index.html": "",
    });
    symlinkSync(join(source, "honest/Dockerfile"), join(source, "linked/Dockerfile"));
    symlinkSync(source, join(source, "linked/loop"));
    const { students, points, status } = await grade(source);
    const toReview = students.filter(({ marks }) => marks[0]!.label === "held: needs review").map(({ name }) => name);
    expect(toReview).toEqual(["bomb", "crash", "liar", "nested", "outside", "tarball"]);
    expect(points).toMatchObject({ honest: 80, linked: 0 });
    expect(students.find(({ name }) => name === "linked")!.problems).toEqual([
        "Left out: 2 links, such as Dockerfile.",
    ]);
    expect(status).toBe(1);
});

test("a second run tests only what changed, takes the marks from the sheet, and writes the feedback", async () => {
    const [source, output] = [writeFiles(temporaryFolder(), LAYOUTS.zips!), temporaryFolder()];
    await grade(source, output);
    const sheet = join(output, "marks.csv");
    const empty = readFileSync(sheet, "utf8");
    writeFileSync(sheet, empty.replaceAll(",,20,,,", ",,20,21,,"));
    await expect(grade(source, output)).rejects.toThrow("must be a number from 0 to 20");
    // as a German spreadsheet saves it
    writeFileSync(sheet, empty.replaceAll(",", ";").replaceAll(";;20;;;", ";;20;12,5;Too short;"));
    writeFiles(source, { "Ben Bo.zip": zip({ ...rightFiles, more: "" }) });
    await expect(grade(source, output)).rejects.toThrow(
        '(Ben Bo, Your report): "12,5" was typed for work that has since changed',
    );
    writeFileSync(sheet, readFileSync(sheet, "utf8").replace(/;"Ben Bo.zip[^"]*";/, ";Not counted;"));
    expect((await grade(source, output)).students.map(({ total }) => total)).toEqual([92.5, null]);
    expect(tested).toHaveLength(3);
    expect(readFileSync(sheet, "utf8")).toMatch(/Ben Bo.*Not counted.*Too short/);
    const feedback = join(output, "feedback/web-work-site");
    expect(readdirSync(feedback)).toEqual(["ada-aho.txt"]);
    expect(readFileSync(join(feedback, "ada-aho.txt"), "utf8")).toContain("Your report: 12.5 of 20\n  Too short");
});

test("the sheet may have a title, and a comment keeps its lines and quotation marks", async () => {
    const [source, output] = [writeFiles(temporaryFolder(), LAYOUTS.zips!), temporaryFolder()];
    await grade(source, output);
    const sheet = join(output, "marks.csv");
    const filled = readFileSync(sheet, "utf8")
        .replace(/^.*Points/, header => `Table 1\r\n${header.slice(1).toUpperCase()}`)
        .replaceAll(",,20,,,", ',,20,10,"""Small"" is no reason.\r\nSee ""Images""",');
    writeFileSync(sheet, filled);
    expect((await grade(source, output)).students.map(({ total }) => total)).toEqual([90, 70]);
    expect(readFileSync(sheet, "utf8")).toContain('"""Small"" is no reason.\nSee ""Images"""');
    expect(readFileSync(join(output, "feedback/web-work-site/ada-aho.txt"), "utf8")).toMatch(
        /"Small" is no reason.\n *See "Images"/,
    );
});

test("near-identical submissions are flagged, and can be refused", async () => {
    const essay = (word: string) => Array.from({ length: 300 }, (_, index) => word + index).join(" ");
    const source = writeFiles(temporaryFolder(), {
        ...below("Ada/", { ...rightFiles, "REPORT.md": essay("a") }),
        ...below("Ben/", { ...rightFiles, "notes.md": `By Ben.\r\n${essay("A")}` }),
        ...below("Cem/", { ...rightFiles, "REPORT.md": essay("c") }),
    });
    const { students, points } = await grade(source, undefined, "--refuse", "Ben");
    expect(students.map(({ flags }) => /that of (\w+)/.exec(flags.join())?.[1])).toEqual(["Ben", "Ada", undefined]);
    expect(points).toEqual({ Ada: 80, Ben: 0, Cem: 80 });
});

test("a list of git addresses is marked at the due date, and --work keeps each history without its settings", async () => {
    const repository = temporaryFolder();
    await git(repository, ["init", "--initial-branch=main"]);
    const inTime = await commit(repository, asRoot, { GIT_COMMITTER_DATE: "2027-01-01T10:00:00Z" });
    await commit(repository, rightFiles, { GIT_COMMITTER_DATE: "2027-01-03T10:00:00Z" });
    const host = await serveGit(repository);
    const list = writeFiles(temporaryFolder(), {
        "list.txt": `Ada Aho ${host}${repository}/.git\r\nBen Bo ${host}/none\r\nCem ${repository}\r\n`,
    });
    const output = temporaryFolder();
    const { points, students } = await grade(join(list, "list.txt"), output, "--due", "2027-01-02T00:00Z", "--work");
    expect(points).toEqual({ "Ada Aho": 60, "Ben Bo": 0 });
    expect(students[1]!.marks[0]!.label).toBe("held: needs review");
    expect(await git(join(output, "work/ada-aho/web-work-site/workspace"), ["rev-parse", "HEAD"])).toBe(inTime);

    writeFiles(repository, { ".git/hooks/post-checkout": "#!/bin/sh\n" });
    await grade(repository, output, "--work");
    const copy = join(
        output,
        "work",
        readdirSync(join(output, "work")).find(name => name.startsWith("drydock"))!,
        "web-work-site/workspace",
    );
    expect(await git(copy, ["rev-list", "--count", "HEAD"])).toBe("2");
    expect(["config", "hooks"].filter(name => existsSync(join(copy, ".git", name)))).toEqual([]);
});

test.for([
    ["First name,Last name,Repository\nAda,Aho,@1\nAda,Bo,@2", ["Ada Aho", "Ada Bo"]],
    ["Ada,Aho,@1\nAda,Bo,@2", ["Ada Aho", "Ada Bo"]],
    ["Project 1\nSection;Name;Repository\nA;Ada Aho;@1\nA;Ben Bo;@2", ["Ada Aho", "Ben Bo"]],
    ["Name,ID,Repository\nAda Aho,1001,@1\nAda Aho,1002,@2", ["Ada Aho", "Ada Aho"]],
    ["Timestamp,Name,Repository\n1/2/2027 9:00:01,Ada Aho,@1\n1/2/2027 9:30:00,Ada Aho,@2", ["Ada Aho"]],
    ["Group,Name,Repository\nMonday,Ada Aho,@1\nMonday,Ben Bo,@2", ["Ada Aho", "Ben Bo"]],
    ["Name,Team,Repository\nAda Aho,Red,@1\nBen Bo,Red,@1\nCem Can,Blue,@2", ["Blue", "Red"]],
    ["Name,Team,Repository\nAda Aho,TBD,@1\nBen Bo,Red,@2\nCem Can,Red,@2", ["Ada Aho", "Red"]],
    ["Section,Team,Repository\nA,1,@1\nB,1,@2\nB,2,@3", ["2", "A / 1", "B / 1"]],
] as const)("the list %j has a submission for each person or team", async ([text, names]) => {
    const server = createServer(socket => socket.destroy()).listen(0, "127.0.0.1");
    onTestFinished(() => void server.close());
    await once(server, "listening");
    const list = text.replaceAll("@", `git://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    const { students } = await grade(join(writeFiles(temporaryFolder(), { "list.csv": list }), "list.csv"));
    expect(students.map(({ name }) => name)).toEqual(names);
});

test("a list's starter is nobody's work, and its column Commit says what is marked", async () => {
    const repository = temporaryFolder();
    await git(repository, ["init", "--initial-branch=main"]);
    const first = await commit(repository, asRoot, { GIT_COMMITTER_DATE: "2027-01-01T10:00:00Z" });
    const last = await commit(repository, rightFiles, { GIT_COMMITTER_DATE: "2027-01-03T10:00:00Z" });
    const host = await serveGit(repository);
    const commits = {
        Ada: first.slice(0, 7),
        Ben: "",
        Cem: `https://example.org/x/commit/${last}`,
        Dan: "1.2E+11",
        Eve: "--all",
    };
    const rows = Object.entries(commits).map(([name, id]) => `${name},${host}/starter,${host}${repository}/.git,${id}`);
    const list = join(temporaryFolder(), "list.csv");
    writeFileSync(list, ["Name,Starter,Repository,Commit", ...rows, `Fay,${host}/starter,,`].join("\n"));
    const output = temporaryFolder();
    const { points, students, ignored } = await grade(list, output);
    expect(points).toEqual({ Ada: 60, Ben: 80, Cem: 80, Dan: 0, Eve: 0 });
    expect(students.map(({ marks }) => marks[0]!.commit)).toEqual([first, last, last, undefined, undefined]);
    expect(ignored).toEqual([`Fay ${host}/starter`]);
    for (const file of ["grades.csv", "report.html"]) {
        const text = readFileSync(join(output, file), "utf8");
        expect(text).toContain(`Commit ${first.slice(0, 12)} was marked. The repository has 1 later commit.`);
        expect(text).toMatch(/has no commit \S+1\.2E\+11/);
    }
    // two days have begun
    const late = await grade(list, output, "--due", "2027-01-02T00:00Z", "--late-percent", "10");
    expect(late.points).toMatchObject({ Ada: 60, Ben: 60, Cem: 64 });
    expect(readdirSync(output).sort()).toEqual(["grades.csv", "marks.csv", "report.html", "runs"]);

    const address = `${host}${repository}/.git`;
    const spending = (...cells: string[]) =>
        writeFileSync(
            list,
            ["Name,Commit,Late days,Earlier late days,Repository", ...cells.map(row => `${row},${address}`)].join("\n"),
        );
    const terms = ["--due", "2027-01-02T00:00Z", "--late-percent", "10", "--late-days", "3"];
    spending("Ada,,2,1", "Ben,,,", `Cem,${last},1,`);
    const spent = await grade(list, output, ...terms);
    expect(spent.points).toEqual({ Ada: 80, Ben: 60, Cem: 72 });
    expect(spent.students[2]!.notes.join()).toContain("Late days left: 2.");
    await expect(grade(list, output, ...terms.slice(0, 4))).rejects.toThrow("Row 2 of the list spends late days");
    spending("Ada,,2,2");
    await expect(grade(list, output, ...terms)).rejects.toThrow("spends more late days (2) than are left (1)");

    writeFileSync(list, `Ada,${host}/starter,${host}/own`);
    await expect(grade(list)).rejects.toThrow("Row 1 of the list has two addresses");
});

test.for(["REPORT.md", "Dockerfile"])("zips beside a copy of the project's %s are a submission each", async copy => {
    const source = writeFiles(temporaryFolder(), { ...LAYOUTS.zips, "Cem Can.zip": zip(asRoot), [copy]: "" });
    const { points, ignored } = await grade(source);
    expect([points, ignored]).toEqual([{ "Ada Aho": 80, "Ben Bo": 60, "Cem Can": 60 }, [copy]]);
});

test("zips among a project's files are its data", async () => {
    const source = writeFiles(
        temporaryFolder(),
        below("Ada/", { ...rightFiles, "a.zip": zip({ a: "" }), "b.zip": "" }),
    );
    expect((await grade(source)).points).toEqual({ Ada: 80 });
});

test.for<[Files, string[]]>([
    [{ "Dockerfile-0b9e6c1a-52f3-4d7e-8a10-3c5d7e9f1a2b": "" }, ["Dockerfile"]],
    [{ "compose-1.override.yaml": "", ".env-2.env": "" }, [".env", "compose.override.yaml"]],
    [{ "step-1.sh": "", "step-2.sh": "" }, ["step-1.sh", "step-2.sh"]],
    [{ "step-1-1.sh": "", "step-2-1.sh": "" }, ["step-1.sh", "step-2.sh"]],
    [{ "Dockerfile-1": "", "Dockerfile-2": "COPY step-1.sh /", "step-1.sh": "" }, ["Dockerfile", "step-1.sh"]],
])("Canvas's names %j become the student's own", async ([files, names]) => {
    const uploads = Object.entries(files).map(([name, text], at) => [`ahoada_11_${501 + at}_${name}`, text]);
    await grade(writeFiles(temporaryFolder(), Object.fromEntries(uploads)));
    expect(tested).toEqual([names]);
});

test("a link or a text in Canvas is its student's, and is left for review", async () => {
    const files = { "ahoada_11_501_site.zip": zip(rightFiles), "boben_LATE_12_link.html": "", "cocy_13_text.html": "" };
    const roster = join(writeFiles(temporaryFolder(), { "r.csv": "Name\nAda Aho\nBen Bo\nCy Co\n" }), "r.csv");
    const { students, ignored } = await grade(downloaded(files), undefined, "--roster", roster);
    expect([ignored, tested]).toEqual([[], [PATHS]]);
    expect(students.map(({ name }) => name)).toEqual(["Ada Aho", "Ben Bo", "Cy Co"]);
    expect(JSON.stringify(students[1])).toContain("a link or a text, not files: open boben_LATE_12_link.html");
    expect(students[2]!.total).toBeNull();
});

test("names from a Chinese Windows are read, with a remark where a project's file has one", async () => {
    const inGbk = (files: Files) => overwritten(zip(files), "@@@@", [0xd7, 0xf7, 0xd2, 0xb5]);
    const files = { "Ada.zip": inGbk({ ...rightFiles, "@@@@.md": "" }), "Ben.zip": inGbk(below("@@@@/", asRoot)) };
    const { students } = await grade(writeFiles(temporaryFolder(), files));
    expect(tested.flat()).toContain("作业.md");
    expect(students.map(({ problems }) => problems.filter(one => one.includes("encoding")))).toEqual([
        ["Ada.zip does not state the encoding of its names, so check those like 作业.md."],
        [],
    ]);
});

test("placeholders make no team, a group belongs to its section, and the ID is the roster's", async () => {
    const groups = ["A,1", "A,1", "B,1", "A,TBD", "A,TBD", "B,0", "B,none", "B,Unassigned"];
    const rows = groups.map((cells, at) => `${"ABCDEFGH"[at]!}x Roe,s${at}@example.org,100${at},${cells}`);
    const roster = join(temporaryFolder(), "r.csv");
    writeFileSync(roster, ["Name,Email,ID,Section,Group", ...rows].join("\n"));
    const folders = (...names: string[]): string =>
        writeFiles(
            temporaryFolder(),
            Object.assign({}, ...names.map(name => below(`${name}/`, name === "B 1" ? asRoot : rightFiles))),
        );
    const unclear = await grade(folders("1", "TBD", "0", "none", "Unassigned"), undefined, "--roster", roster);
    expect(Object.keys(unclear.points)).toEqual(["0", "1", "none", "TBD", "Unassigned"]);
    const output = temporaryFolder();
    const { points } = await grade(folders("A-1", "B 1"), output, "--roster", roster);
    expect(points).toEqual({ "Ax Roe": 80, "Bx Roe": 80, "Cx Roe": 60 });
    expect(readFileSync(join(output, "grades.csv"), "utf8")).toMatch(/^Ax Roe,1000,[^]*^Dx Roe,1003,/m);
});

test("a project that has a file of overrides is marked without it, and says so", async () => {
    const { students } = await grade(downloaded({ ...asRoot, "drydock-adjustments.json": "{}" }));
    expect(students.map(({ marks, problems }) => [marks[0]!.points, problems.join()])).toEqual([
        [60, expect.stringContaining("drydock-adjustments.json, which was not applied")],
    ]);
});

test("scripts get their line ends and modes back, and data stays as it is", () => {
    expect(forLinux("run", encodeText("\ufeff#!/bin/sh\r\ntrue\r\n"))).toEqual({
        content: "#!/bin/sh\ntrue\n",
        mode: 0o755,
    });
    expect(forLinux("data.csv", "a\r\n")).toEqual({ content: "a\r\n", mode: 0o644 });
});

test("a published project has nothing of its hidden item, solution or samples", () => {
    expect(projectCourse.problems.filter(({ note }) => !note)).toEqual([]);
    const published = [...projectCourse.files.values()]
        .map(file => (typeof file === "string" ? file : decodeText(file)))
        .join();
    expect(published).toContain("It serves the site");
    for (const secret of ["as root", "id -u", "USER nobody", "runs-as-root", "httpd"])
        expect(published).not.toContain(secret);
});
