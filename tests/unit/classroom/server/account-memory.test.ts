/** What one account can make the server hold in memory. safety.test.ts has the limits on a student's requests. */
import { request } from "node:http";
import { expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../../src/classroom/api/limits";
import { CLASS_HEADER } from "../../../../src/classroom/api/routes";
import { STUDENT_SOURCE_LIMIT } from "../../../../src/classroom/server/data/pass-sources";
import { STAFF_REQUESTS } from "../../../../src/classroom/server/operations/staff-load";
import { firstOutcomes } from "../../../../src/classroom/server/practice/practice-statistics";
import { answered, practise } from "../../../class/practice";
import { PORTS } from "../../../class/small-site";
import { clientOf, join, progressIn } from "../../../class/students";
import { openClass, post, type TestClass } from "./test-class";

test("invented practice cards are not collected for the statistics", async () => {
    const room = await openClass();
    const eve = await join(room, "Eve");
    const invented = Array.from({ length: 200 }, (_, at) => [
        answered(`card-${at}`, "failed", at),
        answered("port", "failed", at, `made-up/lesson-${at}`),
    ]);
    await practise(eve, ...invented.flat(), answered("port", "passed", 500));
    const card = `${PORTS}#port`;
    const firsts = await firstOutcomes(room.classes.main.db, [{ id: eve.view.student }], new Set([card]));
    expect([...firsts.keys()]).toEqual([card]);
    expect((await room.instructor.call("board/practice", {})).items).toMatchObject([{ missed: 0, students: 1 }]);
});

test("passes in invented lessons end at a total, which leaves classmates alone", async () => {
    const room = await openClass();
    const [eve, ada] = [await join(room, "Eve"), await join(room, "Ada")];
    const steps = 500;
    const passed = Object.fromEntries(Array.from({ length: steps }, (_, step) => [`s${step}`, step]));
    const save = ({ client }: typeof eve, lesson: string) =>
        client.call("save", { lesson, progress: { progress: progressIn(lesson, passed), base: null } });
    for (let count = 0; count < STUDENT_SOURCE_LIMIT / steps; count++) await save(eve, `made-up/l${count}`);
    await expect(save(eve, "made-up/more")).rejects.toThrow(`at most ${STUDENT_SOURCE_LIMIT} of your passes`);
    await save(eve, "made-up/l0");
    await save(ada, "made-up/more");
}, 60_000);

async function hire(room: TestClass, name: string): Promise<string> {
    return (await room.instructor.call("board/add-staff", { name, role: "instructor", sections: [] })).secret;
}

/** Resolves once the server waits for the body, to what gives the request up. */
function beginUpload({ url, id }: TestClass, secret: string, route: string, bytes: number): Promise<() => void> {
    const headers = {
        "content-type": "application/json",
        "content-length": bytes,
        [CLASS_HEADER]: id,
        authorization: `Bearer ${secret}`,
        expect: "100-continue",
    };
    const outgoing = request(`${url}class/${route}`, { method: "POST", headers, agent: false });
    const abandon = (): void => void outgoing.destroy();
    onTestFinished(abandon);
    return new Promise((resolve, reject) => outgoing.on("error", reject).on("continue", () => resolve(abandon)));
}

test("a member of staff has a bounded number of requests in flight", async () => {
    const room = await openClass();
    const [ivy, colleague] = [await hire(room, "Ivy"), await hire(room, "Tam")];
    const begin = () => beginUpload(room, ivy, "board/practice", 2);
    const [abandon] = await Promise.all(Array.from({ length: STAFF_REQUESTS }, begin));
    const status = async (credential: string) => (await post(room, "board/practice", { credential })).status;
    expect([await status(ivy), await status(colleague)]).toEqual([429, 200]);
    abandon!();
    await expect.poll(() => status(ivy)).toBe(200);
});

test("a member of staff uploads one large course at a time", async () => {
    const room = await openClass();
    const credential = await hire(room, "Ivy");
    await beginUpload(room, credential, "board/publish-course", LIMITS.courseBytes);
    const second = { credential, headers: { "content-length": LIMITS.courseBytes }, unfinished: true };
    expect((await post(room, "board/publish-course", second)).code).toBe("class.too-fast");
    await clientOf(room, credential).call("board/practice", {});
});

test("a member of staff cannot pile up tickets", async () => {
    const room = await openClass();
    const ivy = clientOf(room, await hire(room, "Ivy"));
    for (let count = 0; count < LIMITS.requestBurst; count++) await ivy.call("board/present", {});
    await expect(ivy.call("board/present", {})).rejects.toMatchObject({ code: "class.too-fast" });
    room.clock.now += 1_000;
    await ivy.call("board/present", {});
});
