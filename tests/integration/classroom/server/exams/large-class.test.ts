// @module-tag slow
import { expect, test } from "vitest";
import { midterm, MINUTE, scheduleExam } from "../../../../class/exam-course";
import { clientOf, join } from "../../../../class/students";
import { openClass, START } from "../../../../unit/classroom/server/test-class";
import { acceptAll, pass, refused } from "../../../../unit/classroom/server/exams/exam-class";

test(
    "200 students start within a minute, and each is cut off at their own deadline",
    { timeout: 120_000 },
    async () => {
        let room = await openClass({ exams: [midterm] });
        const exam = await scheduleExam(room.instructor, START);
        const joined = await Promise.all(Array.from({ length: 200 }, (_, at) => join(room, `Student ${at}`)));
        // ten at the same moment, every three seconds; each of the ten has another amount of extra time
        const students = joined.map((one, at) => ({
            ...one,
            start: START + 3_000 * Math.floor(at / 10),
            extra: at % 10,
        }));
        for (const { view, extra } of students)
            if (extra > 0)
                await room.instructor.call("board/extra-time", { exam, student: view.student, minutes: extra });
        for (let at = 0; at < students.length; at += 10) {
            room.clock.now = students[at]!.start;
            await Promise.all(students.slice(at, at + 10).map(({ client }) => client.call("exam/start", { exam })));
        }
        for (const { files } of await Promise.all(students.map(({ client }) => client.call("exam/files", {}))))
            expect(Object.keys(files)).toContain("courses/midterm--exam/tasks/first.json");

        room.clock.now = START + 30 * MINUTE;
        room = await room.restart({ exams: [midterm] });
        const deadlines = students
            .map(({ token, start, extra }) => ({
                client: clientOf(room, token),
                deadline: start + (60 + extra) * MINUTE,
            }))
            .sort((one, other) => one.deadline - other.deadline);
        expect(new Set(deadlines.map(({ deadline }) => deadline)).size).toBe(200);
        for (const student of deadlines) {
            room.clock.now = student.deadline - 1;
            await pass(student, "write");
            room.clock.now = student.deadline;
            await refused(pass(student, "copy"));
        }
        await acceptAll(room.instructor);
        expect((await room.snapshot()).results.map(({ earned }) => earned)).toEqual(Array(200).fill(2));
    },
);
