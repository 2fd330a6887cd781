/** "0 until complete" meets verdicts, copies, overrides and an upgrade. */
import { expect, test } from "vitest";
import { CLAIM } from "../../../../src/classroom/lti/names";
import { saveVerdicts } from "../../../../src/classroom/server/data/verdicts";
import { planOf, queueMarks } from "../../../../src/classroom/server/lti/grades/plan";
import { LESSON as lesson, seedOf } from "../grades/tiny-course";
import { downgrade } from "../server/downgrade";
import { viewOf } from "../server/exams/exam-class";
import { send, server, solved } from "../server/marks/marked-class";
import { START } from "../server/test-class";
import { FakeLms, listed } from "./fake-lms";

const link = { [CLAIM.custom]: { drydock: `lesson:${lesson}` } };

async function openCourse() {
    const lms = await FakeLms.open({ server });
    const [teacher, ada] = [await lms.enter("Teacher", link), await lms.enter("Ada", link)];
    await teacher.client.call("board/lms/link-grading", { link: "link", grading: "completion" });
    return { lms, teacher, ada, work: { student: ada.student!, lesson } };
}

/** Ada has reported both steps, and a replay has failed "tidy". */
async function withFailedStep() {
    const course = await openCourse();
    const { lms, teacher, ada, work } = course;
    await send(ada, solved(seedOf(9), "tidy", START), solved(seedOf(9), "greet", START + 50));
    await listed(teacher, { state: "sent", earned: 5 });
    const room = lms.server.classes.byId(teacher.classId)!;
    const verdicts = { tidy: { status: "failed", why: "Untidy." } } as const;
    await room.db.write(() => saveVerdicts(room.db, work, { version: 1, work: "", verdicts, milliseconds: 1 }));
    room.publishResult(work);
    await listed(teacher, { state: "sent", earned: 0 });
    return { ...course, room };
}

test("a step that failed its replay is not complete, until it is overridden", async () => {
    const { lms, teacher, work } = await withFailedStep();
    expect(lms.scores().at(-1)).toMatchObject({ activityProgress: "InProgress" });
    await teacher.client.call("board/override", { ...work, step: "tidy", override: { passed: true, note: "Seen" } });
    await listed(teacher, { state: "sent", earned: 5 });
});

test("a refused copy is not complete", async () => {
    const { lms, teacher, ada, work } = await openCourse();
    const { seed } = await viewOf(await lms.enter("Ben", link));
    await send(ada, solved(seed, "tidy", START), solved(seedOf(9), "greet", START + 50));
    await teacher.client.call("board/decide-copy", { ...work, decision: "refused" });
    await listed(teacher, { state: "sent", earned: 0 });
});

test("an upgrade neither takes back nor resends what was sent as complete, until the mark changes", async () => {
    const { lms, teacher, work, room: before } = await withFailedStep();
    // as 1.1.0 had it
    await before.db.write(() => before.db.run("UPDATE lti_grades SET earned = 3, complete = 1"));
    await lms.server.close();
    downgrade(before.db.folder, 7);
    const sent = lms.scores().length;
    lms.server = await lms.server.downUntil(START + 1_000);
    const room = lms.server.classes.byId(teacher.classId)!;
    await room.db.write(() => queueMarks(room, work.student, planOf(room)));
    const again = await lms.enter("Teacher", link);
    await listed(again, { state: "sent", earned: 3 });
    expect(lms.scores()).toHaveLength(sent);
    const override = { passed: true, points: 1, note: "Partly" };
    await again.client.call("board/override", { ...work, step: "greet", override });
    await listed(again, { state: "sent", earned: 0 });
});
