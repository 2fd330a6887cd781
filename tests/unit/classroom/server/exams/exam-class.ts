import { rmSync } from "node:fs";
import { expect, onTestFinished } from "vitest";
import type { ClassClient } from "../../../../../src/classroom/api/client";
import type { StudentExam } from "../../../../../src/classroom/api/exams/model";
import type { StudentView } from "../../../../../src/classroom/api/model";
import { FIRST, midterm, scheduleExam } from "../../../../class/exam-course";
import { join, progressIn, type Joined } from "../../../../class/students";
import { folderWith } from "../../grades/tiny-course";
import { openClass, START, type TestClass } from "../test-class";

type Caller = Pick<Joined, "client">;

export function courseFolder(files: Record<string, string>): string {
    const folder = folderWith(files);
    onTestFinished(() => rmSync(folder, { recursive: true }));
    return folder;
}

/** The exam is open, and Ada has not started. */
export async function examClass(): Promise<{ room: TestClass; exam: string; ada: Joined }> {
    const room = await openClass({ exams: [midterm] });
    return { room, exam: await scheduleExam(room.instructor, START), ada: await join(room, "Ada") };
}

export const viewOf = async ({ client }: Caller): Promise<StudentView> =>
    (await client.call("presence", { place: null, visible: true })).view;

export const examOf = async (student: Caller): Promise<StudentExam> => (await viewOf(student)).exams![0]!;

/** Whenever it is sent, the student's clock puts the pass inside the exam. */
export const pass = ({ client }: Caller, step: string, lesson: string = FIRST): Promise<unknown> =>
    client.call("save", { lesson, progress: { progress: progressIn(lesson, { [step]: START + 1 }), base: null } });

/** Counts everybody's passes in FIRST without verification. */
export const acceptAll = (instructor: ClassClient): Promise<unknown> =>
    instructor.call("board/accept-unverified", { lesson: FIRST, accepted: true });

export const refused = (request: Promise<unknown>, code: string = "class.exam-closed"): Promise<void> =>
    expect(request).rejects.toMatchObject({ code });
