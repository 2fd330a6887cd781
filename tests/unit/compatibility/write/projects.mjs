/** Runs a term of one project on a release's class server, and keeps its database with the marks that it then gave. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { load } from "./tree.mjs";

const { startClass } = await load("src/classroom/server/start.ts");
const { fingerprintOf } = await load("src/classroom/grades/marking/similarity.ts");
const { laptopRemote } = await load("src/shared/domain/class-git.ts");
const { writeSmallSite } = await load("tests/class/small-site.ts");
const { clientOf, join: joinClass } = await load("tests/class/students.ts");
const course = await load("tests/class/project-course.ts");
const { commit, git, PROJECT: lesson, projectCourse, rightFiles, servedProject, withPassword } = course;

const DAY = 24 * 3_600_000;
const START = Date.UTC(2027, 0, 11, 9);
const hidden = /hidden-\w+/.exec(String(projectCourse.files.get("lessons/index.json")))[0];
const ROSTER = `Name,ID,Section,Group
Ada,S1,A,Red
Ben,S2,A,Red
Cem,S3,A,Red
Dee,S4,A,Blue
Eli,S5,B,Green
Fay,S6,A,
Gus,S7,B,Green
`;

const out = join(process.argv[3], "project-class");
const scratch = mkdtempSync(join(tmpdir(), "drydock-class-"));
const [data, dist] = [join(scratch, "data"), writeSmallSite(join(scratch, "site"))];
let now = START;
const room = await startClass({
    data,
    roster: { name: "roster.csv", content: Buffer.from(ROSTER) },
    server: { host: "127.0.0.1", port: 0, dist, image: join(dist, "vm"), courses: servedProject },
    verifier: {
        jobs: 1,
        async testProject({ files }) {
            const passed = { status: "passed" };
            const last = files.has("FAILS") ? { status: "failed", why: "It runs as root.", log: "uid=0" } : passed;
            const items = { build: passed, serve: passed, [hidden]: { ...last, title: "Not as root" } };
            return { run: { items, notes: [] }, fingerprint: fingerprintOf(files, new Map()) };
        },
    },
    tell: console.error,
    now: () => now,
});
const instructor = clientOf(room, room.secret);
const { entries } = await clientOf(room).call("roster", { joinCode: room.joinCode });
const students = {};
const enrol = async name =>
    (students[name] = await joinClass(
        room,
        entries.find(one => one.name === name),
    ));
for (const name of ["Ada", "Ben", "Dee", "Eli", "Fay"]) await enrol(name);
const idOf = name => students[name].view.student;

async function push(name, files) {
    const folder = mkdtempSync(join(scratch, "clone-"));
    const { password } = await students[name].client.call("git-password", {});
    await git(folder, ["clone", withPassword(laptopRemote(room.url, lesson), password), "."]);
    await commit(folder, files);
    await git(folder, ["push"]);
    now += 1_000;
}

await instructor.call("board/assign", { lesson, due: START + DAY });
await instructor.call("board/section-due", { section: "B", lesson, due: START + 2 * DAY });
await instructor.call("board/project-settings", { lesson, latePercent: 10, isIndividual: false });
const essay = Array.from({ length: 200 }, (_, index) => `word${index}`).join(" ");
// Red pushes on time and again too late, Blue only late, Green by its section's date, and Fay alone
await push("Ada", { ...rightFiles, "REPORT.md": essay });
await push("Fay", { ...rightFiles, "REPORT.md": essay, FAILS: "" });
now = START + DAY + 1;
await push("Ben", { late: "" });
await push("Dee", { first: "" });
await push("Eli", rightFiles);
now = START + 2 * DAY + 1;
await push("Dee", { ...rightFiles, FAILS: "" });
await instructor.call("board/team", { students: [idOf("Fay")], team: "Blue" });

await instructor.call("board/verify-again", { lesson });
const rowsOf = async step => (await instructor.call("board/marking", { lesson, step })).rows;
while (!(await rowsOf("build")).every(({ result }) => result)) await sleep(100);
const { id } = await instructor.call("board/add-comment", { lesson, step: "report", text: "No sizes", deduction: 3 });
const marks = {
    Red: { points: null, reused: [id] },
    Blue: { points: 12, reused: [] },
    null: { points: 9, reused: [] },
};
for (const { students: members, team, revision } of await rowsOf("report")) {
    const mark = marks[team] && { ...marks[team], comments: [{ text: "Why?", at: { path: "REPORT.md", line: 1 } }] };
    if (mark)
        await instructor.call("board/mark-item", {
            student: members[0],
            lesson,
            step: "report",
            revision,
            version: 0,
            mark,
        });
}
await instructor.call("board/adjust-member", {
    student: idOf("Ben"),
    lesson,
    adjustment: { points: -4, note: "Few commits" },
});
await instructor.call("board/release", { lesson, released: true });
now += 1_000;
await push("Dee", { "after-release": "" });
await enrol("Cem");

const expected = { now, secret: room.secret, students: {} };
for (const [name, { token, client }] of Object.entries(students))
    expected.students[name] = { token, work: await client.call("own-work", { lesson }) };
expected.gradebook = await (await instructor.download("board/gradebook", {})).content.text();
await room.close();
mkdirSync(out, { recursive: true });
writeFileSync(join(out, "class.sqlite.gz"), gzipSync(readFileSync(join(data, "class.sqlite"))));
writeFileSync(join(out, "expected.json"), `${JSON.stringify(expected, undefined, 4)}\n`);
rmSync(scratch, { recursive: true });
