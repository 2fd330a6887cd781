/** A student's routes. None of them names a student: it is always the token's. */
import { msg } from "../../shared/i18n/message";
import { versionsOf } from "../../course/runner/progress/merge-progress";
import { progressSources, recordingSources } from "../hand-in/pass-sources";
import type { Catalog } from "./catalog";
import { loadFiles, saveFiles } from "./data/files";
import { lowerHand, raiseHand } from "./data/hands";
import { addSources } from "./data/pass-sources";
import { allProgress, ensureWork, lessonsOf, loadRecord, noteChange, saveProgress } from "./data/progress";
import { saveRecording } from "./data/recordings";
import { addReport } from "./data/reports";
import { signOut } from "./data/students";
import { addEntries } from "./data/transcripts";
import { admitWork, mayWorkOn, openKey } from "./exams/access";
import type { Handlers } from "./handlers";
import { refusal } from "./refusal";
import { sandboxOwner } from "./sandboxes";
import { hashOf } from "./secrets";

/** Its passes must not become evidence of copying. A lesson that the class still marks may have become a drill since. */
function refuseDrill(catalog: Catalog, lesson: string): void {
    if (!catalog.lesson(lesson) && catalog.drills.some(({ id }) => id === lesson))
        throw refusal(
            "class.drill",
            msg("The class server does not save work in a drill."),
            msg("It stays in this browser.", undefined, "work"),
        );
}

export const studentHandlers: Handlers<"student"> = {
    async "sign-out"(_, { room, token, write }) {
        await write(() => signOut(room.db, token));
        return {};
    },

    presence(request, { room, student, token }) {
        const device = hashOf(token);
        if (room.presences.report(student.id, device, request, room.now())) room.publishStudent(student.id);
        const { place } = request;
        // only the class's own steps, so that a page cannot fill the table
        const isCounted =
            place &&
            room.catalog.lesson(place.lesson)?.steps.some(({ id }) => id === place.step) &&
            mayWorkOn(room, { student: student.id, lesson: place.lesson });
        room.stepTimes.report(student.id, device, { ...request, place: isCounted ? place : null }, room.now());
        return { view: room.view(student) };
    },

    overview: (_, { room, student: { id: student } }) => ({
        progress: allProgress(room.db, student).filter(({ progress: { lesson } }) =>
            mayWorkOn(room, { student, lesson }),
        ),
        lessons: lessonsOf(room.db, student).filter(lesson => mayWorkOn(room, { student, lesson })),
    }),

    load: ({ lesson }, { room, student }) => room.work(openKey(room, { student: student.id, lesson })),

    files: ({ lesson, paths }, { room, student }) =>
        loadFiles(room.db, openKey(room, { student: student.id, lesson }), paths),

    async save({ lesson, progress, files, transcript }, { room, student, token, write }) {
        if (progress && progress.progress.lesson !== lesson)
            throw refusal("class.bad-request", msg("The progress belongs to another lesson."), msg("Reload the page."));
        refuseDrill(room.catalog, lesson);
        const { db } = room;
        const key = { student: student.id, lesson };
        const { hasNewPass, ...saved } = await write(() => {
            admitWork(room, key);
            ensureWork(db, key);
            addEntries(db, key, transcript);
            if (files.length + transcript.length > 0) noteChange(db, key, room.now());
            const merged = progress && saveProgress(db, key, progress, { device: hashOf(token), now: room.now() });
            const versions = merged ? versionsOf(loadRecord(db, key)!.record) : [];
            return {
                progress: merged ?? null,
                files: saveFiles(db, key, files),
                hasNewPass: addSources(db, student, lesson, progressSources(versions, student.seed)),
            };
        });
        room.publishResult(key);
        if (hasNewPass) room.publishFlags(student, lesson);
        return saved;
    },

    async recording({ lesson, recording }, { room, student, write }) {
        refuseDrill(room.catalog, lesson);
        const key = { student: student.id, lesson };
        const hasNewPass = await write(() => {
            admitWork(room, key);
            ensureWork(room.db, key);
            saveRecording(room.db, key, recording, room.now());
            return addSources(room.db, student, lesson, recordingSources(recording));
        });
        room.classes.verification?.consider(room, key);
        if (hasNewPass) {
            room.publishResult(key);
            room.publishFlags(student, lesson);
        }
        return {};
    },

    async hand({ hand }, { room, student, write }) {
        const { db } = room;
        await write(() => (hand ? raiseHand(db, student.id, { ...hand, at: room.now() }) : lowerHand(db, student.id)));
        room.publishStudent(student.id);
        return { view: room.view(student) };
    },

    sandboxOwner: (_, { room, student }) => ({ owner: sandboxOwner(room.about().id, student) }),

    async report(report, { room, student, write }) {
        const key = { student: student.id, lesson: report.lesson };
        await write(() => addReport(room.db, { ...report, ...openKey(room, key), at: room.now() }));
        room.publishReport(report.id);
        return {};
    },
};
