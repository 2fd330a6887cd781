import { expect, test } from "vitest";
import { FIRST, midterm, MINUTE, scheduleExam, SECOND, SECRET, SPARE } from "../../../../class/exam-course";
import { clientOf, join, watchBoard, type ClassAccess } from "../../../../class/students";
import { addClass, openClass, START, temporaryFolder, type TestClass } from "../test-class";
import { writeVersion5 } from "../version-5";
import { acceptAll, pass, refused } from "./exam-class";

const course = midterm.id;

async function addInstructor(access: ClassAccess) {
    const member = { name: "Max", role: "instructor" as const, sections: [] };
    const { secret } = await clientOf(access, access.secret).call("board/add-staff", member);
    return { secret, client: clientOf(access, secret) };
}

const grant = (room: TestClass, { id }: ClassAccess, granted: boolean) =>
    room.instructor.call("board/grant-exam-course", { class: id, course, granted });

test("nothing of an exam course reaches a class that has no grant", async () => {
    const room = await openClass({ exams: [midterm] });
    const other = await addClass(room, "Other");
    const { secret, client } = await addInstructor(other);
    const { student } = (await join(other, "Max as a student")).view;
    expect(await client.call("board/exams", {})).toEqual({ exams: [], challenges: [] });
    await refused(scheduleExam(client, START), "class.bad-request");

    await grant(room, room, true);
    await scheduleExam(room.instructor, START);
    const watched = await watchBoard({ ...other, secret });
    watched.stop();
    expect(JSON.stringify([watched.board, await client.call("board/exams", {})])).not.toMatch(
        new RegExp(`${SECRET}|midterm`),
    );

    // a guessed id gets the same response as one that does not exist
    const responses = async (lesson: string): Promise<string> => {
        const requests = [
            scheduleExam(client, START, { lessons: [lesson] }),
            client.call("board/predictions", { lesson }),
            client.call("board/load", { student, lesson }),
            client.call("board/override", { student, lesson, step: "write", override: null }),
            client.call("board/assign", { lesson, due: null }),
            client.call("board/gradebook-file", { lessons: [lesson] }),
            client.download("board/hand-ins", { lessons: [lesson] }),
        ];
        const all = await Promise.all(requests.map(request => request.catch((error: Error) => error.message)));
        return JSON.stringify(all).replaceAll(lesson, "");
    };
    for (const lesson of [FIRST, SPARE]) expect(await responses(lesson)).toBe(await responses("@none--exam/no/such"));
});

test("a grant opens a course to one class's instructors, also after a restart", async () => {
    const first = await openClass({ exams: [midterm] });
    const other = await addClass(first, "Other");
    const [own, max] = [await addInstructor(first), await addInstructor(other)];
    await scheduleExam(first.instructor, START);
    await grant(first, other, true);
    await grant(first, other, true);
    const room = await first.restart({ exams: [midterm] });
    expect(await room.instructor.call("board/exam-grants", {})).toEqual({
        courses: [{ id: course, title: `Tasks on the ${SECRET}`, challenges: 3 }],
        classes: [
            { id: room.id, title: room.title, granted: [], scheduled: [course] },
            { id: other.id, title: "Other", granted: [course], scheduled: [] },
        ],
    });
    await scheduleExam(clientOf({ ...other, url: room.url }, max.secret), START, { lessons: [FIRST, SPARE] });
    await refused(scheduleExam(clientOf(room, own.secret), START, { lessons: [SPARE] }), "class.bad-request");
    for (const wrong of [{ class: "none" }, { course: "none--exam" }])
        await refused(
            room.instructor.call("board/grant-exam-course", { class: room.id, course, granted: true, ...wrong }),
            "class.not-found",
        );
});

test("revoking a grant leaves a running exam and its work alone, and stops further ones", async () => {
    const room = await openClass({ exams: [midterm] });
    const { client } = await addInstructor(room);
    await grant(room, room, true);
    const [exam, ada] = [await scheduleExam(client, START), await join(room, "Ada")];
    await ada.client.call("exam/start", { exam });
    await pass(ada, "write");
    await grant(room, room, false);

    await pass(ada, "copy");
    await scheduleExam(client, START, { minutes: 70 });
    expect((await client.call("board/exams", {})).challenges).toMatchObject([{ id: FIRST }, { id: SECOND }]);
    await refused(scheduleExam(client, START, { id: "f".repeat(16), lessons: [SPARE] }), "class.bad-request");
    room.clock.now += 70 * MINUTE;
    await acceptAll(client);
    await client.call("board/release-exam", { exam, released: true });
    expect((await ada.client.call("exam/results", { exam })).results).toMatchObject([{ earned: 5 }, { earned: 0 }]);
});

test("the grant of a course that the server no longer has is listed, and can be revoked", async () => {
    const first = await openClass({ exams: [midterm] });
    await grant(first, first, true);
    const room = await first.restart();
    expect((await room.instructor.call("board/exam-grants", {})).courses).toEqual([
        { id: course, title: course, challenges: 0 },
    ]);
    await grant(room, room, false);
    expect((await room.instructor.call("board/exam-grants", {})).courses).toEqual([]);
});

test("an exam that was scheduled with release 1.0.0 keeps working, and grants nothing more", async () => {
    const [data, exam] = [temporaryFolder(), "0123456789abcdef"];
    const times = { opens: START, closes: START + 120 * MINUTE, minutes: 60 };
    writeVersion5(data, {
        exams: [{ id: exam, title: "Midterm", lessons: JSON.stringify([FIRST, SECOND]), ...times }],
    });
    const room = await openClass({ data, exams: [midterm] });
    const [{ client }, ada] = [await addInstructor(room), await join(room, "Ada")];
    await scheduleExam(client, START, { lessons: [SECOND, FIRST], minutes: 90 });
    await refused(scheduleExam(client, START, { lessons: [FIRST, SPARE] }), "class.bad-request");
    await ada.client.call("exam/start", { exam });
    await pass(ada, "write");
    await acceptAll(client);
    expect((await room.snapshot()).results).toMatchObject([{ lesson: FIRST, earned: 2 }]);
});
