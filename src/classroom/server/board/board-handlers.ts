/** The board's routes. */
import { deleteOrphans, keysOf, projectsInUse, teamOf } from "../projects/data/teams";
import { isExamLesson } from "../../../course/format/lesson-address";
import { DrydockError } from "../../../shared/errors";
import { english } from "../../../shared/i18n/translate";
import { formatCode } from "../../api/codes";
import type { markRoutes } from "../../api/marks";
import { sumPoints } from "../../../course/runner/scoring/score";
import { loadFiles } from "../data/files";
import { lowerHand } from "../data/hands";
import { addMarkEvent } from "../data/mark-events";
import { setOverride } from "../data/overrides";
import { retireSeeds } from "../data/pass-sources";
import { lessonsOf } from "../data/progress";
import { reportById, resolveReport } from "../data/reports";
import { assign, setJoining, unassign } from "../data/settings";
import { deleteStudent, eraseDeleted, rename, resetCode, studentById } from "../data/students";
import { dependentWork } from "../evidence";
import { gradebookFile, rosterColumns, sendGradebook } from "../exports/gradebook";
import { sendHandIns } from "../exports/hand-ins";
import type { Handlers, HandlersOf } from "../handlers";
import { notFound, refusal } from "../refusal";
import { lessonWords } from "../statistics/lesson-words";
import { markHandlers } from "./mark-handlers";
import { questionsOf } from "./questions";
import { changeStudent, lessonOf, publishAssignment, requireStudent } from "./targets";
import { requireVisible, Viewer } from "./viewer";

export const boardHandlers: Handlers<"staff" | "instructor"> & HandlersOf<typeof markRoutes> = {
    ...markHandlers,

    async "board/feed"({ revisions }, { room, response, staff, secret }) {
        await room.refreshLessons();
        const viewer = new Viewer(room.db, staff, () => room.staffOf(secret));
        await room.feeds.open(response, viewer, room.snapshot(viewer, new Map(revisions)));
    },

    async "board/predictions"({ lesson: named }, { room }) {
        const { id } = lessonOf(room, named);
        // assistants must not read an exam's questions before it begins
        if (isExamLesson(id)) return { predictions: [] };
        const lesson = await room.catalog.example(id);
        return { predictions: questionsOf(lesson, ({ prediction }) => !!prediction), words: lessonWords(lesson) };
    },

    async "board/load"(key, { room }) {
        const { seed } = requireStudent(room, key.student);
        const work = room.work(key);
        const answered = new Set(work.transcript.flatMap(entry => (entry.kind === "answer" ? entry.question : [])));
        if (answered.size === 0 || !room.catalog.current(key.lesson)) return work;
        const lesson = await room.catalog.example(key.lesson, seed);
        return { ...work, questions: questionsOf(lesson, ({ id }) => answered.has(id)) };
    },

    "board/files"({ paths, ...key }, { room }) {
        requireStudent(room, key.student);
        return loadFiles(room.db, key, paths);
    },

    async "board/override"({ step: id, override, ...key }, { room, staff }) {
        const step = lessonOf(room, key.lesson).steps.find(one => one.id === id);
        if (!step) throw notFound("step");
        const points = override && override.points !== null ? sumPoints([override.points]) : null;
        if (points !== null && points > step.points)
            throw refusal(
                "class.bad-request",
                `This step has only ${english("{count} {count, plural, one {point} other {points}}", { count: step.points })}.`,
                "Give that many or fewer.",
            );
        await changeStudent(room, key.student, () => {
            const [at, given] = [room.now(), override && { ...override, points }];
            setOverride(room.db, key, id, given && { ...given, at });
            addMarkEvent(room.db, key, { at, by: staff.name, change: { kind: "override", step: id, override: given } });
        });
        room.publishResult(key);
        return {};
    },

    async "board/assign"({ lesson, due }, { room }) {
        if (isExamLesson(lesson))
            throw refusal("class.bad-request", "This challenge belongs to an exam.", "Set its times under Exams.");
        await room.db.write(() => assign(room.db, { lesson: lessonOf(room, lesson).id, due }));
        publishAssignment(room, lesson);
        return {};
    },

    async "board/unassign"({ lesson }, { room }) {
        await room.db.write(() => unassign(room.db, lesson));
        publishAssignment(room, lesson);
        return {};
    },

    async "board/lower-hand"({ student }, { room }) {
        await changeStudent(room, student, () => lowerHand(room.db, student));
        room.publishStudent(student);
        room.live.notify(student);
        return {};
    },

    async "board/resolve-report"({ report, resolved }, { room, staff }) {
        const found = reportById(room.db, report);
        if (!found) throw notFound("report");
        requireVisible(room.db, staff, found.student);
        await room.db.write(() => resolveReport(room.db, report, resolved));
        room.publishReport(report);
        return {};
    },

    async "board/reset-code"({ student }, { room }) {
        const code = await changeStudent(room, student, () => resetCode(room.db, student));
        void room.sandboxes?.end(requireStudent(room, student));
        return { personalCode: formatCode(code) };
    },

    async "board/restart-sandbox"({ student }, { room }) {
        if (!(await room.sandboxes?.restart(requireStudent(room, student)))) throw notFound("sandbox");
        room.publishSettings();
        return {};
    },

    async "board/rename"({ student, name }, { room }) {
        await changeStudent(room, student, () => rename(room.db, student, name));
        room.publishStudent(student);
        // the name tells a deleted student who has joined again from a classmate with their work
        for (const lesson of lessonsOf(room.db, student)) room.publishResult({ student, lesson });
        return {};
    },

    async "board/delete-student"({ student }, { room }) {
        const deleted = studentById(room.db, student);
        const changed = await room.db.write(() => {
            const own = lessonsOf(room.db, student).map(lesson => ({ student, lesson }));
            const others = deleted ? dependentWork(room.db, deleted) : [];
            if (deleted) retireSeeds(room.db, deleted);
            const teams = projectsInUse(room.db).map(lesson => teamOf(room.db, { student, lesson }));
            deleteStudent(room.db, student);
            deleteOrphans(room.db, teams);
            return { own, others: [...others, ...teams.flatMap(keysOf).filter(key => key.student !== student)] };
        });
        for (const key of changed.own) room.classes.verification?.consider(room, key);
        for (const key of changed.others) room.publishResult(key);
        if (deleted) void room.sandboxes?.end(deleted);
        room.presences.forget(student);
        room.live.notify(student);
        room.publishStudent(student);
        await room.repositories.removeDeleted();
        try {
            eraseDeleted(room.db);
        } catch (thrown) {
            if (!(thrown instanceof DrydockError)) throw thrown;
            throw new DrydockError(
                thrown.code,
                `The student is deleted, but parts of their data may remain in the database file. ${thrown.message}`,
                "Erasing them needs space for a copy of the file. It is tried again when the class server next starts.",
                { cause: thrown },
            );
        }
        return {};
    },

    async "board/joining"({ open, newCode }, { room }) {
        await room.db.write(() => setJoining(room.db, open, newCode));
        room.publishSettings();
        return {};
    },

    async "board/gradebook"({ lessons, ...options }, { room, response }) {
        await room.refreshLessons();
        await sendGradebook(room, response, { ...options, lessons: lessons?.map(id => lessonOf(room, id)) });
    },

    async "board/gradebook-file"({ lessons, ...options }, { room }) {
        await room.refreshLessons();
        const { bytes, ...file } = await gradebookFile(room, {
            ...options,
            lessons: lessons?.map(id => lessonOf(room, id)),
        });
        return { ...file, content: Buffer.from(bytes).toString("base64") };
    },

    "board/roster-columns": (_, { room }) => rosterColumns(room),

    async "board/hand-ins"({ student, lessons, late }, { room, response }) {
        await room.refreshLessons();
        if (student !== undefined) requireStudent(room, student);
        await sendHandIns(room, response, { student, late, lessons: lessons?.map(id => lessonOf(room, id)) });
    },
};
