/** The board's live feed: one JSON message per line, a snapshot first and then changes. */
import * as v from "valibot";
import { lessonId, revision, studentId, time } from "./fields";
import { LIMITS } from "./limits";
import { boardLessonSchema, boardStudentSchema, reportSchema, resultSchema, settingsSchema } from "./model";

export const boardSchema = v.object({
    settings: settingsSchema,
    lessons: v.array(boardLessonSchema),
    /** Only to say where a student is; left out if there are none. */
    drills: v.optional(v.array(v.object({ id: lessonId, title: v.string() }))),
    students: v.array(boardStudentSchema),
    results: v.array(resultSchema),
    reports: v.array(reportSchema),
});
export type Board = v.InferOutput<typeof boardSchema>;

/** For each student, the revision of all their results. */
export const revisionsSchema = v.pipe(v.array(v.tuple([studentId, revision])), v.maxLength(LIMITS.students));
export type Revisions = v.InferOutput<typeof revisionsSchema>;

/** Each change carries the whole new value, so applying it twice does no harm. */
export const feedMessageSchema = v.variant("kind", [
    /**
     * Opens every connection, and replaces everything but the results of the `unchanged` students: those whose
     * revision was in the request. `now` is the server's clock.
     */
    v.object({
        kind: v.literal("snapshot"),
        board: boardSchema,
        revisions: v.optional(revisionsSchema),
        unchanged: v.optional(v.array(studentId)),
        now: time,
    }),
    v.object({ kind: v.literal("settings"), settings: settingsSchema }),
    v.object({ kind: v.literal("student"), student: boardStudentSchema }),
    v.object({ kind: v.literal("result"), result: resultSchema }),
    v.object({ kind: v.literal("report"), report: reportSchema }),
    /** With their results and reports. */
    v.object({ kind: v.literal("deleted"), student: studentId }),
    v.object({ kind: v.literal("alive"), now: time }),
]);
export type FeedMessage = v.InferOutput<typeof feedMessageSchema>;

function upsert<T>(list: readonly T[], value: T, isSame: (one: T) => boolean): T[] {
    const at = list.findIndex(isSame);
    return at < 0 ? [...list, value] : list.with(at, value);
}

/** Returns a new board that shares the unchanged parts. */
export function applyMessage(board: Board, message: FeedMessage): Board {
    switch (message.kind) {
        case "snapshot": {
            if (!message.unchanged?.length) return message.board;
            const unchanged = new Set(message.unchanged);
            const known = board.results.filter(({ student }) => unchanged.has(student));
            return { ...message.board, results: [...known, ...message.board.results] };
        }
        case "settings":
            return { ...board, settings: message.settings };
        case "student":
            return {
                ...board,
                students: upsert(board.students, message.student, one => one.id === message.student.id),
            };
        case "result": {
            const { student, lesson } = message.result;
            const results = upsert(
                board.results,
                message.result,
                one => one.student === student && one.lesson === lesson,
            );
            return { ...board, results };
        }
        case "report":
            return { ...board, reports: upsert(board.reports, message.report, one => one.id === message.report.id) };
        case "deleted":
            return {
                ...board,
                students: board.students.filter(one => one.id !== message.student),
                results: board.results.filter(one => one.student !== message.student),
                reports: board.reports.filter(one => one.student !== message.student),
            };
        case "alive":
            return board;
    }
}
