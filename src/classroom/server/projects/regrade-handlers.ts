/** A student disputes one item of a released mark, and staff answer. */
import { msg } from "../../../shared/i18n/message";
import { randomToken } from "../../api/codes";
import type { projectRoutes } from "../../api/projects";
import { markLesson } from "../../grades/marking/mark";
import { changeStudent } from "../board/targets";
import type { CatalogLesson } from "../catalog";
import type { ClassDatabase } from "../data/database";
import { addMarkEvent } from "../data/mark-events";
import { evidenceOf } from "../evidence";
import type { HandlersOf } from "../handlers";
import { addMessage } from "../help/messages";
import { latePolicyOf } from "../lti/data/course";
import { notFound, refusal } from "../refusal";
import { teamIn } from "./assessed-work";
import { addRegrade, regradesOf, setAnswer } from "./data/regrades";
import { keysOf } from "./data/teams";
import { markedLesson } from "./marking-handlers";
import { disputableIn, feedbackFor } from "./own-work";

export type RegradeRoute = "request-regrade" | "board/answer-regrade";

const pointsIn = (db: ClassDatabase, student: number, lesson: CatalogLesson, step: string): number =>
    markLesson(lesson, evidenceOf(db, student, lesson), { late: latePolicyOf(db) }).steps.find(({ id }) => id === step)
        ?.points ?? 0;

export const regradeHandlers: HandlersOf<Pick<typeof projectRoutes, RegradeRoute>> = {
    async "request-regrade"({ lesson: id, step, request }, { room, student: { id: student }, write }) {
        const { db } = room;
        const lesson = markedLesson(room, id);
        await write(() => {
            const [team, at] = [teamIn(db, student, lesson), room.now()];
            const earlier = regradesOf(db, team).get(step);
            // the response to the first attempt may have been lost
            if (earlier?.request === request) return;
            if (earlier)
                throw refusal(
                    "class.outdated",
                    msg("A regrade has already been requested for this item."),
                    msg("To add something, send your instructor a message."),
                );
            if (!feedbackFor(db, student, lesson) || !disputableIn(db, team, lesson, at)?.items.includes(step))
                throw refusal(
                    "class.forbidden",
                    msg("A regrade cannot be requested for this item now."),
                    msg("Send your instructor a message instead."),
                );
            const points = pointsIn(db, student, lesson, step);
            addRegrade(db, { student, lesson: id, step, at, request, points });
            const change = { kind: "regrade-request", step, text: request, points } as const;
            for (const key of keysOf(team)) addMarkEvent(db, key, { at, by: null, change });
        });
        room.publishResult({ student, lesson: id });
        return {};
    },

    async "board/answer-regrade"({ student, lesson: id, step, answer }, { room, staff }) {
        const { db } = room;
        const lesson = markedLesson(room, id);
        const keys = await changeStudent(room, student, () => {
            const team = teamIn(db, student, lesson);
            const regrade = regradesOf(db, team).get(step);
            if (!regrade) throw notFound("regrade request");
            if (regrade.answer === answer) return [];
            setAnswer(db, regrade, answer);
            const [at, by] = [room.now(), staff.name];
            const change = {
                kind: "regrade-answer",
                step,
                text: answer,
                points: pointsIn(db, student, lesson, step),
            } as const;
            for (const key of keysOf(team)) {
                addMarkEvent(db, key, { at, by, change });
                // the feedback has it too, but nothing would bring them back to it
                addMessage(db, key.student, {
                    token: randomToken(),
                    at,
                    staff: by,
                    quote: regrade.request,
                    text: answer,
                });
            }
            return keysOf(team);
        });
        for (const key of keys) {
            room.publishResult(key);
            room.publishStudent(key.student);
            room.live.notify(key.student);
        }
        return {};
    },
};
