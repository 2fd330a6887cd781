/** The marks that staff give by hand, and their reusable comments. */
import { LIMITS } from "../../../api/limits";
import type { ReusableComment } from "../../../api/projects";
import type { GivenMark } from "../../../grades/marking/assess";
import type { ClassDatabase } from "../../data/database";
import { refusal } from "../../refusal";

/** A project's marks belong to its repository, and those of another lesson to the student. */
export interface MarkedWork {
    repository: number | null;
    student: number | null;
    lesson: string;
}

export interface StoredMark extends GivenMark {
    by: string;
    version: number;
}

const OF_WORK = "FROM hand_marks WHERE repository IS ? AND student IS ? AND lesson = ?";

/** By step id: the mark for this commit, or else the latest. */
export const handMarksOf = (
    db: ClassDatabase,
    { repository, student, lesson }: MarkedWork,
    commit: string | null,
): Map<string, StoredMark> =>
    new Map(
        db
            .all<{ step: string; mark: string; by: string; version: number; revision: string }>(
                `SELECT step, mark, staff AS by, version, revision ${OF_WORK} ORDER BY revision IS ?, version`,
                repository,
                student,
                lesson,
                commit,
            )
            .map(({ step, mark, ...rest }) => [step, { ...(JSON.parse(mark) as GivenMark), ...rest }]),
    );

/** A project keeps the marks of its other commits, since staff can return to one. */
export function setHandMark(
    db: ClassDatabase,
    { repository, student, lesson }: MarkedWork,
    step: string,
    { revision, by, ...mark }: Omit<StoredMark, "version">,
): void {
    const sql = "INSERT OR REPLACE INTO hand_marks VALUES (NULL, ?, ?, ?, ?, ?, ?, ?)";
    db.run(sql, repository, student, lesson, step, revision, by, JSON.stringify(mark));
}

export const removeHandMark = (db: ClassDatabase, { version }: StoredMark): void =>
    void db.run("DELETE FROM hand_marks WHERE version = ?", version);

export const commentsFor = (db: ClassDatabase, lesson: string, step: string): ReusableComment[] =>
    db.all("SELECT id, text, deduction FROM comments WHERE lesson = ? AND step = ? ORDER BY id", lesson, step);

/** Returns its id. Throws "class.quota". */
export function addComment(
    db: ClassDatabase,
    lesson: string,
    step: string,
    { text, deduction }: Omit<ReusableComment, "id">,
): number {
    if (commentsFor(db, lesson, step).length >= LIMITS.comments)
        throw refusal(
            "class.quota",
            `An item has at most ${LIMITS.comments} reusable comments.`,
            "Write a comment for this submission only.",
        );
    db.run("INSERT INTO comments VALUES (NULL, ?, ?, ?, ?)", lesson, step, text, deduction);
    return commentsFor(db, lesson, step).at(-1)!.id;
}

/** null removes it. Returns its lesson; undefined if there is no such comment. */
export function changeComment(
    db: ClassDatabase,
    id: number,
    comment: Omit<ReusableComment, "id"> | null,
): string | undefined {
    const lesson = db.get<{ lesson: string }>("SELECT lesson FROM comments WHERE id = ?", id)?.lesson;
    if (comment)
        db.run("UPDATE comments SET text = ?, deduction = ? WHERE id = ?", comment.text, comment.deduction, id);
    else db.run("DELETE FROM comments WHERE id = ?", id);
    return lesson;
}
