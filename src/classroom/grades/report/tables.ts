/** The grades for spreadsheets, for an LMS and for programs. */
import type { Bytes } from "../../../shared/bytes/bytes";
import { sumPoints } from "../../../course/runner/scoring/score";
import { exportMarks, writeCsv, type ExportOptions, type FilledGradebook } from "../gradebook";
import { totalOf, type GradedStudent, type Grades } from "../grades";
import { possibleIn } from "../marking/mark";
import { adjustmentsOf, pointsOf, reasonsOf } from "../marks";
import { shownId, type Roster } from "../roster/roster";

export const possibleTotal = ({ lessons }: Grades): number => sumPoints(lessons.map(possibleIn));

/** What needs the instructor's decision, apart from flags. */
export const problemsOf = ({ unmatched, problems, marks }: GradedStudent): string[] => [
    ...(unmatched === undefined ? [] : [`Not matched to the roster. ${unmatched}`]),
    ...problems,
    ...[...marks.values()].flatMap(reasonsOf),
];

export const adjustmentNotes = ({ marks }: GradedStudent): string[] => [...marks.values()].flatMap(adjustmentsOf);

/** All that there is to say about a student, apart from flags. */
export const notesOf = (student: GradedStudent): string[] => [
    ...new Set([...problemsOf(student), ...adjustmentNotes(student), ...student.notes]),
];

/** One row for each student. */
export function gradesCsv(grades: Grades): Bytes {
    const { lessons, students, missing } = grades;
    const header = [
        ...["Name", "ID", "Total", "Possible"],
        ...lessons.flatMap(({ id }) => [id.replace(/^@/, ""), `${id.replace(/^@/, "")} status`]),
        ...["Hints", "Solutions shown", "Wrong guesses", "Flags", "Notes", "Files"],
    ];
    const row = (student: GradedStudent) => {
        const marks = lessons.map(lesson => student.marks.get(lesson)).map(mark => mark && pointsOf(mark));
        const help = (["hints", "solutionsShown", "wrongGuesses"] as const).map(kind =>
            marks.reduce((sum, mark) => sum + (mark?.help[kind] ?? 0), 0),
        );
        return [
            ...[student.name, student.id, totalOf(student), possibleTotal(grades)],
            ...marks.flatMap(mark => [mark?.held ? undefined : mark?.points, mark?.label]),
            ...help,
            student.flags.join(" "),
            notesOf(student).join(" "),
            student.submissions.map(({ path }) => path).join("; "),
        ];
    };
    const absent = missing.map(one =>
        header.map((heading, at) => [one.name, shownId(one)][at] ?? (heading === "Notes" ? "No hand-in." : undefined)),
    );
    return writeCsv([header, ...students.map(row), ...absent]);
}

/** Throws as `exportMarks` does. */
export function gradebookOf({ lessons, students }: Grades, roster: Roster, options: ExportOptions): FilledGradebook {
    const marks = lessons.map(lesson => {
        const listed = students.flatMap(({ onRoster, marks }) =>
            onRoster && marks.has(lesson) ? { onRoster, ...pointsOf(marks.get(lesson)!) } : [],
        );
        return {
            id: lesson.id,
            title: lesson.title,
            possible: possibleIn(lesson),
            points: new Map(listed.map(({ onRoster, points }) => [onRoster, points])),
            held: new Set(listed.flatMap(({ onRoster, held }) => (held ? onRoster : []))),
        };
    });
    return exportMarks(roster, marks, options);
}

export const gradesJson = (grades: Grades, gradebookNotes: readonly string[] = []): unknown => ({
    version: 1,
    lessons: grades.lessons.map(lesson => ({ id: lesson.id, title: lesson.title, possible: possibleIn(lesson) })),
    students: grades.students.map(student => ({
        name: student.name,
        id: student.id,
        total: totalOf(student) ?? null,
        marks: [...student.marks].map(([{ id }, mark]) => ({
            lesson: id,
            file: mark.submission.path,
            commit: mark.submission.project?.commit?.id,
            ...pointsOf(mark),
        })),
        unmatched: student.unmatched,
        flags: student.flags,
        problems: student.problems,
        notes: student.notes,
    })),
    missing: grades.missing.map(({ name, ids }) => ({ name, ids })),
    damaged: grades.damaged,
    ignored: grades.ignored,
    uncounted: grades.uncounted ?? [],
    layouts: grades.layouts,
    gradebookNotes,
});
