/** Work that reaches the server from a classmate's browser. */
import { describe, expect, test } from "vitest";
import type { Result } from "../../../../../src/classroom/api/model";
import { decideCopies, gradeClass, totalOf } from "../../../../../src/classroom/grades/grades";
import { readSubmissions } from "../../../../../src/classroom/grades/submissions/submissions";
import { RECORDING_LIMIT } from "../../../../../src/classroom/hand-in/hand-in";
import { markOf } from "../../../../../src/classroom/server/marks";
import { FIRST, midterm, scheduleExam } from "../../../../class/exam-course";
import { REPAIR } from "../../../../class/small-site";
import { clientOf, join, watchBoard, type Joined } from "../../../../class/students";
import { LESSON as lesson, seedOf } from "../../grades/tiny-course";
import { acceptAll } from "../exams/exam-class";
import { openClass, START, type TestClass } from "../test-class";
import { DAY, exportHandIns, gradebookIn, resultIn, send, server, solved } from "./marked-class";

const [ADA, BEN, CY, ELSEWHERE] = [1, 2, 3, 9].map(seedOf) as [string, string, string, string];

async function classOf(...names: string[]): Promise<[TestClass, Joined, Joined, Joined]> {
    const room = await openClass({ server, exams: [midterm] });
    const students = [];
    for (const [index, name] of names.entries()) students.push(await join(room, name, seedOf(index + 1)));
    return [room, ...(students as [Joined, Joined, Joined])];
}

const brief = ({ held, earned, flags = [] }: Result): string =>
    [held ? "held" : earned, ...flags.map(({ kind, others }) => [kind, ...others].join(" "))].join(", ");

/** For each result: its points, then each flag with the numbers of the classmates. */
const marksIn = async (room: TestClass): Promise<string[]> => (await room.snapshot()).results.map(brief);

describe("a classmate's work", () => {
    test("is held on the board, in the exports and for the LMS, and its author's is not", async () => {
        const [room, ada, ben] = await classOf("Ada", "Ben");
        const work = solved(ADA, "tidy", START);
        await send(ada, work);
        await send(ben, work, solved(BEN, "greet", START + 50));
        expect(await marksIn(room)).toEqual(["2, source 2", "held, copied 1"]);
        expect([1, 2].map(id => markOf(room.classes.main, id, [lesson], { late: "count" }).held)).toEqual([
            null,
            "copy",
        ]);
        expect((await gradebookIn(room.instructor)).rows).toMatchObject([
            { Name: "Ada", "Total (5)": "2", Flags: "Work in The desk was also handed in by Ben." },
            {
                ...{ Name: "Ben", "The desk (5)": "", "Total (5)": "", Basis: "held: possible copy" },
                Flags: "Work in The desk comes from the browser of Ada.",
            },
        ]);
        // without Ada's hand-in, and without the course
        const alone = await readSubmissions(await exportHandIns(room.instructor, { student: 2 }));
        const { students } = gradeClass(alone, { lessons: [], find: () => undefined });
        expect(students.map(one => [totalOf(one), one.flags])).toEqual([
            [undefined, [expect.stringContaining("of Ada")]],
        ]);
    });

    test("is held if only its recording tells, also after newer recordings have displaced it", async () => {
        const [room, ada, ben] = await classOf("Ada", "Ben");
        const work = solved(ADA, "tidy", START);
        await send(ada, work);
        await send(ben, { ...work, origin: BEN, at: START + 77 });
        for (let count = 1; count <= RECORDING_LIMIT; count++)
            await send(ben, solved(BEN, "greet", START + 100 * count));
        expect(await resultIn(room, 2)).toMatchObject({ held: true, flags: [{ kind: "copied", steps: ["tidy"] }] });
    });

    test("is held if only one event of a recording has the classmate's seed", async () => {
        const [room, , ben] = await classOf("Ada", "Ben");
        const work = solved(BEN, "tidy", START);
        work.recording.events.unshift({ kind: "setup", at: 1, step: "", keepFiles: false, seed: ADA });
        await send(ben, work);
        expect(await marksIn(room)).toEqual(["held, copied 1"]);
    });

    test("with every seed edited is flagged by its times, which cannot tell who copied", async () => {
        const [room, ada, ben] = await classOf("Ada", "Ben");
        await send(ada, solved(ADA, "tidy", START));
        await send(ben, solved(BEN, "tidy", START));
        expect(await marksIn(room)).toEqual(["2, same-time 2", "2, same-time 1"]);
    });

    test("with equal times lists the classmates in order, whichever step each has in common", async () => {
        const [room, ada, ben, cy] = await classOf("Ada", "Ben", "Cy");
        await send(ada, solved(ADA, "tidy", START), solved(ADA, "greet", START + 50));
        await send(ben, solved(BEN, "greet", START + 50));
        await send(cy, solved(CY, "tidy", START));
        const exported = await readSubmissions(await exportHandIns(room.instructor));
        for (const adjustments of [exported.adjustments, { ...exported.adjustments!, evidence: undefined }]) {
            const { students } = gradeClass({ ...exported, adjustments }, { lessons: [], find: () => undefined });
            expect(students[0]!.flags).toEqual([expect.stringContaining("of Ben, Cy,")]);
        }
    });

    test("is traced through a copy of a copy", async () => {
        const [room, ada, ben, cy] = await classOf("Ada", "Ben", "Cy");
        const [hers, his] = [solved(ADA, "tidy", START), solved(BEN, "greet", START + 50)];
        await send(cy, hers, his);
        await send(ben, hers, his);
        await send(ada, hers);
        expect(await marksIn(room)).toEqual(["2, source 2 3", "held, copied 1, source 3", "held, copied 1, copied 2"]);
    });

    test("is flagged on an open board as soon as its author joins", async () => {
        const room = await openClass({ server });
        await send(await join(room, "Ben", BEN), solved(ADA, "tidy", START - DAY));
        const watched = await watchBoard(room);
        expect(watched.board.results.map(brief)).toEqual(["2"]);
        await join(room, "Ada", ADA);
        await expect.poll(() => watched.board.results.map(brief)).toEqual(["held, copied 2"]);
        watched.stop();
    });

    test("holds both if the copier joined first, with the seed from the author's backup", async () => {
        const room = await openClass({ server });
        const work = solved(ADA, "tidy", START - DAY);
        await send(await join(room, "Ben", ADA), work);
        await send(await join(room, "Ada", ADA), work);
        expect(await marksIn(room)).toEqual(["held, same-seed 2", "held, same-seed 1"]);
    });

    test("holds only the copier with the same seed if the server saw the author do it", async () => {
        const [room, ada] = await classOf("Ada");
        const work = solved(ADA, "tidy", START);
        await send(ada, work);
        await send(await join(room, "Ben", ADA), work);
        expect(await marksIn(room)).toEqual(["2, source 2", "held, same-seed 1"]);
    });

    test("from before joining holds both who restore it, until one proves to have the other's backup", async () => {
        const [room, ada, ben] = await classOf("Ada", "Ben");
        const watched = await watchBoard(room);
        const early = solved(ELSEWHERE, "tidy", START - DAY);
        await send(ada, early);
        await send(ben, early);
        await expect.poll(() => watched.board.results.map(brief)).toEqual(["held, shared 2", "held, shared 1"]);
        await send(ben, solved(ADA, "shop", START, { lesson: REPAIR }));
        await expect
            .poll(() => watched.board.results.map(brief))
            .toEqual(["2, source 2", "held, shared 1", "held, copied 1"]);
        watched.stop();
    });

    test("stays held when its author is deleted, who may join again and restore their own backup", async () => {
        const [room, ada, ben, cy] = await classOf("Ada", "Ben", "Cy");
        const work = solved(ADA, "tidy", START);
        await send(ada, work);
        await send(ben, work);
        await room.instructor.call("board/delete-student", { student: 1 });
        expect(await marksIn(room)).toEqual(["held, deleted"]);
        await room.instructor.call("board/delete-student", { student: 3 });
        await send(await join(room, "Cy"), solved(cy.view.seed, "greet", START));
        expect(await marksIn(room)).toEqual(["held, deleted", "3"]);
    });

    test("of a namesake is not merged with the author's by `grades`", async () => {
        const [room, first, second] = await classOf("Alex", "Alex");
        for (const student of [first, second]) await send(student, solved(ADA, "tidy", START));
        const exported = await readSubmissions(await exportHandIns(room.instructor));
        expect(gradeClass(exported, { lessons: [], find: () => undefined }).students.map(totalOf)).toEqual([
            2,
            undefined,
        ]);
    });
});

test("own work is not flagged: from before joining, from a backup, or from a shared computer's seed", async () => {
    const room = await openClass({ server });
    const [ada, ben, cy] = [await join(room, "Ada", ADA), await join(room, "Ben"), await join(room, "Cy", ADA)];
    const early = solved(ADA, "tidy", START - DAY);
    await send(ada, early, early);
    await send(ben, solved(ELSEWHERE, "tidy", START - 2 * DAY));
    await send(cy, solved(cy.view.seed, "tidy", START));
    expect(await marksIn(room)).toEqual(["2", "2", "2"]);
});

describe("deleting a copier", () => {
    test("does not hold the work that the author had brought from another browser", async () => {
        const [room, ada, ben] = await classOf("Ada", "Ben");
        const work = [solved(ELSEWHERE, "tidy", START - DAY), solved(ADA, "greet", START)];
        await send(ada, ...work);
        await send(ben, ...work);
        expect((await marksIn(room))[0]).toBe("5, source 2, source 2");
        await room.instructor.call("board/delete-student", { student: 2 });
        expect(await marksIn(room)).toEqual(["5"]);
    });

    test("who joined with the author's seed holds only the lessons that both had", async () => {
        const [room, ada] = await classOf("Ada");
        const work = solved(ADA, "tidy", START - DAY);
        await send(ada, work, solved(ADA, "shop", START - DAY, { lesson: REPAIR }));
        await send(await join(room, "Ben", ADA), work);
        await room.instructor.call("board/delete-student", { student: 2 });
        expect(brief(await resultIn(room, 1))).toBe("held, deleted");
        expect(await resultIn(room, 1, REPAIR)).not.toHaveProperty("flags");
    });
});

describe("a decision", () => {
    async function copied() {
        const [room, ada, ben] = await classOf("Ada", "Ben");
        await send(ada, solved(ADA, "tidy", START), solved(ADA, "greet", START + 50));
        await send(ben, solved(ADA, "tidy", START));
        return { room, ben, work: { student: 2, lesson } };
    }

    test("releases the mark, can be withdrawn, and stays in the history with who and when", async () => {
        const { room, work } = await copied();
        const member = { name: "Dr Okafor", role: "instructor" as const, sections: [] };
        const colleague = clientOf(room, (await room.instructor.call("board/add-staff", member)).secret);
        const marks = [];
        for (const decision of ["refused", null, "accepted"] as const) {
            room.clock.now += 1_000;
            await colleague.call("board/decide-copy", { ...work, decision, note: "We talked." });
            marks.push((await marksIn(room))[1]);
        }
        expect(marks).toEqual(["0, copied 1", "held, copied 1", "2, copied 1"]);
        const again = await room.restart({ server: { ...server, dist: room.site } });
        expect((await marksIn(again))[1]).toBe("2, copied 1");
        expect((await again.instructor.call("board/mark-history", work)).events).toEqual(
            ["refused", null, "accepted"].map((decision, index) => ({
                at: START + 1_000 * (index + 1),
                by: "Dr Okafor",
                change: { kind: "decision", steps: ["tidy"], decision, note: "We talked." },
            })),
        );
    });

    test("does not cover what is copied later, and an override is one too", async () => {
        const { room, ben, work } = await copied();
        await room.instructor.call("board/decide-copy", { ...work, decision: "accepted" });
        await send(ben, solved(ADA, "greet", START + 50));
        expect((await marksIn(room))[1]).toBe("held, copied 1");
        const override = { passed: true, points: 1, note: "Shown again at my desk." };
        await room.instructor.call("board/override", { ...work, step: "greet", override });
        expect((await marksIn(room))[1]).toBe("3, copied 1");
        await expect(
            room.instructor.call("board/decide-copy", { student: 2, lesson: REPAIR, decision: "refused" }),
        ).rejects.toMatchObject({ code: "class.bad-request" });
    });

    test("to refuse a copy spares the student's own steps that a classmate has copied", async () => {
        const [room, ada, ben, cy] = await classOf("Ada", "Ben", "Cy");
        const [hers, his] = [solved(ADA, "tidy", START), solved(BEN, "greet", START + 50)];
        await send(ada, hers);
        for (const student of [ben, cy]) await send(student, hers, his);
        const exported = await readSubmissions(await exportHandIns(room.instructor));
        const { students } = gradeClass(exported, { lessons: [], find: () => undefined });
        decideCopies(students[1]!, "refused");
        await room.instructor.call("board/decide-copy", { student: 2, lesson, decision: "refused" });
        expect([totalOf(students[1]!), (await resultIn(room, 2)).earned]).toEqual([3, 3]);
        // the apparent author may be the copier
        await room.instructor.call("board/decide-copy", { student: 1, lesson, decision: "refused" });
        expect((await resultIn(room, 1)).earned).toBe(0);
    });

    test("to refuse stands when its flag has gone, until it is withdrawn", async () => {
        const [room, ada, ben] = await classOf("Ada", "Ben");
        await send(ada, solved(ADA, "tidy", START));
        await send(ben, solved(BEN, "tidy", START));
        await room.instructor.call("board/decide-copy", { student: 2, lesson, decision: "refused" });
        await room.instructor.call("board/delete-student", { student: 1 });
        expect(await marksIn(room)).toEqual(["0"]);
        const exported = await readSubmissions(await exportHandIns(room.instructor));
        expect(gradeClass(exported, { lessons: [], find: () => undefined }).students.map(totalOf)).toEqual([0]);
        await room.instructor.call("board/decide-copy", { student: 2, lesson, decision: null });
        expect(await marksIn(room)).toEqual(["2"]);
    });

    test("is shown to an assistant without the name from another section", async () => {
        const { room, work } = await copied();
        await room.instructor.call("board/section", { students: [2], section: "B" });
        const { secret } = await room.instructor.call("board/add-staff", {
            name: "Tia",
            role: "assistant",
            sections: ["B"],
        });
        const watched = await watchBoard({ ...room, secret });
        watched.stop();
        expect(watched.board.results.map(brief)).toEqual(["held, copied 1"]);
        const history = await clientOf(room, secret).call("board/mark-history", work);
        expect(JSON.stringify([watched.board, history])).not.toContain("Ada");
    });
});

test("an exam gives no points for another variant, even if the instructor accepts it", async () => {
    const [room, ada, ben, cy] = await classOf("Ada", "Ben", "Cy");
    const exam = await scheduleExam(room.instructor, START);
    for (const { client } of [ada, ben, cy]) await client.call("exam/start", { exam });
    const inExam = (seed: string, step: string, at: number) => solved(seed, step, START + at, { lesson: FIRST });
    await send(ada, inExam(ADA, "write", 10), inExam(ADA, "copy", 20));
    await send(ben, inExam(ADA, "write", 10), inExam(ADA, "copy", 20), inExam(BEN, "copy", 30));
    await send(cy, inExam(ELSEWHERE, "write", 40), inExam(CY, "copy", 50));
    await acceptAll(room.instructor);
    expect(await marksIn(room)).toEqual(["5, source 2", "held, copied 1, variant", "3, variant"]);
    await room.instructor.call("board/decide-copy", { student: 2, lesson: FIRST, decision: "accepted" });
    expect((await resultIn(room, 2, FIRST)).steps).toMatchObject({
        write: { earned: 0, copy: "other-variant" },
        copy: { earned: 3, copy: "accepted" },
    });
});

test("a recording with more passes than any student makes is refused whole", async () => {
    const [room, ada] = await classOf("Ada");
    const events = Array.from({ length: 2_001 }, (_, at) => ({ kind: "passed", at, step: "tidy" }) as const);
    await expect(
        ada.client.call("recording", { lesson, recording: { seed: ELSEWHERE, version: 1, events } }),
    ).rejects.toMatchObject({ code: "class.quota" });
    expect(await marksIn(room)).toEqual([]);
});
