import type { termRoutes } from "../../api/term-routes";
import { dueOf, setExtension, setSectionDue } from "../data/due-dates";
import { lessonsOf } from "../data/progress";
import { assignments } from "../data/settings";
import { addStaff, addStaffLink, allStaff, removeStaff, updateStaff } from "../data/staff";
import { allStudents, setSection } from "../data/students";
import { outdateVerdicts } from "../data/verdicts";
import type { HandlersOf } from "../handlers";
import { notFound, refusal } from "../refusal";
import { changeStudent, lessonOf, publishAssignment, requireStudent } from "./targets";

export const termHandlers: HandlersOf<typeof termRoutes> = {
    async "board/section"({ students, section }, { room }) {
        await room.db.write(() => {
            for (const student of students) setSection(room.db, requireStudent(room, student).id, section);
        });
        room.feeds.dropRestricted();
        for (const student of students) {
            room.publishStudent(student);
            for (const lesson of lessonsOf(room.db, student)) room.publishResult({ student, lesson });
        }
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

    async "board/extension"({ due, ...key }, { room }) {
        await changeStudent(room, key.student, () => {
            setExtension(room.db, key, null);
            if (due === null) return;
            const usual = dueOf(room.db, key);
            if (usual === null)
                throw refusal("class.bad-request", "This lesson has no due date.", "Set one under Assignments first.");
            if (due <= usual)
                throw refusal("class.bad-request", "An extension must end after the due date.", "Choose a later time.");
            setExtension(room.db, key, due);
        });
        room.publishStudent(key.student);
        if (lessonsOf(room.db, key.student).includes(key.lesson)) room.publishResult(key);
        return {};
    },

    "board/staff": (_, { room }) => ({ staff: allStaff(room.db) }),

    "board/add-staff": (member, { room: { db } }) =>
        db.write(() => {
            const id = addStaff(db, member);
            return { id, secret: addStaffLink(db, id, null) };
        }),

    async "board/change-staff"({ id, ...member }, { room }) {
        if (!(await room.db.write(() => updateStaff(room.db, id, member)))) throw notFound("member of staff");
        room.publishSettings();
        return {};
    },

    async "board/remove-staff"({ id }, { room }) {
        await room.db.write(() => removeStaff(room.db, id));
        room.publishSettings();
        return {};
    },

    async "board/verify-again"({ lesson, student }, { room }) {
        const { verification } = room.classes;
        if (!verification)
            throw refusal("class.bad-request", "This server does not verify work.", "Start it with --verify.");
        if (!lessonOf(room, lesson).challenge)
            throw refusal("class.bad-request", "Only a challenge can be verified.", "Choose another lesson.");
        const students = student === undefined ? allStudents(room.db) : [requireStudent(room, student)];
        const keys = students.map(({ id }) => ({ student: id, lesson }));
        await room.db.write(() => keys.forEach(key => outdateVerdicts(room.db, key)));
        for (const key of keys) verification.repeat(room, key);
        room.publishSettings();
        return {};
    },

    "board/backup": async (_, { room }) => ({ folder: await room.classes.backups.make() }),
};
