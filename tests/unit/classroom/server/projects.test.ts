/** Projects on a class server, with the computer's git. The tests of a submission are faked: each line of FAILS names a failing item. */
import { randomBytes } from "node:crypto";
import { copyFileSync, existsSync, readFileSync } from "node:fs";
import { join as joinPath } from "node:path";
import { expect, test } from "vitest";
import { feedbackText } from "../../../../src/classroom/api/feedback";
import { gradeClass } from "../../../../src/classroom/grades/grades";
import { fingerprintOf } from "../../../../src/classroom/grades/marking/similarity";
import { pointsOf } from "../../../../src/classroom/grades/marks";
import { readSubmissions } from "../../../../src/classroom/grades/submissions/submissions";
import { CLAIM } from "../../../../src/classroom/lti/names";
import type { Verifier } from "../../../../src/classroom/server/verification/queue";
import { withClassGit } from "../../../../src/sandbox/internet/class-git";
import { decodeText, encodeText } from "../../../../src/shared/bytes/bytes";
import { guestRemote, laptopRemote, staffRemote } from "../../../../src/shared/domain/class-git";
import {
    commit,
    ESSAY,
    git,
    PROJECT,
    projectCourse,
    rightFiles,
    servedProject,
    withPassword,
    writeFiles,
} from "../../../class/project-course";
import { clientOf, join, progressIn, type Joined } from "../../../class/students";
import { FakeLms } from "../lti/fake-lms";
import { openClass, START, temporaryFolder, type TestClass } from "./test-class";

const DAY = 24 * 3_600_000;
const HIDDEN = /hidden-\w+/.exec(String(projectCourse.files.get("lessons/index.json")))![0];

const verifier: Verifier = {
    jobs: 1,
    verify: () => Promise.reject(new Error("no challenge is expected")),
    async testProject({ files }) {
        const fails = decodeText((files.get("FAILS") as Uint8Array | undefined) ?? new Uint8Array());
        const result = (id: string) =>
            fails.includes(id)
                ? { status: "failed" as const, why: "It is wrong.", log: "a log" }
                : { status: "passed" as const };
        const items = {
            build: result("build"),
            serve: result("serve"),
            [HIDDEN]: { ...result("hidden"), title: "It does not run as root" },
        };
        return { run: { items, notes: [] }, fingerprint: fingerprintOf(files, new Map()) };
    },
};

const ROSTER = "Name,Email,Group\nAda A,a@example.org,Red\nBen B,b@example.org,Red\nCem C,c@example.org,\n";
const options = { verifier, server: { courses: servedProject } };

async function cloneFor({ url }: TestClass, { client }: Pick<Joined, "client">): Promise<string> {
    const folder = temporaryFolder();
    const { password } = await client.call("git-password", {});
    await git(folder, ["clone", withPassword(laptopRemote(url, PROJECT), password), "."]);
    return folder;
}

async function push(folder: string, files: Record<string, string | Uint8Array>): Promise<string> {
    const id = await commit(folder, files);
    await git(folder, ["push"]);
    return id;
}

async function setUp() {
    const room = await openClass({ ...options, roster: { name: "roster.csv", content: encodeText(ROSTER) } });
    const students: Joined[] = [];
    for (const { entry } of (await room.snapshot()).settings.roster) students.push(await join(room, { entry }));
    const [ada, ben, cem] = students as [Joined, Joined, Joined];
    await room.instructor.call("board/assign", { lesson: PROJECT, due: START + DAY });
    return { room, ada, ben, cem, folder: await cloneFor(room, ada) };
}

const ownWork = ({ client }: Pick<Joined, "client">, lesson = PROJECT) => client.call("own-work", { lesson });
const submitted = async (student: Joined) => (await ownWork(student)).repository!.submission;
const resultOf = async (room: TestClass, { view }: Joined, lesson = PROJECT) =>
    (await room.snapshot()).results.find(one => one.student === view.student && one.lesson === lesson);

async function runTests(staff: TestClass["instructor"]): Promise<void> {
    await staff.call("board/verify-again", { lesson: PROJECT });
    const isTested = async () =>
        (await staff.call("board/marking", { lesson: PROJECT, step: "build" })).rows.every(({ result }) => result);
    await expect.poll(isTested, { timeout: 20_000 }).toBe(true);
}

async function mark(
    staff: TestClass["instructor"],
    given: object,
    { row = 0, lesson = PROJECT, step = "report" } = {},
) {
    const { students, revision, mark: before } = (await staff.call("board/marking", { lesson, step })).rows[row]!;
    const request = {
        student: students[0]!,
        lesson,
        step,
        revision,
        version: before?.version ?? 0,
        mark: { points: null, reused: [], comments: [], ...given },
    };
    await staff.call("board/mark-item", request);
    return request;
}

test("a team shares a repository, which nobody else can reach and no push can rewrite", async () => {
    const { room, ada, ben, cem, folder } = await setUp();
    expect(existsSync(joinPath(folder, "site/index.html"))).toBe(true);
    expect(await git(folder, ["ls-files"])).toBe("site/index.html");
    const id = await push(folder, rightFiles);
    expect(await git(await cloneFor(room, ben), ["rev-parse", "HEAD"])).toBe(id);
    expect((await ownWork(ben)).repository).toMatchObject({
        team: "Red",
        members: ["Ada A", "Ben B"],
        submission: { commit: id },
    });
    expect(await git(await cloneFor(room, cem), ["rev-list", "--count", "HEAD"])).toBe("1");

    await expect(git(folder, ["push", "--force", "origin", "HEAD~:main"])).rejects.toThrow("non-fast-forward");
    await expect(git(folder, ["push", "origin", ":main"])).rejects.toThrow("rejected");
    const address = staffRemote(room.url, room.id, ada.view.student, PROJECT);
    const list = (password: string) => git(folder, ["ls-remote", withPassword(address, password), "main"]);
    await expect(list(cem.token)).rejects.toThrow("Authentication failed");
    expect(await list(room.secret)).toContain(id);
    const { secret } = await room.instructor.call("board/add-staff", {
        name: "Tam",
        role: "assistant",
        sections: ["Other"],
    });
    await expect(list(secret)).rejects.toThrow("not in your sections");
    await expect(git(folder, ["push", withPassword(address, room.secret), "HEAD:other"])).rejects.toThrow(
        "Staff cannot push",
    );
    await room.instructor.call("board/reset-code", { student: ada.view.student });
    await expect(git(folder, ["fetch"])).rejects.toThrow("Authentication failed");
});

test("a guest's requests reach only git's routes with the student's token", async () => {
    const { room, ada } = await setUp();
    const internet = withClassGit(
        () => Promise.reject(new Error("unexpected")),
        () => ({ site: room.url, token: ada.token, send: fetch }),
        () => PROJECT,
    );
    const listing = await internet(new Request(`${guestRemote(PROJECT)}/info/refs?service=git-upload-pack`));
    expect(await listing.text()).toContain("refs/heads/main");
    for (const path of ["/../../../../../git-password", "/%2e%2e/overview"])
        expect((await internet(new Request(guestRemote(PROJECT) + path, { method: "POST" }))).status).toBe(404);
});

test("the last push before the due date counts, until the team gets an extension", async () => {
    const { room, ada, ben, folder } = await setUp();
    const first = await push(folder, rightFiles);
    room.clock.now = START + DAY + 1;
    await commit(folder, { FAILS: "serve" }, { GIT_COMMITTER_DATE: "2020-01-01T00:00:00Z" });
    const second = await push(folder, { more: "" });
    expect((await ownWork(ada)).repository).toMatchObject({
        submission: { commit: first, daysLate: 0 },
        hasLaterPush: true,
    });
    await room.instructor.call("board/extension", { student: ada.view.student, lesson: PROJECT, due: START + 2 * DAY });
    expect(await submitted(ben)).toMatchObject({ commit: second, daysLate: 0 });
    await runTests(room.instructor);
    await mark(room.instructor, {});
    expect(await room.instructor.call("board/release", { lesson: PROJECT, released: true })).toEqual({
        released: 0,
        waiting: 2,
    });
    expect((await resultOf(room, ben))!.earned).toBe(60);
});

test("a mark is held until each item is marked, and is explained to each member after its release", async () => {
    const { room, ada, ben, folder } = await setUp();
    const { instructor } = room;
    await instructor.call("board/project-settings", { lesson: PROJECT, latePercent: 10, isIndividual: false });
    room.clock.now = START + 2 * DAY + 1;
    await push(folder, { ...rightFiles, FAILS: "hidden" });
    // what a page reports earns nothing
    await ada.client.call("save", {
        lesson: PROJECT,
        progress: { progress: progressIn(PROJECT, { [HIDDEN]: START, report: START }), base: null },
    });
    expect(await resultOf(room, ada)).toMatchObject({ earned: 0, held: true });
    await runTests(instructor);
    expect(await resultOf(room, ada)).toMatchObject({ earned: 48, held: true, lateness: "late" });
    expect(await instructor.call("board/release", { lesson: PROJECT, released: true })).toEqual({
        released: 0,
        waiting: 2,
    });

    const assistant = clientOf(
        room,
        (await instructor.call("board/add-staff", { name: "Tam", role: "assistant", sections: [] })).secret,
    );
    const { id } = await assistant.call("board/add-comment", {
        lesson: PROJECT,
        step: "report",
        text: "No sizes",
        deduction: 3,
    });
    const stale = await mark(assistant, {
        reused: [id],
        comments: [{ text: "Why?", at: { path: "REPORT.md", line: 1 } }],
    });
    await expect(instructor.call("board/mark-item", stale)).rejects.toMatchObject({ code: "class.outdated" });
    await instructor.call("board/change-comment", { id, comment: { text: "No sizes", deduction: 5 } });
    await instructor.call("board/adjust-member", {
        student: ben.view.student,
        lesson: PROJECT,
        adjustment: { points: -4, note: "Few commits" },
    });
    expect((await ownWork(ada)).feedback).toBeNull();

    expect(await instructor.call("board/release", { lesson: PROJECT, released: true })).toEqual({
        released: 2,
        waiting: 0,
    });
    room.clock.now++;
    await push(folder, { FAILS: "" });
    expect((await ownWork(ada)).feedback!.points).toBe(60);
    expect(feedbackText((await ownWork(ben)).feedback!)).toBe(`A web site: 56 of 100 points
Late: 20 % of the points below are deducted.
4 points deducted for you: Few commits

It builds: 20 of 20, passed

It serves the site: 40 of 40, passed

Your report: 15 of 20
  No sizes (−5 points)
  REPORT.md, line 1: Why?

It does not run as root: 0 of 20, failed
  It is wrong.
      a log
`);

    const { content } = await instructor.download("board/hand-ins", {});
    const exported = await readSubmissions(
        joinPath(writeFiles(temporaryFolder(), { "all.zip": new Uint8Array(await content.arrayBuffer()) }), "all.zip"),
    );
    const { students } = gradeClass(exported, { find: () => undefined, lessons: [] });
    expect(students.map(({ marks }) => pointsOf([...marks.values()][0]!).points)).toEqual([60, 56]);
});

test("a mark by hand does not pass to a later submission", async () => {
    const { room, ada, folder } = await setUp();
    await push(folder, rightFiles);
    const given = await mark(room.instructor, { points: 20 });
    await push(folder, { "REPORT.md": "Nothing.\n" });
    expect((await resultOf(room, ada))!.steps.report).toMatchObject({ earned: 0, unmarked: true });
    await expect(room.instructor.call("board/mark-item", given)).rejects.toThrow("has changed this work");
    const file = await room.instructor.call("board/submitted-file", {
        student: ada.view.student,
        lesson: PROJECT,
        path: "REPORT.md",
    });
    expect(atob(file.content)).toBe("Nothing.\n");
});

test("a change of team leaves a closed project alone, and near-identical work is flagged", async () => {
    const { room, ada, ben, cem, folder } = await setUp();
    const essay = Array.from({ length: 200 }, (_, index) => `word${index}`).join(" ");
    const red = await push(folder, { ...rightFiles, "REPORT.md": essay });
    const own = await push(await cloneFor(room, cem), { ...rightFiles, "REPORT.md": `Mine. ${essay}` });
    await runTests(room.instructor);
    expect((await resultOf(room, cem))!.flags).toMatchObject([
        { kind: "similar", others: [ada.view.student, ben.view.student] },
    ]);
    await room.instructor.call("board/decide-copy", {
        student: ada.view.student,
        lesson: PROJECT,
        decision: "refused",
    });
    expect([(await resultOf(room, ben))!.earned, (await resultOf(room, cem))!.earned]).toEqual([0, 80]);

    room.clock.now = START + 2 * DAY;
    await room.instructor.call("board/team", { students: [cem.view.student], team: "Red" });
    expect((await submitted(cem))!.commit).toBe(own);
    await room.instructor.call("board/team", { students: [cem.view.student], team: "Red", retroactive: true });
    expect((await submitted(cem))!.commit).toBe(red);
});

test("a backup has the repositories, and deleting a whole team erases its own", async () => {
    const { room, ada, ben, folder } = await setUp();
    await push(folder, rightFiles);
    await git(folder, ["push", "origin", "HEAD:refs/heads/draft"]);
    const id = await push(folder, { large: randomBytes(3 << 20) });
    const data = temporaryFolder();
    copyFileSync(
        joinPath((await room.instructor.call("board/backup", {})).folder, "class.sqlite"),
        joinPath(data, "class.sqlite"),
    );
    const restored = await openClass({ ...options, data });
    const clone = await cloneFor(restored, { client: clientOf(restored, ben.token) });
    expect(await git(clone, ["rev-parse", "HEAD", "origin/draft"])).toBe(
        `${id}\n${await git(folder, ["rev-parse", "HEAD~"])}`,
    );
    const { pushes } = await restored.instructor.call("board/submitted", {
        student: ben.view.student,
        lesson: PROJECT,
    });
    expect(pushes.map(({ student, commits }) => [student, commits.length])).toEqual(
        [1, 0, 1].map(count => [ada.view.student, count]),
    );

    await room.instructor.call("board/delete-student", { student: ada.view.student });
    expect((await submitted(ben))!.commit).toBe(id);
    await room.instructor.call("board/delete-student", { student: ben.view.student });
    expect(readFileSync(joinPath(room.data, "class.sqlite")).includes(id)).toBe(false);
    expect(existsSync(joinPath(room.data, "git-cache"))).toBe(false);
});

test("a push beyond a limit is refused with the reason, and changes nothing", async () => {
    const { ada, folder } = await setUp();
    await git(folder, ["config", "core.compression", "0"]);
    const id = await push(folder, rightFiles);
    await expect(push(folder, { large: randomBytes(21 << 20) })).rejects.toThrow("A push can have at most 20 MB");
    expect((await submitted(ada))!.commit).toBe(id);
});

test("a repository has a quota", async () => {
    const { room, folder } = await setUp();
    await push(folder, rightFiles);
    const { db } = room.classes.main;
    await db.write(() => db.run("UPDATE pushes SET size = ?", (50 << 20) - 100));
    await expect(push(folder, { more: "text" })).rejects.toThrow("A repository takes at most 50 MB");
});

test("a written answer holds its lesson's mark, which reaches the LMS only with its release", async () => {
    const lms = await FakeLms.open(options);
    const link = { [CLAIM.custom]: { drydock: `lesson:${ESSAY}` } };
    const [{ client: teacher }, ada] = [await lms.enter("Teacher", link), await lms.enter("Ada", link)];
    const answer = (why: string) =>
        ada.client.call("save", {
            lesson: ESSAY,
            progress: { progress: progressIn(ESSAY, { explain: START }, { answers: { why } }), base: null },
        });
    const reasons = async () => (await teacher.call("board/lms/course", {})).grades.map(({ reason }) => reason);
    await answer("=To share them.");
    await expect.poll(reasons).toEqual(["An item is not marked yet."]);
    const { rows } = await teacher.call("board/marking", { lesson: ESSAY, step: "explain" });
    expect(rows).toMatchObject([
        { points: null, answers: [{ ask: "Why are images layered?", text: "=To share them." }] },
    ]);
    await mark(teacher, { points: 2.5 }, { lesson: ESSAY, step: "explain" });
    await expect.poll(reasons).toEqual(["The mark is not released."]);
    expect(lms.scores()).toEqual([]);
    await teacher.call("board/release", { lesson: ESSAY, released: true });
    await expect.poll(() => lms.scores()).toMatchObject([{ scoreGiven: 2.5, scoreMaximum: 4 }]);
    await answer("Another try.");
    expect((await ownWork(ada, ESSAY)).feedback!.points).toBe(2.5);
});
