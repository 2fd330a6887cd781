import type { Board } from "../../../../classroom/api/feed";
import type { BoardStudent } from "../../../../classroom/api/model";

const inOrder = new Intl.Collator(undefined, { numeric: true });

export const sectionsOf = (students: readonly BoardStudent[]): string[] =>
    [...new Set(students.flatMap(({ section }) => section ?? []))].sort(inOrder.compare);

export function inSection(board: Board, section: string): Board {
    const students = board.students.filter(student => student.section === section);
    const ids = new Set(students.map(({ id }) => id));
    const isIn = ({ student }: { student: number }): boolean => ids.has(student);
    return { ...board, students, results: board.results.filter(isIn), reports: board.reports.filter(isIn) };
}
