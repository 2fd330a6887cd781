/** A course for exams. Everything that a student must not see early contains SECRET. */
import type { ClassClient } from "../../src/classroom/api/client";
import type { ExamPlan } from "../../src/classroom/api/exams/model";
import { ExamCourse } from "../../src/classroom/server/exams/exam-course";
import { readCourseFile } from "../../src/course/format/parse/course-file";

export const SECRET = "walrus";
export const MINUTE = 60_000;

/** Each has the steps "write" (2 points) and "copy" (3 points). */
export const FIRST = "@midterm--exam/tasks/first";
export const SECOND = "@midterm--exam/tasks/second";
/** Not in the exam of `scheduleExam`. */
export const SPARE = "@midterm--exam/tasks/spare";

const picture = (title: string): string =>
    `<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"><title>${title}</title><rect width="40" height="20" fill="teal"/></svg>`;

const challenge = (folder: string, name: string): Record<string, string> => ({
    [`${folder}/lesson.md`]: `---
id: tasks/${name}
title: The ${name} ${SECRET}
summary: About a ${SECRET}.
version: 1
difficulty: beginner
minutes: 5
challenge: true
objectives: [feed a ${SECRET}]
vars: { fish: { range: [1000, 9999] } }
---
The ${SECRET} wants {{fish}} fish.

![The pool](images/pool.svg)

## Feed the ${SECRET} {#write}
Write the number into \`fish.txt\`.

## Keep a copy {#copy}
Copy it to \`copy.txt\`.
`,
    [`${folder}/checks.yaml`]: `write:
  goal: fish.txt has the number
  points: 2
  expect:
    - script: { name: a fed ${SECRET}, run: "grep -qx {{fish}} fish.txt" }
  hints: [A giveaway.]
copy:
  goal: copy.txt has the number
  points: 3
  expect:
    - script: { name: a copy, run: "grep -qx {{fish}} copy.txt" }
`,
    [`${folder}/hidden.yaml`]: 'write:\n  expect:\n    - script: { name: a giveaway, run: "test -s fish.txt" }\n',
    [`${folder}/solve.sh`]:
        "## step: write\necho giveaway; echo {{fish}} > fish.txt\n## step: copy\ncp fish.txt copy.txt\n",
    [`${folder}/start/notes.txt`]: `${SECRET}\n`,
    [`${folder}/images/pool.svg`]: picture(SECRET),
});

/** By path in the course's folder. */
export const midtermFiles: Record<string, string> = {
    "course.yaml": `id: midterm\ntitle: Tasks on the ${SECRET}\nsummary: For exams.\nexam: true\n`,
    "01-tasks/part.yaml": "id: tasks\ntitle: Tasks\nsummary: Files.\n",
    ...challenge("01-tasks/01-first", "first"),
    ...challenge("01-tasks/02-second", "second"),
    ...challenge("01-tasks/03-spare", "spare"),
};

export const asCourse = (sources: Record<string, string>): Map<string, string> =>
    new Map(Object.entries(sources).map(([path, text]) => [`lessons/${path}`, text]));

export function examCourse(sources: Record<string, string>): ExamCourse {
    const files = asCourse(sources);
    return new ExamCourse({ about: readCourseFile(files, [])!, files });
}

export const midterm = examCourse(midtermFiles);

/** FIRST and SECOND in 60 minutes, within two hours. Resolves to the exam's id. */
export async function scheduleExam(
    instructor: ClassClient,
    opens: number,
    more: Partial<ExamPlan> = {},
): Promise<string> {
    const times = { opens, closes: opens + 120 * MINUTE, minutes: 60 };
    const plan = { id: "0123456789abcdef", title: "Midterm", lessons: [FIRST, SECOND], ...times, ...more };
    await instructor.call("board/save-exam", plan);
    return plan.id;
}
