import { readFileSync } from "node:fs";
import { join as joinPath } from "node:path";
import { expect, test } from "vitest";
import { feedbackText } from "../../../../../src/classroom/api/feedback";
import { gradeClass } from "../../../../../src/classroom/grades/grades";
import { pointsOf } from "../../../../../src/classroom/grades/marks";
import { writeFeedback } from "../../../../../src/classroom/grades/report/feedback-files";
import { readSubmissions } from "../../../../../src/classroom/grades/submissions/submissions";
import { CLAIM } from "../../../../../src/classroom/lti/names";
import { ESSAY, PROJECT, rightFiles, writeFiles } from "../../../../class/project-course";
import { clientOf, progressIn } from "../../../../class/students";
import { FakeLms } from "../../lti/fake-lms";
import { START, temporaryFolder } from "../test-class";
import { DAY, HIDDEN, options, push, setUp, ownWork, resultOf, runTests, mark } from "./project-class";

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
        notDue: 0,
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
        notDue: 0,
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
    const written = temporaryFolder();
    await writeFeedback(written, students);
    expect(readFileSync(joinPath(written, "web-work-site/ben-b-b-example-org.txt"), "utf8")).toBe(
        feedbackText((await ownWork(ben)).feedback!),
    );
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
