/** Writes each student's feedback as a text file, for the instructor to pass on. */
import { mkdir, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { writeOutput } from "../../../shared/node/caller-path";
import { feedbackText } from "../../api/feedback";
import type { GradedStudent } from "../grades";
import { needsStaff } from "../marking/assessment";
import { feedbackOf } from "../marking/feedback";
import { markLesson } from "../marking/mark";
import { commitNote } from "../marks";
import { folderName } from "./work";

/** A held mark has none, nor has an export of release 1.2, which lacks the comments. Resolves to whether there are any. */
export async function writeFeedback(folder: string, students: readonly GradedStudent[]): Promise<boolean> {
    const marks = students.flatMap(student =>
        [...student.marks.values()]
            .filter(mark => needsStaff(mark.lesson) && (!mark.arrivals || mark.onBoard?.comments))
            .map(mark => ({ student, ...mark })),
    );
    const taken = new Set<string>();
    for (const id of new Set(marks.map(({ lesson }) => lesson.id)))
        await rm(join(folder, folderName(id)), { recursive: true, force: true });
    for (const { student, ...own } of marks) {
        const { lesson, evidence, late, run, comments = {}, regrades } = own;
        const mark = markLesson(lesson, evidence, { late });
        if (mark.held) continue;
        const stem = join(folder, folderName(lesson.id), folderName(`${student.name} ${student.id}`));
        let path = `${stem}.txt`;
        for (let number = 2; taken.has(path); number++) path = `${stem}-${number}.txt`;
        taken.add(path);
        await mkdir(dirname(path), { recursive: true });
        const feedback = feedbackOf(lesson, mark, { run, comments, regrades, assessment: evidence.assessment });
        await writeOutput(path, feedbackText({ ...feedback, notes: feedback.notes.concat(commitNote(own) ?? []) }));
    }
    return taken.size > 0;
}
