/** The grades for spreadsheets, for an LMS and for programs. */
import type { Bytes } from "../../../shared/bytes/bytes";
import { sumPoints } from "../../../course/runner/scoring/score";
import { fillGradebook, writeCsv, type FilledGradebook } from "../gradebook";
import { totalOf, type GradedStudent, type Grades } from "../grades";
import { pointsOf, possibleIn, reasonsOf } from "../marks";
import type { Roster } from "../roster/roster";

export const possibleTotal = ({ lessons }: Grades): number => sumPoints(lessons.map(possibleIn));

/** What needs the instructor's decision, apart from flags. */
export const problemsOf = ({ unmatched, problems, marks }: GradedStudent): string[] => [
    ...(unmatched === undefined ? [] : [`Not matched to the roster. ${unmatched}`]),
    ...problems,
    ...[...marks.values()].flatMap(reasonsOf),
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
            ...marks.flatMap(mark => [mark?.points, mark?.label]),
            ...help,
            student.flags.join(" "),
            [...problemsOf(student), ...student.notes].join(" "),
            student.submissions.map(({ path }) => path).join("; "),
        ];
    };
    const absent = missing.map(({ name, ids }) =>
        header.map((heading, at) => [name, ids[0]][at] ?? (heading === "Notes" ? "No hand-in." : undefined)),
    );
    return writeCsv([header, ...students.map(row), ...absent]);
}

/** A column for each lesson that has points, or the total in the roster's column `column`. Throws as `fillGradebook` does. */
export function gradebookOf(grades: Grades, roster: Roster, column: string | undefined): FilledGradebook {
    const points = (of: (student: GradedStudent) => number | undefined) =>
        new Map(
            grades.students.flatMap(student => {
                const value = of(student);
                return student.onRoster && value !== undefined ? [[student.onRoster, value] as const] : [];
            }),
        );
    if (column !== undefined)
        return fillGradebook(roster, [
            { title: column, mustExist: true, possible: possibleTotal(grades), points: points(totalOf) },
        ]);
    return fillGradebook(
        roster,
        grades.lessons
            .filter(lesson => possibleIn(lesson) > 0)
            .map(lesson => ({
                title: lesson.title,
                aliases: [lesson.id],
                possible: possibleIn(lesson),
                points: points(({ marks }) => (marks.has(lesson) ? pointsOf(marks.get(lesson)!).points : undefined)),
            })),
    );
}

export const gradesJson = (grades: Grades): unknown => ({
    version: 1,
    lessons: grades.lessons.map(lesson => ({ id: lesson.id, title: lesson.title, possible: possibleIn(lesson) })),
    students: grades.students.map(student => ({
        name: student.name,
        id: student.id,
        total: totalOf(student) ?? null,
        marks: [...student.marks].map(([{ id }, mark]) => ({
            lesson: id,
            file: mark.submission.path,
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
});
