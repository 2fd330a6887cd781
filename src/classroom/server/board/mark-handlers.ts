import { choicesOf } from "../projects/data/submissions";
import { chooserOf } from "../projects/own-work";
import { keysOf, teamOf } from "../projects/data/teams";
import { markLesson } from "../../grades/marking/mark";
import type { markRoutes } from "../../api/marks";
import { stepsToDecide } from "../../hand-in/copy-flags";
import { setDecision } from "../data/copy-decisions";
import { addMarkEvent, markEventsOf } from "../data/mark-events";
import { evidenceOf } from "../evidence";
import type { HandlersOf } from "../handlers";
import { sentScoresOf } from "../lti/grades/history";
import { refusal } from "../refusal";
import { changeStudent, lessonOf, requireStudent } from "./targets";
import { isVisible } from "./viewer";

export const markHandlers: HandlersOf<typeof markRoutes> = {
    "board/mark-history"(key, { room, staff }) {
        const lesson = lessonOf(room, key.lesson);
        const evidence = evidenceOf(room.db, requireStudent(room, key.student).id, lesson);
        const { steps } = markLesson(lesson, evidence, { late: "count" });
        const choices = (lesson.project ? choicesOf(room.db, teamOf(room.db, key)) : []).map(choice => ({
            at: choice.chosenAt,
            by: choice.staff !== null || isVisible(room.db, staff, choice.student) ? chooserOf(room.db, choice) : null,
            change: { kind: "submission", commit: choice.commit, pushedAt: choice.at } as const,
        }));
        return {
            due: evidence.due,
            reported: Object.fromEntries(steps.map(({ id, reported }) => [id, reported])),
            events: [...choices, ...markEventsOf(room.db, key)].sort((one, other) => one.at - other.at),
            sent: sentScoresOf(room, key.student, key.lesson),
        };
    },

    async "board/decide-copy"({ steps: named, decision, note, ...key }, { room, staff }) {
        const { db } = room;
        const lesson = lessonOf(room, key.lesson);
        const keys = lesson.project ? keysOf(teamOf(db, key)) : [key];
        await changeStudent(room, key.student, () => {
            const { flags, decisions } = evidenceOf(db, key.student, lesson);
            const flagged = new Set([...flags.flatMap(({ steps }) => steps), ...Object.keys(decisions)]);
            const steps = [...new Set(named ?? (decision && flags.length > 0 ? stepsToDecide(flags) : flagged))];
            if (steps.length === 0 || !steps.every(step => flagged.has(step)))
                throw refusal(
                    "class.bad-request",
                    "This work is not flagged as a possible copy.",
                    "To change its points, override its steps.",
                );
            for (const one of keys) {
                for (const step of steps) setDecision(db, one, { version: lesson.version, step }, decision);
                addMarkEvent(db, one, {
                    at: room.now(),
                    by: staff.name,
                    change: { kind: "decision", steps, decision, note },
                });
            }
        });
        for (const one of keys) room.publishResult(one);
        return {};
    },
};
