import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { ClassDatabase } from "../../../src/classroom/server/data/database";
import { loadRecordings } from "../../../src/classroom/server/data/recordings";
import { answered, practise } from "../../class/practice";
import { unpackClass } from "../../class/released-class";
import { PORTS as lesson, REPAIR } from "../../class/small-site";
import { base64, clientOf, resume } from "../../class/students";
import { viewOf } from "../classroom/server/exams/exam-class";
import { draft } from "../classroom/server/help/staffed-class";
import { openClass, temporaryFolder } from "../classroom/server/test-class";
import { fixture, releasesWith } from "./releases";

type Expected = Record<"token" | "personalCode" | "secret" | "gradebook", string> &
    Record<"board" | "work" | "recording", object> & { second?: { token: string; inbox: object; practice: object[] } };

describe.each(releasesWith("class"))("a class of %s", release => {
    test.each(["stopped", "running"])("opens whole from the folder of a %s server", async state => {
        const expected = JSON.parse(readFileSync(fixture(release, "class/expected.json"), "utf8")) as Expected;
        const data = unpackClass(release, state, temporaryFolder());
        // the second start reads what the migrations wrote
        const room = await (
            await openClass({ data, countsUnverified: false })
        ).restart({ addresses: ["http://lab.test/"] });

        expect(await room.snapshot()).toMatchObject(expected.board);
        const { content } = await clientOf(room, expected.secret).download("board/gradebook", {});
        expect(String(Buffer.from(await content.arrayBuffer()))).toBe(expected.gradebook);
        expect(await clientOf(room, expected.token).call("load", { lesson })).toEqual(expected.work);
        if (expected.second) {
            const second = clientOf(room, expected.second.token);
            expect(await second.call("inbox", {})).toEqual(expected.second.inbox);
            const { entries } = await second.call("practice", { entries: [], cursor: null });
            expect(entries).toEqual(expected.second.practice);
        }
        const { client, view } = await resume(room, expected.personalCode);
        expect((await client.call("files", { lesson, paths: ["notes.txt"] })).files).toMatchObject([
            { content: base64("my notes") },
        ]);
        // the tables and columns that version 6 adds for helping students
        await client.call("hand", { hand: { lesson, step: null, message: "Why?" } });
        await room.instructor.call("board/reply", { student: view.student, ...draft("Because.") });
        await room.instructor.call("board/announce", { section: null, ...draft("Welcome back.") });
        expect(await viewOf({ client })).toMatchObject({ helper: "Instructor", inbox: { unread: 2 } });
        expect((await room.instructor.call("board/statistics", { lesson })).steps[0]).toMatchObject({
            passed: 1,
            time: null,
        });
        // and version 7 for practice
        await practise({ client }, answered("port", "failed", 1));
        expect((await room.instructor.call("board/practice", {})).lessons).toMatchObject([{ id: lesson, missed: 1 }]);
        await room.close();
        const db = await ClassDatabase.open(data);
        const recordings = loadRecordings(db, { student: view.student, lesson: REPAIR });
        await db.close();
        expect(recordings).toEqual([expected.recording]);
    });
});
