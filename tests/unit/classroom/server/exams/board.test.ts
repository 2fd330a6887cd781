import { expect, test } from "vitest";
import type { ExamPlan } from "../../../../../src/classroom/api/exams/model";
import { examCourse, FIRST, midtermFiles, MINUTE, scheduleExam, SECOND, SPARE } from "../../../../class/exam-course";
import { REPAIR } from "../../../../class/small-site";
import { clientOf, join } from "../../../../class/students";
import { openClass, START } from "../test-class";
import { acceptAll, examClass, pass, refused, viewOf } from "./exam-class";

test("points and overrides are withheld until the release, which waits for the last deadline", async () => {
    const { room, exam, ada } = await examClass();
    const ben = await join(room, "Ben");
    const release = (released: boolean): Promise<unknown> =>
        room.instructor.call("board/release-exam", { exam, released });
    await ada.client.call("exam/start", { exam });
    await pass(ada, "write");
    const key = { student: ada.view.student, lesson: FIRST };
    await room.instructor.call("board/override", {
        ...key,
        step: "copy",
        override: { passed: true, points: 1.5, note: "Nearly." },
    });
    await refused(release(true), "class.bad-request");
    room.clock.now += 60 * MINUTE;
    expect((await viewOf(ada)).overrides).toEqual([]);
    await refused(ada.client.call("exam/results", { exam }));
    await acceptAll(room.instructor);
    const { content } = await room.instructor.download("board/gradebook", { lessons: [FIRST, SECOND] });
    expect(await content.text()).toMatch(/Ada,.*3\.5/);

    const announced: unknown[] = [];
    room.classes.main.onResult(one => announced.push(one));
    await release(true);
    expect(announced).toEqual([key]);
    expect((await ada.client.call("exam/results", { exam })).results).toMatchObject([
        { earned: 3.5, possible: 5, notes: [{ step: "Keep a copy", note: "Nearly." }] },
        { earned: 0, possible: 5, notes: [] },
    ]);
    await refused(ben.client.call("exam/start", { exam }));
    expect(await ben.client.call("exam/results", { exam })).toEqual({ results: [] });
    await release(false);
    await refused(ada.client.call("exam/results", { exam }));
});

test("a bad plan is refused, and a started exam keeps its challenges", async () => {
    const { room, exam, ada } = await examClass();
    const { instructor } = room;
    const before = await instructor.call("board/exams", {});
    const bad: Partial<ExamPlan>[] = [
        { title: " " },
        { minutes: 0 },
        { minutes: 121 },
        { closes: START - 1 },
        { lessons: [] },
        { lessons: [FIRST, FIRST] },
        { lessons: [REPAIR] },
        { id: "f".repeat(16) },
    ];
    for (const plan of bad) await refused(scheduleExam(instructor, START, plan), "class.bad-request");
    await refused(instructor.call("board/assign", { lesson: FIRST, due: null }), "class.bad-request");
    await refused(instructor.call("board/extra-time", { exam, student: 99, minutes: 5 }), "class.not-found");
    expect(await instructor.call("board/exams", {})).toEqual(before);

    await ada.client.call("exam/start", { exam });
    await refused(scheduleExam(instructor, START, { lessons: [SPARE] }), "class.bad-request");
    await refused(instructor.call("board/delete-exam", { exam }), "class.bad-request");
    await scheduleExam(instructor, START, { minutes: 70 });
    expect((await viewOf(ada)).exams).toMatchObject([{ attempt: { deadline: START + 70 * MINUTE } }]);
    await instructor.call("board/delete-student", { student: ada.view.student });
    await instructor.call("board/delete-exam", { exam });
    expect((await instructor.call("board/exams", {})).exams).toEqual([]);
});

test("an exam that is too large for a whole class to fetch at once is refused", async () => {
    const large = Array.from(
        { length: 6 },
        (_, at) => [`01-tasks/01-first/start/${at}.txt`, "fish\n".repeat(180_000)] as const,
    );
    const room = await openClass({ exams: [examCourse({ ...midtermFiles, ...Object.fromEntries(large) })] });
    await expect(scheduleExam(room.instructor, START)).rejects.toThrow("larger than 5 MB");
});

test("an assistant sees only the attempts of their sections", async () => {
    const { room, exam, ada } = await examClass();
    const { student } = ada.view;
    for (const { client } of [ada, await join(room, "Ben")]) await client.call("exam/start", { exam });
    await room.instructor.call("board/section", { students: [student], section: "A" });
    const { secret } = await room.instructor.call("board/add-staff", {
        name: "Tam",
        role: "assistant",
        sections: ["A"],
    });
    const tam = clientOf(room, secret);
    expect(await tam.call("board/exams", {})).toMatchObject({ exams: [{ students: [{ student }] }], challenges: [] });
});

test.for([
    ["course.yaml", "exam: true", "", "lacks"],
    ["course.yaml", "exam: true", "exam: true\npractice: true", "no points"],
    ["01-tasks/01-first/checks.yaml", "script:", "skript:", "01-first/checks.yaml:"],
    ["01-tasks/01-first/lesson.md", "challenge: true", "", "challenge"],
] as const)("a course is refused if %s has '%s' changed to '%s'", ([file, from, to, message]) => {
    expect(() => examCourse({ ...midtermFiles, [file]: midtermFiles[file]!.replace(from, to) })).toThrow(message);
});
