/** `--exam` in a portable folder, which cannot read a course's folder. */
import { readFile } from "node:fs/promises";
import { ExamCourse } from "../../../classroom/server/exams/exam-course";
import { readPackage } from "../../../course/format/packaging/course-package";
import { DrydockError, messageOf } from "../../../shared/errors";
import { callerPath } from "../../../shared/node/caller-path";
import { usage } from "../../../shared/node/usage";

async function readExam(file: string): Promise<ExamCourse> {
    const bytes = await readFile(callerPath(file)).catch((thrown: unknown) => {
        throw new DrydockError(
            "class.file-unreadable",
            `${file} cannot be read (${messageOf(thrown)}).`,
            "Give --exam a file made by `course pack`.",
        );
    });
    return new ExamCourse(await readPackage(new Blob([bytes])));
}

/** Rejects as `readPackage` does, and with "class.file-unreadable", "class.bad-exam" or "cli.usage". */
export async function readExamFiles(files: readonly string[]): Promise<ExamCourse[]> {
    const exams = await Promise.all(files.map(readExam));
    if (new Set(exams.map(({ id }) => id)).size < exams.length)
        throw usage("class", "two files of --exam have the same course id");
    return exams;
}
