import { readFileSync } from "node:fs";
import { join } from "node:path";
import sqlite from "node-sqlite3-wasm";
import { expect, test } from "vitest";
import { randomToken } from "../../../../../src/classroom/api/codes";
import { LIMITS } from "../../../../../src/classroom/api/limits";
import { DATABASE_NAME } from "../../../../../src/classroom/server/data/database-file";
import { setHidden } from "../../../../../src/classroom/server/data/students";
import { scheduleExam } from "../../../../class/exam-course";
import { clientOf } from "../../../../class/students";
import { downgrade } from "../downgrade";
import { PORTS } from "../../../../class/small-site";
import { refused, viewOf } from "../exams/exam-class";
import { START } from "../test-class";
import { draft, raise, staffedClass } from "./staffed-class";

test("a reply waits through a restart for a student who is offline, who then answers", async () => {
    const { room: first, ada, ben, tam } = await staffedClass();
    await raise(ada, "Why does it exit?");
    const reply = { student: ada.id, ...draft("Read its log.") };
    for (const request of [reply, reply, { student: ada.id, ...draft("And its status.") }])
        await tam.client.call("board/reply", request);

    const room = await first.restart();
    const [client, staff] = [clientOf(room, ada.token), clientOf(room, tam.secret)];
    expect(await viewOf({ client })).toMatchObject({ helper: "Tam", inbox: { unread: 2 } });
    const { messages } = await client.call("inbox", {});
    expect(messages).toMatchObject([
        { staff: "Tam", quote: "Why does it exit?", text: "Read its log.", isRead: false },
        { staff: "Tam", quote: null, text: "And its status." },
    ]);
    expect((await clientOf(room, ben.token).call("inbox", {})).messages).toEqual([]);
    const read = await client.call("read-inbox", { message: messages[0]!.id, announcement: 0 });
    expect(read.view.inbox?.unread).toBe(1);

    await client.call("send-message", draft("It says: not found."));
    const { latest, unread } = (await room.snapshot()).students[0]!.messages!;
    expect(unread).toBe(1);
    expect((await staff.call("board/messages", { student: ada.id })).messages[2]).toMatchObject({ staff: null });
    await staff.call("board/read-messages", { student: ada.id, message: latest });
    expect((await room.snapshot()).students[0]!.messages).toEqual({ latest, unread: 0 });
});

test("of two assistants who claim a hand at once, one gets it, and the other must take it over", async () => {
    const { room, ada, tam, sam } = await staffedClass();
    await raise(ada, "");
    const claim = { student: ada.id, action: "claim" } as const;
    const outcomes = await Promise.allSettled([tam, sam].map(({ client }) => client.call("board/claim-hand", claim)));
    expect(outcomes.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected"]);
    const [winner, loser] = outcomes[0]!.status === "fulfilled" ? [tam, sam] : [sam, tam];
    const claimer = async () => (await room.snapshot()).students[0]!.hand?.claim?.staff;
    await raise(ada, "A new question keeps the claim.");
    expect(await claimer()).toBe(winner.id);

    await refused(loser.client.call("board/reply", { student: ada.id, ...draft("Hello") }), "class.claimed");
    await refused(loser.client.call("board/watch", { student: ada.id }), "class.claimed");
    await refused(loser.client.call("board/claim-hand", { ...claim, action: "release" }), "class.claimed");
    await loser.client.call("board/claim-hand", { ...claim, action: "take-over" });
    expect(await claimer()).toBe(loser.id);
    await loser.client.call("board/claim-hand", { ...claim, action: "release" });
    expect(await claimer()).toBeUndefined();
});

test("a reply to a report quotes it, and only to its author", async () => {
    const { room, ada, ben } = await staffedClass();
    const report = randomToken();
    await ada.client.call("report", { id: report, lesson: PORTS, step: "port", message: "It is 80.", results: [] });
    await refused(room.instructor.call("board/reply", { student: ben.id, report, ...draft("No") }), "class.not-found");
    await room.instructor.call("board/reply", { student: ada.id, report, ...draft("You are right.") });
    expect((await ada.client.call("inbox", {})).messages).toMatchObject([{ staff: "Instructor", quote: "It is 80." }]);
});

test("an announcement reaches its section, also during an exam, until it is removed", async () => {
    const { room, ada, ben, sam } = await staffedClass();
    await ada.client.call("exam/start", { exam: await scheduleExam(room.instructor, START) });
    const seenBy = async ({ client }: typeof ada) =>
        (await client.call("inbox", {})).announcements.map(one => one.text);
    const toAll = { section: null, ...draft("Ten minutes left.") };
    for (const request of [toAll, toAll, { section: "Friday", ...draft("Room 2") }])
        await room.instructor.call("board/announce", request);
    await sam.client.call("board/announce", { section: "Monday", ...draft("Room 1") });
    await refused(sam.client.call("board/announce", { section: "Friday", ...draft("No") }), "class.forbidden");
    await refused(room.instructor.call("board/announce", { section: "Sunday", ...draft("No") }), "class.not-found");
    expect([await seenBy(ada), await seenBy(ben)]).toEqual([
        ["Ten minutes left.", "Room 1"],
        ["Ten minutes left.", "Room 2"],
    ]);

    const { announcements } = await sam.client.call("board/announcements", {});
    expect(announcements.map(({ text }) => text)).toEqual(["Ten minutes left.", "Room 1"]);
    const { view } = await ada.client.call("read-inbox", { message: 0, announcement: 1_000 });
    expect(view.inbox?.unread).toBe(0);
    await room.instructor.call("board/remove-announcement", { id: announcements[0]!.id });
    expect((await viewOf(ada)).inbox?.revision).not.toBe(view.inbox?.revision);
    await room.instructor.call("board/announce", { section: null, ...draft("Five minutes left.") });
    expect(await seenBy(ada)).toEqual(["Room 1", "Five minutes left."]);
    expect((await viewOf(ada)).inbox?.unread).toBe(1);
});

test("a student who is moved gets the new section's announcements as unread, and the class's as they were", async () => {
    const { room, ada } = await staffedClass();
    await room.instructor.call("board/announce", { section: "Friday", ...draft("Room 2") });
    await room.instructor.call("board/announce", { section: null, ...draft("Welcome") });
    await ada.client.call("read-inbox", { message: 0, announcement: 2 });
    await room.instructor.call("board/section", { students: [ada.id], section: "Friday" });
    expect((await ada.client.call("inbox", {})).announcements).toMatchObject([
        { text: "Room 2", isRead: false },
        { text: "Welcome", isRead: true },
    ]);
    expect((await viewOf(ada)).inbox?.unread).toBe(1);
});

test("an upgrade from schema 7 keeps which announcements were read", async () => {
    const { room, ada } = await staffedClass();
    for (const section of ["Friday", "Monday", null])
        await room.instructor.call("board/announce", { section, ...draft(`To ${section}`) });
    await room.close();
    downgrade(room.data, 7);
    const file = new sqlite.Database(join(room.data, DATABASE_NAME));
    file.exec("UPDATE students SET read_announcement = 2");
    file.close();

    const upgraded = await room.restart();
    const client = clientOf(upgraded, ada.token);
    const read = async () => (await client.call("inbox", {})).announcements.map(({ id, isRead }) => [id, isRead]);
    expect(await read()).toEqual([
        [2, true],
        [3, false],
    ]);
    await upgraded.instructor.call("board/section", { students: [ada.id], section: "Friday" });
    expect(await read()).toEqual([
        [1, false],
        [3, false],
    ]);
});

test("a message cannot hide characters, and is limited in size and number", async () => {
    const { room, ada } = await staffedClass();
    const send = (text: string) => ada.client.call("send-message", draft(text));
    await refused(send("Before raising my hand"), "class.bad-request");
    await raise(ada, "");
    for (const text of [" \n", "x".repeat(LIMITS.message + 1)]) await refused(send(text), "class.bad-request");
    await send("ls\x1b[8m\x15\u202e -l\r\n\tpwd");
    expect((await ada.client.call("inbox", {})).messages[0]!.text).toBe("ls[8m -l\n\tpwd");
    for (let count = 1; count < LIMITS.unreadMessages; count++) await send("Hello?");
    await refused(send("Hello?"), "class.quota");

    const reply = () => room.instructor.call("board/reply", { student: ada.id, ...draft("Yes") });
    await Promise.all(Array.from({ length: LIMITS.messages }, reply));
    const { messages } = await ada.client.call("inbox", {});
    expect(messages.map(({ text }) => text)).toEqual(Array(LIMITS.messages).fill("Yes"));
});

test("deleting a student erases their conversation from the file", async () => {
    const { room, ada, ben } = await staffedClass();
    await room.instructor.call("board/reply", { student: ada.id, ...draft("for-ada-only") });
    await room.instructor.call("board/reply", { student: ben.id, ...draft("for-ben-only") });
    await room.instructor.call("board/delete-student", { student: ada.id });
    await room.close();
    expect(readFileSync(join(room.data, "class.sqlite"), "latin1").match(/for-\w+-only/g)).toEqual(["for-ben-only"]);
});

test("a student's view has their question, and a hidden account's hand is not ahead of theirs", async () => {
    const { room, ada, ben } = await staffedClass();
    await raise(ben, "");
    await raise(ada, "Why does it stop?");
    expect(await viewOf(ada)).toMatchObject({ hand: 2, question: "Why does it stop?" });
    const { db } = room.classes.main;
    await db.write(() => setHidden(db, ben.id, true));
    expect((await viewOf(ada)).hand).toBe(1);
});

test("the advice for an overlong text is not to reload, which would lose it", async () => {
    const { ada } = await staffedClass();
    await expect(raise(ada, "x".repeat(LIMITS.note + 1))).rejects.toMatchObject({
        advice: "Correct it and try again.",
    });
});
