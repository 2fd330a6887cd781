import { expect, onTestFinished, test, vi } from "vitest";
import { phaseOf } from "../../../../../src/classroom/api/exams/model";
import { classAccessAt } from "../../../../../src/classroom/server/remote-access";
import type { Access, SandboxService } from "../../../../../src/hosting/sandboxes/service";
import { FIRST, midterm, MINUTE, scheduleExam } from "../../../../class/exam-course";
import { PORTS } from "../../../../class/small-site";
import { clientOf } from "../../../../class/students";
import { launch, pass, submit } from "../../../../lti/browser";
import { acceptAll, refused, viewOf } from "../../server/exams/exam-class";
import { START } from "../../server/test-class";
import { courseOf, LEARNER, listed, roles } from "../fake-lms";
import { Course } from "./course";

async function leave(course: Course, name: string): Promise<void> {
    course.roster.delete(name);
    await course.readRoster();
}

const dropped = async ({ teacher }: Course) => (await courseOf(teacher)).roster!.dropped;

test("a student who has left loses exams but no work, and gets them back with the enrolment", async () => {
    const course = await Course.open({ Ada: LEARNER, Ben: LEARNER }, { exams: [midterm] });
    const { server } = course.lms;
    const [ada, ben] = [await course.enter("Ada", LEARNER), await course.enter("Ben", LEARNER)];
    const exam = await scheduleExam(clientOf({ ...server, id: ada.classId }, server.secret), START);
    await ada.client.call("exam/start", { exam });
    await pass(ada, FIRST, "write");
    await leave(course, "Ada");
    await leave(course, "Ben");

    await refused(ben.client.call("exam/start", { exam }));
    expect((await viewOf(ben)).exams).toBeUndefined();
    await refused(ada.client.call("exam/files", {}));
    await refused(ada.client.call("exam/finish", { exam }));
    await refused(ada.client.call("load", { lesson: FIRST }));
    await refused(pass(ada, FIRST, "write", "copy"));
    expect((await viewOf(ada)).exams!.map(one => phaseOf(one, START))).toEqual(["ended"]);
    await pass(ada, PORTS, "port");
    await acceptAll(course.teacher.client);
    expect((await course.board()).results).toMatchObject([{ earned: 2 }, { earned: 2 }]);

    course.roster.set("Ada", LEARNER);
    await course.readRoster();
    await pass(ada, FIRST, "write", "copy");
    await course.enter("Ben", LEARNER);
    await ben.client.call("exam/start", { exam });
    server.clock.now += 60 * MINUTE;
    await acceptAll(course.teacher.client);
    await course.teacher.client.call("board/release-exam", { exam, released: true });
    expect((await ada.client.call("exam/results", { exam })).results[0]).toMatchObject({ earned: 5 });
    await leave(course, "Ada");
    await refused(ada.client.call("exam/results", { exam }));
});

test("a student who has left loses their sandbox at every gateway, until they return", async () => {
    let access!: Access;
    const sandboxes = {
        serve: (options, given) => ((access = given), options),
        overview: () => ({ claimed: [], waiting: [], ready: 1, max: 3 }),
        restart: vi.fn(async (_owner: string) => true),
        close: async () => undefined,
    } satisfies SandboxService;
    const course = await Course.open({ Ada: LEARNER, Ben: LEARNER }, { sandboxes });
    const { credential } = await course.enter("Ada", LEARNER);
    const gateways = [access, classAccessAt(course.lms.server.url)];
    const owners = () => Promise.all(gateways.map(gateway => gateway.ownerOf(credential)));
    const before = await owners();
    await leave(course, "Ada");
    expect(await owners()).toEqual([undefined, undefined]);
    await course.readRoster();
    expect(sandboxes.restart.mock.calls).toEqual([[before[0]]]);
    await course.enter("Ada", LEARNER);
    expect(await owners()).toEqual(before);
});

test.for(["roster", "launch"])("a student who returns by a %s has their marks sent again", async way => {
    const course = await Course.open({ Ada: LEARNER });
    await pass(await course.enter("Ada", LEARNER), PORTS, "port");
    await listed(course.teacher, { state: "sent" });
    await course.readRoster();
    await course.enter("Ada", LEARNER);
    await listed(course.teacher, { state: "sent" });
    expect(course.lms.scores()).toHaveLength(1);
    await leave(course, "Ada");
    course.roster.set("Ada", LEARNER);
    await (way === "roster" ? course.readRoster() : course.enter("Ada", LEARNER));
    await expect.poll(() => course.lms.scores()).toMatchObject([{ scoreGiven: 2 }, { scoreGiven: 2 }]);
});

test("a launch page from before does not enrol a student again, and a launch in another role unenrols them", async () => {
    const course = await Course.open({ Ada: LEARNER, Ben: LEARNER });
    const offer = await launch(course.lms.start("Ada"));
    await leave(course, "Ada");
    await submit(offer);
    await launch(course.lms.start("Ben", course.claims(roles("membership#Mentor"))));
    expect(await dropped(course)).toEqual([1, 2]);
});

test("a roster that was requested before a student's launch does not drop them", async () => {
    const course = await Course.open();
    const serve = course.lms.routes["/members"]!;
    course.lms.routes["/members"] = async request => (await course.enter("Ada", LEARNER), serve(request));
    await course.readRoster();
    expect([await course.students(), await dropped(course)]).toEqual([["Ada"], []]);
});

test("the roster is read while students work, even if no instructor launches", async () => {
    vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
    onTestFinished(() => void vi.useRealTimers());
    const course = await Course.open({ Ada: LEARNER });
    const ada = await course.enter("Ada", LEARNER);
    course.roster.delete("Ada");
    course.lms.server.clock.now += 11 * MINUTE;
    await viewOf(ada);
    vi.advanceTimersByTime(MINUTE);
    await vi.waitFor(async () => expect(await dropped(course)).toEqual([ada.student]), {
        timeout: 5_000,
        interval: 50,
    });
});
