/** The board's routes for a class that runs all term: sections, staff, due dates, verification and backups. */
import * as v from "valibot";
import { count, lessonId, nothing, personName, studentId, time } from "./fields";
import { LIMITS } from "./limits";
import { staffSchema } from "./model";
import { route } from "./route";

const section = personName;
const member = v.object({
    name: personName,
    role: staffSchema.entries.role,
    sections: v.pipe(v.array(section), v.maxLength(LIMITS.sectionsPerAssistant)),
});

const listedMember = v.object({
    id: count,
    ...staffSchema.entries,
    /** They sign in through the LMS. */
    isFromLms: v.exactOptional(v.literal(true)),
    /** The student account that they had before they turned out to be staff, if it holds any work. */
    hiddenStudent: v.exactOptional(studentId),
});

export const termRoutes = {
    /** A section exists while a student is in it. null takes them out of theirs. */
    "board/section": route(
        "instructor",
        v.object({ students: v.pipe(v.array(studentId), v.maxLength(LIMITS.students)), section: v.nullable(section) }),
        nothing,
    ),

    /** Replaces an assigned lesson's due date for a section; null returns to the class's. */
    "board/section-due": route("instructor", v.object({ section, lesson: lessonId, due: v.nullable(time) }), nothing),

    /**
     * A later due date for one student, or in a project for their team; null removes it. After a release, one that has
     * not ended is refused with "class.released", unless `reopen` withdraws the release and lets them submit again.
     */
    "board/extension": route(
        "instructor",
        v.object({
            student: studentId,
            lesson: lessonId,
            due: v.nullable(time),
            reopen: v.optional(v.boolean(), false),
        }),
        nothing,
    ),

    /** `removed`: staff of the LMS whose launches are refused. */
    "board/staff": route(
        "instructor",
        nothing,
        v.object({ staff: v.array(listedMember), removed: v.optional(v.array(listedMember), []) }),
    ),

    /** The server keeps only the secret's hash. */
    "board/add-staff": route("instructor", member, v.object({ id: count, secret: v.string() })),

    "board/change-staff": route("instructor", v.object({ id: count, ...member.entries }), nothing),

    /** Their links stop working, and their open boards close. */
    "board/remove-staff": route("instructor", v.object({ id: count }), nothing),

    /** Lets a removed member launch from the LMS again, with the role and sections that they had. */
    "board/readmit-staff": route("instructor", v.object({ id: count }), nothing),

    /** Shows a `hiddenStudent` on the board and in exports again, until its owner next launches as staff. */
    "board/list-as-student": route("instructor", v.object({ student: studentId }), nothing),

    /** Queues a challenge again, for one student or for all. The old verdicts count until there are new ones. */
    "board/verify-again": route("instructor", v.object({ lesson: lessonId, student: v.optional(studentId) }), nothing),

    /** Copies all of the server's classes into a new folder on the server. */
    "board/backup": route("operator", nothing, v.object({ folder: v.string() })),
};
