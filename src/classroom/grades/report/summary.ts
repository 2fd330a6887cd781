import { sumPoints } from "../../../course/runner/scoring/score";
import { totalOf, type GradedStudent, type Grades } from "../grades";
import { commitNote, pointsOf, regradeNotes } from "../marks";
import { describe } from "../roster/match";
import { fullName } from "../students";
import { adjustmentNotes, possibleTotal, problemsOf } from "./tables";

/** For a terminal: the totals, then everything that needs the instructor's attention. */
export function summaryOf(grades: Grades, gradebookNotes: readonly string[]): string[] {
    const { students, damaged, ignored, missing } = grades;
    const section = (title: string, lines: readonly string[]) =>
        lines.length === 0 ? [] : ["", `${title} (${lines.length}):`, ...lines.map(line => `  ${line}`)];
    const sentences = (of: (student: GradedStudent) => readonly string[]) =>
        students.flatMap(student => of(student).map(sentence => `${fullName(student)}: ${sentence}`));
    const total = (student: GradedStudent) => {
        const labels = new Set([...student.marks.values()].map(mark => pointsOf(mark).label));
        const points = totalOf(student);
        const held = (["held: possible copy", "held: not verified"] as const).find(label => labels.has(label));
        if (held) return held;
        const open = (["held: needs review", "held: not marked"] as const).find(label => labels.has(label));
        const soFar = sumPoints([...student.marks.values()].map(mark => pointsOf(mark).points));
        if (open) return `${soFar} of ${possibleTotal(grades)} so far, ${open}`;
        return points === undefined ? "no mark" : `${points} of ${possibleTotal(grades)}, ${[...labels].join("; ")}`;
    };
    return [
        ...grades.layouts.notes,
        ...section(
            "Students",
            sentences(student => [
                [total(student), ...[...student.marks.values()].flatMap(mark => commitNote(mark) ?? [])].join(". "),
            ]),
        ),
        ...section(
            "Files that could not be read",
            damaged.map(({ path, why }) => `${path}: ${why}`),
        ),
        ...section("Other files, which were ignored", ignored),
        ...section("Overrides and late work", sentences(adjustmentNotes)),
        ...section("Rows of marks.csv that are kept, and do not count", grades.uncounted ?? []),
        ...section(
            "Open regrade requests",
            sentences(({ marks }) => [...marks.values()].flatMap(mark => regradeNotes(mark, "open"))),
        ),
        ...section("To review", sentences(problemsOf)),
        ...section(
            "Possible copies",
            sentences(({ flags }) => flags),
        ),
        ...section("On the roster, without a hand-in", missing.map(describe)),
        ...section("Changes to the gradebook", gradebookNotes),
    ];
}
