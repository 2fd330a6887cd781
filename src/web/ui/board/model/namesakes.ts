import type { Board } from "../../../../classroom/api/feed";
import { nameKey } from "../../../../classroom/api/name-key";

/** Adds each student's number to a name that several have, so that every part of the board tells them apart. */
export function withDistinctNames(board: Board): Board {
    const counts = new Map<string, number>();
    for (const key of board.students.map(({ name }) => nameKey(name))) counts.set(key, (counts.get(key) ?? 0) + 1);
    const students = board.students.map(student =>
        counts.get(nameKey(student.name)) === 1 ? student : { ...student, name: `${student.name} (#${student.id})` },
    );
    return { ...board, students };
}
