import { isDeepStrictEqual } from "node:util";
import { isExamLesson } from "../../../course/format/lesson-address";
import { phaseOf } from "../../api/exams/model";
import type { ToPresenter, ToStudent, ToWatcher } from "../../api/live/protocol";
import type { liveRoutes } from "../../api/live/routes";
import { changeStudent } from "../board/targets";
import { isVisible } from "../board/viewer";
import type { Classroom } from "../classroom";
import { enrolledIn, studentById, studentByToken } from "../data/students";
import { studentExams } from "../exams/access";
import { runningAt } from "../exams/attempts";
import { examsOf } from "../exams/exam-list";
import type { Caller, HandlersOf } from "../handlers";
import { claimHand, refuseColleaguesHand } from "../help/claims";
import { notFound } from "../refusal";
import type { LiveEndpoint } from "./endpoint";
import { Peer } from "./peer";

/** Lessons share a student's terminals, so during an exam the lesson that is open does not matter. */
function mayType(room: Classroom, student: number, lesson: string): boolean {
    const { catalog } = room;
    if (isExamLesson(lesson) || catalog.lesson(lesson)?.challenge || catalog.current(lesson)?.challenge) return false;
    return !studentExams(room, student).some(exam => phaseOf(exam, room.now()) === "running");
}

/** The terminal may show an answer, so nobody sees it during their exam. */
function audienceOf(room: Classroom, section: string | null): number[] {
    const running = examsOf(room.db).flatMap(exam => runningAt(room.db, exam, room.now()));
    const inExam = new Set(running.map(({ student }) => student));
    return enrolledIn(room.db, section).filter(student => !inExam.has(student));
}

/** As for a board's feed, any change to the member ends the connection. */
const isUnchanged = ({ room, staff, secret }: Caller<"staff">): boolean =>
    isDeepStrictEqual(room.staffOf(secret), staff);

export const liveHandlers = (endpoint: LiveEndpoint): HandlersOf<typeof liveRoutes> => ({
    live: (_, { room: { db, live }, student: { id }, token }) =>
        endpoint.issue(socket => {
            const page = new Peer<ToStudent>(socket, () => studentByToken(db, token)?.id === id);
            if (page.verify()) live.addPage(id, page);
        }),

    async "board/watch"({ student }, caller) {
        const { room, staff } = caller;
        const { db } = room;
        await changeStudent(room, student, () => {
            refuseColleaguesHand(db, student, staff);
            claimHand(db, student, staff);
        });
        room.publishStudent(student);
        room.live.notify(student);
        const isAuthorized = () => isUnchanged(caller) && !!studentById(db, student) && isVisible(db, staff, student);
        return endpoint.issue(socket => {
            const watcher = new Peer<ToWatcher>(socket, isAuthorized);
            if (!watcher.verify()) return;
            room.live.addWatcher(student, {
                watcher,
                staff: staff.id,
                name: staff.name,
                mayType: lesson => mayType(room, student, lesson),
            });
        });
    },

    "board/present"({ section }, caller) {
        const { room, staff } = caller;
        if (section !== null && enrolledIn(room.db, section).length === 0) throw notFound("section");
        return endpoint.issue(socket => {
            const presenter = new Peer<ToPresenter>(socket, () => isUnchanged(caller));
            if (!presenter.verify()) return;
            const audience = () => audienceOf(room, section);
            room.live.presentations.add({ presenter, name: staff.name, section, audience });
        });
    },
});
