import { expect, test } from "vitest";
import { FIRST, midterm, MINUTE, scheduleExam } from "../../../../class/exam-course";
import { PORTS } from "../../../../class/small-site";
import { clientOf } from "../../../../class/students";
import { downgrade } from "../../server/downgrade";
import { acceptAll } from "../../server/exams/exam-class";
import { START } from "../../server/test-class";
import { courseOf, listed, saying } from "../fake-lms";
import { Canvas } from "./canvas";
import { connected, RESULTS } from "./profile";

async function openCourse(options?: Parameters<typeof connected>[1]) {
    const lms = await connected(Canvas, options);
    // by hand, so that only the tests of registration depend on the audience
    await lms.register();
    const activity = (await lms.add(`lesson:${PORTS}`))[0]!;
    return { lms, activity, teacher: await lms.open("Teacher", activity), ada: await lms.open("Ada", activity) };
}

test("dynamic registration asks for the assignment picker, and stores no host name as the audience", async () => {
    const lms = await connected(Canvas);
    expect(lms.placements).toEqual(["link_selection", "assignment_selection"]);
    expect((await lms.server.instructor.call("board/lms/server", {})).platforms).toMatchObject([{ audience: "" }]);
});

test("a registration that was stored with a host name as its audience gets grades", async () => {
    const { lms, teacher, ada } = await openCourse();
    await lms.register({ audience: "canvas.example.edu" });
    await lms.pass(ada, PORTS, "port");
    await listed(teacher, { state: "sent" });
});

test("only complete work is a submission, once, so that one attempt is enough", async () => {
    const { lms, activity, teacher, ada } = await openCourse();
    lms.assignment.attempts = 1;
    await lms.pass(ada, PORTS, "port");
    await listed(teacher, { state: "sent", earned: 2 });
    expect(lms.submissionsOf("Ada")).toEqual([]);
    lms.server.clock.now += MINUTE;
    await lms.pass(ada, PORTS, "stop");
    await listed(teacher, { state: "sent", earned: 3 });

    lms.assignment.attempts = Infinity;
    lms.server.clock.now += MINUTE;
    await teacher.client.call("board/lms/resend", { all: true });
    await listed(teacher, { state: "sent" });
    const override = { passed: true, points: 0.5, note: "Seen in the lab." };
    await teacher.client.call("board/override", { student: ada.student!, lesson: PORTS, step: "stop", override });
    await listed(teacher, { state: "sent", earned: 2.5 });
    expect(lms.gradeOf("Ada", activity)).toBe(2.5);
    expect(lms.submissionsOf("Ada")).toEqual([START + MINUTE]);
});

test("a mark arrives even if the attempts are used up", async () => {
    const { lms, activity, teacher, ada } = await openCourse();
    lms.assignment.attempts = 0;
    await lms.pass(ada, PORTS, "port", "stop");
    await listed(teacher, { state: "sent" });
    expect(lms.gradeOf("Ada", activity)).toBe(3);
});

test("a released exam is submitted at the time of the work, and an attempt without a pass gets 0", async () => {
    const { lms, teacher } = await openCourse({ exams: [midterm] });
    const exam = await scheduleExam(clientOf({ ...lms.server, id: teacher.classId }, lms.server.secret), START);
    const activity = (await lms.add(`exam:${exam}`))[0]!;
    lms.members.set("Cem", lms.members.get("Ada")!);
    const [ada, ben] = [await lms.open("Ada", activity), await lms.open("Ben", activity)];
    await lms.open("Cem", activity);
    for (const { client } of [ada, ben]) await client.call("exam/start", { exam });
    lms.server.clock.now += 10 * MINUTE;
    await lms.pass(ada, FIRST, "write");
    lms.server.clock.now += 600 * MINUTE;
    await acceptAll(teacher.client);
    await teacher.client.call("board/release-exam", { exam, released: true });
    await expect.poll(() => ["Ada", "Ben", "Cem"].map(name => lms.gradeOf(name, activity))).toEqual([2, 0, undefined]);
    expect(["Ada", "Ben"].map(name => lms.submissionsOf(name))).toEqual([[START + 10 * MINUTE], [START]]);
});

test("a score for an unpublished assignment waits, and a launch sends it at once", async () => {
    const { lms, activity, teacher, ada } = await openCourse();
    lms.assignment.isPublished = false;
    await lms.pass(ada, PORTS, "port");
    await listed(teacher, { state: "waiting", reason: saying("(This assignment is still unpublished)") });
    lms.assignment.isPublished = true;
    await lms.open("Ben", activity);
    await listed(teacher, { state: "sent" });
});

test("with marks for complete work only, a Complete/Incomplete assignment is not complete after one point", async () => {
    const { lms, activity, teacher, ada } = await openCourse();
    lms.assignment.isPassFail = true;
    await teacher.client.call("board/lms/link-grading", { link: activity.id, grading: "completion" });
    await lms.pass(ada, PORTS, "port");
    await expect.poll(() => lms.gradeOf("Ada", activity)).toBe(0);
    await lms.pass(ada, PORTS, "stop");
    await expect.poll(() => lms.gradeOf("Ada", activity)).toBe(3);
});

test.each([
    ["typed", 2.5],
    ["cleared", undefined],
])("a grade that a teacher has %s is kept, until the instructor sends that student's again", async (_, points) => {
    const { lms, activity, teacher, ada } = await openCourse();
    await lms.pass(ada, PORTS, "port");
    await listed(teacher, { state: "sent" });
    lms.typeGrade("Ada", activity, points);
    lms.typeGrade("Ben", activity, 1);
    await lms.pass(ada, PORTS, "stop");
    await lms.pass(await lms.open("Ben", activity), PORTS, "port");
    await listed(teacher, { state: "kept", reason: saying("changed in the LMS") }, { state: "kept" });
    await teacher.client.call("board/lms/resend", { all: false });
    expect((await courseOf(teacher)).counts).toEqual({ kept: 2 });
    expect(lms.gradeOf("Ada", activity)).toBe(points);

    await teacher.client.call("board/lms/resend", { all: true, student: ada.student });
    await listed(teacher, { state: "kept" }, { state: "sent" });
    expect(["Ada", "Ben"].map(name => lms.gradeOf(name, activity))).toEqual([3, 1]);
});

test.each([5, 7])(
    "an upgrade from version %i does not let an unsent score replace a teacher's grade",
    async version => {
        const { lms, activity, teacher, ada } = await openCourse();
        lms.assignment.isPublished = false;
        await lms.pass(ada, PORTS, "port");
        await listed(teacher, { state: "waiting", reason: saying("unpublished") });
        const { db } = lms.server.classes.byId(teacher.classId)!;
        // as version 6 left it
        await db.write(() => db.run("UPDATE lti_grades SET overwrites = 1"));
        await lms.server.close();
        downgrade(db.folder, version);
        lms.assignment.isPublished = true;
        lms.typeGrade("Ada", activity, 2.5);
        lms.server = await lms.server.restart();
        await listed(await lms.open("Teacher", activity), { state: "kept" });
        expect(lms.gradeOf("Ada", activity)).toBe(2.5);
    },
);

test("a score whose response was lost is not taken for a teacher's grade", async () => {
    const { lms, activity, ada } = await openCourse();
    const path = `${lms.paths.lineItems}/${activity.id}/scores`;
    const accept = lms.routes[path]!;
    lms.routes[path] = async request => (await accept(request), new Promise(() => undefined));
    await lms.pass(ada, PORTS, "port");
    await expect.poll(() => lms.gradeOf("Ada", activity)).toBe(2);
    await lms.pass(ada, PORTS, "stop");
    lms.routes[path] = accept;
    lms.server = await lms.server.restart();
    await expect.poll(() => lms.gradeOf("Ada", activity)).toBe(3);
});

test("a key that may not read results still gets grades, and is not asked for each", async () => {
    const { lms, teacher, ada } = await openCourse();
    lms.granted = lms.granted.filter(scope => scope !== RESULTS);
    await lms.pass(ada, PORTS, "port");
    await listed(teacher, { state: "sent", earned: 2 });
    await lms.pass(ada, PORTS, "stop");
    await listed(teacher, { state: "sent", earned: 3 });
    expect(lms.received(lms.paths.token).filter(({ body }) => body.includes("result.readonly"))).toHaveLength(1);
});
