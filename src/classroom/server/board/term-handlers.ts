import { requestRuns } from "../projects/data/runs";
import { repositoryOf } from "../projects/data/repositories";
import { followSections } from "../projects/data/membership";
import { alone, keysOf, projectsInUse, teamOf } from "../projects/data/teams";
import { followExtension } from "../projects/release";
import type { ResponseOf } from "../../api/routes";
import type { termRoutes } from "../../api/term-routes";
import { setAccepted } from "../data/accepted-passes";
import type { ClassDatabase } from "../data/database";
import { dueOf, extensionsOf, setExtension, setSectionDue } from "../data/due-dates";
import { addMarkEvent } from "../data/mark-events";
import { lessonsOf } from "../data/progress";
import { assignments } from "../data/settings";
import {
    addStaff,
    addStaffLink,
    allStaff,
    removeStaff,
    setStaffStatus,
    updateStaff,
    type Staff,
    type StaffStatus,
} from "../data/staff";
import { allStudents, setHidden, setSection } from "../data/students";
import { outdateVerdicts } from "../data/verdicts";
import type { HandlersOf } from "../handlers";
import { chooseRole, hiddenStudentOf, lmsStaffById } from "../lti/data/staff-roles";
import { notFound, refusal } from "../refusal";
import { publishRestored } from "./restored-student";
import { changeStudent, lessonOf, publishAssignment, requireStudent } from "./targets";

const listStaff = (db: ClassDatabase, status: StaffStatus): ResponseOf<"board/staff">["staff"] =>
    allStaff(db, status).map(member => {
        if (!lmsStaffById(db, member.id)) return member;
        const hiddenStudent = hiddenStudentOf(db, member.id);
        return { ...member, isFromLms: true, ...(hiddenStudent !== undefined && { hiddenStudent }) };
    });

/** No launch would undo it, so a course's only instructor could lock themselves out. */
function refuseOwn(caller: Staff, id: number): void {
    if (caller.id === id)
        throw refusal("class.bad-request", "You cannot take away your own rights.", "Ask another instructor.");
}

export const termHandlers: HandlersOf<typeof termRoutes> = {
    async "board/section"({ students, section }, { room }) {
        await room.db.write(() => {
            for (const student of students) setSection(room.db, requireStudent(room, student).id, section);
            followSections(room.db);
        });
        room.feeds.dropRestricted();
        for (const student of students) {
            room.publishStudent(student);
            room.live.notify(student);
            for (const lesson of lessonsOf(room.db, student)) room.publishResult({ student, lesson });
        }
        // their teammates share their due dates
        for (const lesson of projectsInUse(room.db)) publishAssignment(room, lesson);
        return {};
    },

    async "board/section-due"({ section, lesson, due }, { room }) {
        const { db } = room;
        await db.write(() => {
            if (due !== null && !allStudents(db).some(one => one.section === section)) throw notFound("section");
            if (due !== null && !assignments(db).some(one => one.lesson === lesson))
                throw refusal("class.bad-request", "This lesson is not assigned.", "Assign it to the class first.");
            setSectionDue(db, section, { lesson, due });
        });
        publishAssignment(room, lesson);
        return {};
    },

    async "board/extension"({ due, reopen, ...named }, { room, staff }) {
        const { db } = room;
        const keys = await changeStudent(room, named.student, () => {
            const team = room.catalog.lesson(named.lesson)?.project ? teamOf(db, named) : alone(named);
            const keys = keysOf(team);
            for (const key of keys) {
                const before = extensionsOf(db, key.student).find(({ lesson }) => lesson === key.lesson)?.due ?? null;
                if (due !== before)
                    addMarkEvent(db, key, { at: room.now(), by: staff.name, change: { kind: "extension", due } });
                setExtension(db, key, null);
            }
            const usual = dueOf(db, named);
            if (due !== null && usual === null)
                throw refusal("class.bad-request", "This lesson has no due date.", "Set one under Assignments first.");
            if (due !== null && due <= usual!)
                throw refusal("class.bad-request", "An extension must end after the due date.", "Choose a later time.");
            for (const key of keys) setExtension(db, key, due);
            followExtension(room, team, { due, reopen }, staff);
            return keys;
        });
        for (const key of keys) {
            room.publishStudent(key.student);
            if (lessonsOf(db, key.student).includes(key.lesson)) room.publishResult(key);
        }
        return {};
    },

    "board/staff": (_, { room: { db } }) => ({ staff: listStaff(db, "active"), removed: listStaff(db, "removed") }),

    "board/add-staff": (member, { room: { db } }) =>
        db.write(() => {
            const id = addStaff(db, member);
            return { id, secret: addStaffLink(db, id, null) };
        }),

    async "board/change-staff"({ id, ...member }, { room, staff }) {
        const { db } = room;
        await db.write(() => {
            const fromLms = lmsStaffById(db, id);
            if (fromLms && member.role !== fromLms.role) refuseOwn(staff, id);
            if ((fromLms && fromLms.status !== "active") || !updateStaff(db, id, member))
                throw notFound("member of staff");
            if (fromLms) chooseRole(db, fromLms, member.role);
        });
        room.publishSettings();
        return {};
    },

    async "board/remove-staff"({ id }, { room, staff }) {
        const { db } = room;
        await db.write(() => {
            if (!lmsStaffById(db, id)) return removeStaff(db, id);
            refuseOwn(staff, id);
            setStaffStatus(db, id, "removed");
        });
        room.publishSettings();
        return {};
    },

    async "board/readmit-staff"({ id }, { room: { db } }) {
        await db.write(() => {
            const member = lmsStaffById(db, id);
            if (!member) throw notFound("member of staff");
            if (member.status === "removed") setStaffStatus(db, id, "active");
        });
        return {};
    },

    async "board/list-as-student"({ student }, { room }) {
        if (!(await room.db.write(() => setHidden(room.db, student, false)))) throw notFound("student");
        publishRestored(room, student);
        return {};
    },

    async "board/verify-again"({ lesson, student }, { room, staff }) {
        const { verification } = room.classes;
        const isProject = room.catalog.lesson(lesson)?.project === true;
        if (!verification)
            throw refusal(
                "class.bad-request",
                "This server replays nothing.",
                "Start it without --no-verify, and not from a portable folder.",
            );
        if (!isProject && !lessonOf(room, lesson).challenge)
            throw refusal("class.bad-request", "Only a challenge can be verified.", "Choose another lesson.");
        const students = student === undefined ? allStudents(room.db) : [requireStudent(room, student)];
        const own = students.map(({ id }) => ({ student: id, lesson }));
        const teams = isProject ? own.map(key => teamOf(room.db, key)) : [];
        const keys = isProject ? teams.map(team => keysOf(team)[0]!) : own;
        const asked = { by: staff.name, at: room.now() };
        const withdrawn = await room.db.write(() => {
            for (const repository of teams.flatMap(team => repositoryOf(room.db, team) ?? []))
                requestRuns(room.db, lesson, repository);
            for (const key of keys) outdateVerdicts(room.db, key, asked);
            return keys.filter(key => setAccepted(room.db, key, false, asked));
        });
        for (const key of withdrawn) room.publishResult(key);
        for (const key of keys) verification.repeat(room, key);
        room.publishSettings();
        return {};
    },

    "board/backup": async (_, { room }) => ({ folder: await room.classes.backups.make() }),
};
