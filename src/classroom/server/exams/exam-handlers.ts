import { msg } from "../../../shared/i18n/message";
import { phaseOf, type ExamResult } from "../../api/exams/model";
import type { examRoutes } from "../../api/exams/routes";
import { studentsIn } from "../assignments/pins";
import { begunLessons, resultOf } from "../board/results";
import { lessonOf, requireStudent } from "../board/targets";
import { isVisible } from "../board/viewer";
import type { Classroom } from "../classroom";
import { setAccepted } from "../data/accepted-passes";
import { overridesOf } from "../data/overrides";
import type { WorkKey } from "../data/progress";
import { allStudents } from "../data/students";
import type { HandlersOf } from "../handlers";
import { markOf } from "../marks";
import { notFound, refusal } from "../refusal";
import { notRunning, requireEnrolled } from "./access";
import { ownExam, ownExams, runningAt, updateAttempt, type OwnExam } from "./attempts";
import { deleteExam, examsOf, requireExam, saveExam, setReleased } from "./exam-list";
import { listGrants, servedExamCourses, setGranted } from "./grants";
import { noteAlive } from "./outages";
import { challengesFor, checkPlan, refuseStarted } from "./planning";

function requireOwn(room: Classroom, exam: string, student: number): OwnExam {
    return ownExam(room.db, requireExam(room.db, exam), requireStudent(room, student).id);
}

function requireChallenges({ catalog }: Classroom, lessons: readonly string[]): void {
    if (!lessons.every(id => catalog.current(id)))
        throw refusal(
            "class.not-found",
            msg("The server was started without this exam's course."),
            msg("Tell your instructor."),
        );
}

const changeExam = (room: Classroom, change: () => void): Promise<void> =>
    room.db.write(() => {
        change();
        noteAlive(room.db, room.now());
    });

function resultIn(room: Classroom, student: number, id: string): ExamResult {
    const { title, steps } = room.catalog.lesson(id)!;
    const { earned, possible, held, basis } = markOf(room, student, [id], { late: "count" });
    const overrides = overridesOf(room.db, student).filter(({ lesson }) => lesson === id);
    const notes = steps.flatMap(step =>
        overrides.filter(one => one.step === step.id).map(({ note }) => ({ step: step.title, note })),
    );
    return { title, earned, possible, isPending: held !== null, isUnverified: basis === "unverified", notes };
}

export const examHandlers: HandlersOf<typeof examRoutes> = {
    async "exam/start"({ exam }, { room, student, write }) {
        await write(() => {
            requireEnrolled(room.db, student.id);
            const [own, now] = [requireOwn(room, exam, student.id), room.now()];
            if (own.attempt) return;
            if (phaseOf(own, now) !== "open")
                throw refusal(
                    "class.exam-closed",
                    msg("This exam is not open."),
                    msg("Check its times, or ask your instructor."),
                );
            requireChallenges(room, own.lessons);
            updateAttempt(room.db, own, "started_at", now);
            noteAlive(room.db, now);
        });
        room.log("exam-start", { exam, student: student.id });
        return { view: room.view(student) };
    },

    "exam/files"(_, { room, student }) {
        requireEnrolled(room.db, student.id);
        const lessons = examsOf(room.db)
            .filter(exam => phaseOf(ownExam(room.db, exam, student.id), room.now()) === "running")
            .flatMap(exam => exam.lessons);
        if (lessons.length === 0) throw notRunning();
        requireChallenges(room, lessons);
        return { files: room.catalog.examFiles(lessons) };
    },

    async "exam/finish"({ exam }, { room, student, write }) {
        await write(() => {
            requireEnrolled(room.db, student.id);
            const [own, now] = [requireOwn(room, exam, student.id), room.now()];
            if (!own.attempt) throw notRunning();
            if (phaseOf(own, now) === "running") updateAttempt(room.db, own, "finished_at", now);
        });
        return { view: room.view(student) };
    },

    "exam/results"({ exam }, { room, student }) {
        requireEnrolled(room.db, student.id);
        const { released, attempt, lessons } = requireOwn(room, exam, student.id);
        if (!released)
            throw refusal(
                "class.exam-closed",
                msg("The results are not released yet."),
                msg("Wait for your instructor."),
            );
        requireChallenges(room, lessons);
        // a student who missed the exam may still take it later
        return { results: attempt ? lessons.map(id => resultIn(room, student.id, id)) : [] };
    },

    "board/exams"(_, { room, staff }) {
        const offered = staff.role === "instructor" ? challengesFor(room, staff) : [];
        return {
            exams: examsOf(room.db).map(exam => ({
                ...exam,
                students: ownExams(room.db, exam)
                    .filter(({ student }) => isVisible(room.db, staff, student))
                    .map(({ student, extraMinutes, attempt }) => ({ student, extraMinutes, attempt })),
            })),
            challenges: offered.map(({ id, title, course }) => ({ id, title, course })),
        };
    },

    async "board/save-exam"(plan, { room, staff }) {
        await changeExam(room, () => {
            checkPlan(room, plan, challengesFor(room, staff));
            saveExam(room.db, plan);
        });
        room.feeds.dropAll(); // the board's lessons may have changed
        return {};
    },

    async "board/delete-exam"({ exam }, { room }) {
        await changeExam(room, () => {
            refuseStarted(room, requireExam(room.db, exam));
            deleteExam(room.db, exam);
        });
        room.feeds.dropAll();
        return {};
    },

    async "board/extra-time"({ exam, student, minutes }, { room }) {
        await changeExam(room, () => updateAttempt(room.db, requireOwn(room, exam, student), "extra_minutes", minutes));
        return {};
    },

    async "board/reopen-exam"({ exam, student }, { room }) {
        await changeExam(room, () => updateAttempt(room.db, requireOwn(room, exam, student), "finished_at", null));
        return {};
    },

    async "board/release-exam"({ exam: id, released }, { room }) {
        await changeExam(room, () => {
            if (released && runningAt(room.db, requireExam(room.db, id), room.now()).length > 0)
                throw refusal(
                    "class.bad-request",
                    "A student is still working on this exam.",
                    "Release the results after the last deadline.",
                );
            setReleased(room.db, id, released);
        });
        const { lessons } = requireExam(room.db, id);
        // an LMS gets these marks only now
        for (const { id: student } of allStudents(room.db))
            for (const { id: lesson } of begunLessons(room.db, room.catalog, student))
                if (lessons.includes(lesson)) room.publishResult({ student, lesson });
        return {};
    },

    async "board/accept-unverified"({ lesson: id, student, accepted }, { room, staff }) {
        const { db } = room;
        const lesson = lessonOf(room, id);
        if (!lesson.challenge)
            throw refusal(
                "class.bad-request",
                "Only a challenge's marks wait for verification.",
                "Choose another lesson.",
            );
        const isHeld = (key: WorkKey): boolean =>
            Object.values(resultOf(db, key.student, lesson).steps).some(({ unverified }) => unverified === "held");
        const changed = await db.write(() =>
            (student === undefined ? studentsIn(db, id) : [requireStudent(room, student).id])
                .map(one => ({ student: one, lesson: id }))
                .filter(key => !accepted || isHeld(key))
                .filter(key => setAccepted(db, key, accepted, { by: staff.name, at: room.now() })),
        );
        for (const key of changed) room.publishResult(key);
        room.publishSettings();
        return {};
    },

    "board/exam-grants": (_, { room }) => listGrants(room),

    async "board/grant-exam-course"({ class: id, course, granted }, { room: { classes } }) {
        const room = classes.byId(id);
        if (!room) throw refusal("class.not-found", "This server has no such class.", "Reload the page.");
        if (granted && !servedExamCourses(room).some(one => one.id === course)) throw notFound("exam course");
        await room.db.write(() => setGranted(room.db, course, granted));
        room.log("exam-grant", { course, granted });
        return {};
    },
};
