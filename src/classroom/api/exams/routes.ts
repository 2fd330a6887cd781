import * as v from "valibot";
import { lessonId, nothing, studentId } from "../fields";
import { studentViewSchema } from "../model";
import { route } from "../route";
import { boardExamSchema, examId, examPlanSchema, examResultSchema, minutes } from "./model";

const oneExam = v.object({ exam: examId });
const view = v.object({ view: studentViewSchema });

export const examRoutes = {
    /** Starts the student's time. A repeated request changes nothing. */
    "exam/start": route("student", oneExam, view),

    /** The published files of the student's running exams, by their paths below the site. Nothing else serves them. */
    "exam/files": route(
        "student",
        nothing,
        v.object({ files: v.record(v.string(), v.union([v.string(), v.object({ base64: v.string() })])) }),
    ),

    "exam/finish": route("student", oneExam, view),

    /** Refused until they are released. */
    "exam/results": route("student", oneExam, v.object({ results: v.array(examResultSchema) })),

    /** `challenges`: those that the caller may put into an exam. */
    "board/exams": route(
        "staff",
        nothing,
        v.object({
            exams: v.array(boardExamSchema),
            challenges: v.array(v.object({ id: lessonId, title: v.string(), course: v.string() })),
        }),
    ),

    /** Creates or changes an exam. The board makes its id, so that a repeated request creates no second one. */
    "board/save-exam": route("instructor", examPlanSchema, nothing),

    "board/delete-exam": route("instructor", oneExam, nothing),

    "board/extra-time": route("instructor", v.object({ exam: examId, student: studentId, minutes }), nothing),

    /** Undoes a student's early finish. Their deadline stays. */
    "board/reopen-exam": route("instructor", v.object({ exam: examId, student: studentId }), nothing),

    "board/release-exam": route("instructor", v.object({ exam: examId, released: v.boolean() }), nothing),
};
