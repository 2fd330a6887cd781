import * as v from "valibot";
import { count, lessonId, nothing, shortId, studentId } from "../fields";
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

    /**
     * Counts the unverified passes of one student, or of all, as reported, or withdraws that. They are then not replayed.
     * A later pass needs a decision of its own.
     */
    "board/accept-unverified": route(
        "instructor",
        v.object({ lesson: lessonId, student: v.optional(studentId), accepted: v.boolean() }),
        nothing,
    ),

    /** Of the whole server. `granted` and `scheduled` are ids of `courses`; one that is not served has 0 challenges. */
    "board/exam-grants": route(
        "operator",
        nothing,
        v.object({
            courses: v.array(v.object({ id: v.string(), title: v.string(), challenges: count })),
            classes: v.array(
                v.object({
                    id: v.string(),
                    title: v.string(),
                    granted: v.array(v.string()),
                    scheduled: v.array(v.string()),
                }),
            ),
        }),
    ),

    /** Lets a class's instructors schedule a course's challenges. Revoking that leaves the class's exams as they are. */
    "board/grant-exam-course": route(
        "operator",
        v.object({ class: shortId, course: shortId, granted: v.boolean() }),
        nothing,
    ),
};
