import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { decodeJwt } from "jose";
import { expect, test } from "vitest";
import type { ClassClient } from "../../../../src/classroom/api/client";
import { CLAIM, SCOPE } from "../../../../src/classroom/lti/names";
import { deferred } from "../../../../src/shared/async/deferred";
import { FIRST, midterm, scheduleExam } from "../../../class/exam-course";
import { PORTS, REPAIR } from "../../../class/small-site";
import { clientOf } from "../../../class/students";
import { launch, pass, submit, type Entered } from "../../../lti/browser";
import { acceptAll } from "../server/exams/exam-class";
import { START } from "../server/test-class";
import { courseOf, FakeLms, listed, saying, type Reply } from "./fake-lms";

async function openCourse(): Promise<{ lms: FakeLms; teacher: Entered; ada: Entered }> {
    const lms = await FakeLms.open();
    return { lms, teacher: await lms.enter("Teacher"), ada: await lms.enter("Ada") };
}

test("a mark that changes while it is being sent follows with a later timestamp, even if the clock goes back", async () => {
    const { lms, teacher, ada } = await openCourse();
    const reply = deferred<Reply>();
    lms.routes["/column/scores"] = () => reply.promise;
    await pass(ada, PORTS, "port");
    await expect.poll(() => lms.scores()).toHaveLength(1);
    lms.server.clock.now -= 30_000;
    await pass(ada, PORTS, "stop");
    reply.resolve({});
    await listed(teacher, { state: "sent", earned: 3 });
    const common = { userId: "id-of-Ada", scoreMaximum: 3, gradingProgress: "FullyGraded" };
    expect(lms.scores()).toEqual([
        { ...common, scoreGiven: 2, activityProgress: "InProgress", timestamp: "2027-01-11T09:00:00.000Z" },
        { ...common, scoreGiven: 3, activityProgress: "Completed", timestamp: "2027-01-11T09:00:01.000Z" },
    ]);
});

test("a result that was saved but not yet queued is sent after a restart", async () => {
    const { lms, ada } = await openCourse();
    lms.routes["/column/scores"] = () => new Promise(() => undefined);
    await pass(ada, PORTS, "port");
    await expect.poll(() => lms.scores()).toHaveLength(1);
    await pass(ada, PORTS, "stop");
    lms.routes["/column/scores"] = () => ({});
    await lms.server.restart();
    await expect.poll(() => lms.scores()).toMatchObject([{ scoreGiven: 2 }, { scoreGiven: 3 }]);
});

test("all grades wait as long as the LMS asks, and then leave by themselves", async () => {
    const { lms, teacher, ada } = await openCourse();
    lms.routes["/column/scores"] = () => ({ status: 429, headers: { "retry-after": "120" } });
    await pass(ada, PORTS, "port");
    await listed(teacher, { state: "waiting", reason: saying("429") });
    lms.routes["/column/scores"] = () => ({});
    lms.server.clock.now += 119_000;
    await pass(await lms.enter("Ben"), PORTS, "port");
    await listed(teacher, { state: "waiting" }, { state: "waiting" });
    lms.server.clock.now += 1_000;
    await listed(teacher, { state: "sent", triedAt: START + 120_000 }, { state: "sent", triedAt: START + 120_000 });
});

test("a refused token, a redirect to a login page and a server error leave a grade waiting; a revoked token is replaced", async () => {
    const { lms, teacher, ada } = await openCourse();
    const grant = lms.routes["/token"]!;
    lms.routes["/token"] = () => ({ status: 400 });
    await pass(ada, PORTS, "port");
    await listed(teacher, { state: "waiting", reason: saying("no access token") });
    lms.routes["/token"] = grant;
    for (const status of [302, 500]) {
        lms.routes["/column/scores"] = () => ({ status, headers: { location: "/linked" } });
        await teacher.client.call("board/lms/resend", { all: false });
        await listed(teacher, { state: "waiting", reason: saying(`status ${status}`) });
    }
    const revoked = lms.received("/column/scores")[0]!.headers.authorization;
    lms.routes["/column/scores"] = ({ headers }) => ({ status: headers.authorization === revoked ? 401 : 204 });
    await pass(await lms.enter("Ben"), PORTS, "port");
    await listed(teacher, { state: "waiting" }, { state: "sent" });
});

test("with only verified marks, a self-reported one is held, and a part counts its challenges", async () => {
    const lms = await FakeLms.open();
    const part = { [CLAIM.custom]: { drydock: "part:basics" } };
    const [teacher, ada] = [await lms.enter("Teacher", part), await lms.enter("Ada", part)];
    await teacher.client.call("board/lms/policy", { verifiedOnly: true, late: "count" });
    await pass(ada, PORTS, "port");
    await pass(ada, REPAIR, "shop");
    await listed(teacher, { state: "held", reason: "Not verified." });
    const override = { passed: true, note: "Seen in the lab." };
    await teacher.client.call("board/override", { student: ada.student!, lesson: REPAIR, step: "shop", override });
    await listed(teacher, { state: "sent" });
    await teacher.client.call("board/lms/policy", { verifiedOnly: false, late: "count" });
    await expect.poll(() => lms.scores().map(one => `${one.scoreGiven}/${one.scoreMaximum}`)).toEqual(["1/1", "3/4"]);
});

test("with only verified marks, a challenge's mark leaves after its replay", async () => {
    const lms = await FakeLms.open({ verifier: { jobs: 1, verify: async () => ({ shop: { status: "verified" } }) } });
    const link = { [CLAIM.custom]: { drydock: `lesson:${REPAIR}` } };
    const teacher = await lms.enter("Teacher", link);
    await teacher.client.call("board/lms/policy", { verifiedOnly: true, late: "count" });
    await pass(await lms.enter("Ada", link), REPAIR, "shop");
    await listed(teacher, { state: "held" });
    lms.server.clock.now += 60_000;
    await expect.poll(() => lms.scores()).toMatchObject([{ scoreGiven: 1 }]);
});

test("the late policy and a changed due date reach the LMS", async () => {
    const { teacher, ada } = await openCourse();
    await teacher.client.call("board/lms/policy", { verifiedOnly: false, late: "drop-received-late" });
    await teacher.client.call("board/assign", { lesson: PORTS, due: START - 1 });
    await pass(ada, PORTS, "port");
    await listed(teacher, { state: "sent", earned: 0 });
    await teacher.client.call("board/assign", { lesson: PORTS, due: START + 1 });
    await listed(teacher, { state: "sent", earned: 2 });
});

test("an exam's marks are held until their release, and its link finds the exam of a copied course", async () => {
    const lms = await FakeLms.open({ exams: [midterm] });
    const teacher = await lms.enter("Teacher");
    const operatorOf = ({ classId: id }: Entered): ClassClient => clientOf({ ...lms.server, id }, lms.server.secret);
    const exam = await scheduleExam(operatorOf(teacher), START);
    const picker = await launch(lms.startPicker());
    expect(picker.choices).toEqual([`exam:${exam}`, "part:basics", `lesson:${PORTS}`, `lesson:${REPAIR}`]);
    const response = decodeJwt((await submit(picker, { target: `exam:${exam}` })).fields.JWT!);
    const link = { [CLAIM.custom]: (response[CLAIM.contentItems] as [{ custom: object }])[0].custom };
    const ada = await lms.enter("Ada", link);
    expect(ada.url).toBe(`${lms.server.url}#/exam/${exam}`);
    await ada.client.call("exam/start", { exam });
    await pass(ada, FIRST, "write");
    await ada.client.call("exam/finish", { exam });
    await acceptAll(teacher.client);
    await listed(teacher, { state: "held", earned: 2 });
    expect(lms.scores()).toEqual([]);
    lms.server.clock.now += 3 * 3_600_000;
    await teacher.client.call("board/release-exam", { exam, released: true });
    await expect
        .poll(() => lms.scores())
        .toMatchObject([{ scoreGiven: 2, scoreMaximum: 10, activityProgress: "Completed" }]);

    const copy = { ...link, [CLAIM.context]: { id: "copy" } };
    const again = await scheduleExam(operatorOf(await lms.enter("Teacher", copy)), lms.server.clock.now, {
        id: "f".repeat(16),
    });
    expect((await lms.enter("Ada", copy)).url).toBe(`${lms.server.url}#/exam/${again}`);
});

test("a link without a column gets one, once, and its grades follow it to another", async () => {
    const lms = await FakeLms.open();
    const teacher = await lms.enter("Teacher", { [CLAIM.grades]: undefined });
    expect((await courseOf(teacher)).links).toMatchObject([{ problem: saying("accepts no grades") }]);
    const columns = [{ id: `${lms.origin}/foreign`, resourceLinkId: "another" }];
    lms.routes["/columns"] = ({ body }) => {
        if (!body) return { body: columns };
        columns.push({ ...JSON.parse(body), id: `${lms.origin}/column` });
        return { status: 504 };
    };
    const claim = { [CLAIM.grades]: { scope: [SCOPE.score, SCOPE.lineItems], lineitems: `${lms.origin}/columns` } };
    await pass(await lms.enter("Ada", claim), PORTS, "port");
    await listed(teacher, { reason: saying("504") });
    await teacher.client.call("board/lms/resend", { all: false });
    await listed(teacher, { state: "sent" });
    expect(columns.slice(1)).toMatchObject([{ resourceLinkId: "link", scoreMaximum: 3 }]);
    await lms.enter("Ben", lms.column("/moved"));
    await expect.poll(() => lms.scores("/moved")).toMatchObject([{ userId: "id-of-Ada", scoreGiven: 2 }]);
});

test("deleting a student erases their LMS id and their grades from the data folder", async () => {
    const { lms, teacher, ada } = await openCourse();
    lms.routes["/column/scores"] = () => ({ status: 422, body: "id-of-Ada has no attempts left" });
    await pass(ada, PORTS, "port");
    await listed(teacher, { state: "refused" });
    const isStored = (): boolean =>
        readdirSync(lms.server.data, { recursive: true, withFileTypes: true }).some(
            entry => entry.isFile() && readFileSync(join(entry.parentPath, entry.name)).includes("id-of-Ada"),
        );
    expect(isStored()).toBe(true);
    await teacher.client.call("board/delete-student", { student: ada.student! });
    await listed(teacher);
    expect(isStored()).toBe(false);
});
