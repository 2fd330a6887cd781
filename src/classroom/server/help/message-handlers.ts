import { msg } from "../../../shared/i18n/message";
import { LIMITS } from "../../api/limits";
import type { messageRoutes } from "../../api/messages";
import { changeStudent, requireStudent } from "../board/targets";
import type { ClassDatabase } from "../data/database";
import { handOf, setClaim } from "../data/hands";
import { reportById } from "../data/reports";
import type { Staff } from "../data/staff";
import { allStudents } from "../data/students";
import type { HandlersOf } from "../handlers";
import { notFound, refusal } from "../refusal";
import {
    addAnnouncement,
    allAnnouncements,
    announcementsFor,
    markAnnouncementsRead,
    removeAnnouncement,
} from "./announcements";
import { claimHand, refuseColleaguesHand } from "./claims";
import { addMessage, hasMessage, isQuoted, markRead, messageCounts, messagesOf } from "./messages";

const mayAddress = ({ sections }: Staff, section: string | null): boolean =>
    sections.length === 0 || (section !== null && sections.includes(section));

function requireAudience(staff: Staff, section: string | null): void {
    if (!mayAddress(staff, section))
        throw refusal("class.forbidden", "You can address only your own sections.", "Ask an instructor.");
}

/** What a reply answers: the report, or else the raised hand. */
function questionOf(db: ClassDatabase, student: number, report?: string): { message: string; at: number } | null {
    if (report === undefined) return handOf(db, student);
    const found = reportById(db, report);
    if (found?.student !== student) throw notFound("report");
    return found;
}

export const messageHandlers: HandlersOf<typeof messageRoutes> = {
    inbox: (_, { room: { db }, student: { id } }) => ({
        messages: messagesOf(db, id),
        announcements: announcementsFor(db, id),
    }),

    async "send-message"(draft, { room, student, write }) {
        const { db } = room;
        await write(() => {
            if (hasMessage(db, student.id, draft.token)) return;
            const { latest, unread } = messageCounts(db, student.id, "student");
            if (latest === 0 && !handOf(db, student.id))
                throw refusal(
                    "class.bad-request",
                    msg("Nobody has written to you yet."),
                    msg("Raise your hand to ask for help."),
                );
            if (unread >= LIMITS.unreadMessages)
                throw refusal(
                    "class.quota",
                    msg("You have sent {limit} messages that nobody has read yet.", { limit: LIMITS.unreadMessages }),
                    msg("Wait for an answer."),
                );
            addMessage(db, student.id, { ...draft, at: room.now(), staff: null, quote: null });
        });
        room.publishStudent(student.id);
        return { view: room.view(student) };
    },

    async "read-inbox"({ message, announcement }, { room, student, write }) {
        await write(() => {
            markRead(room.db, student.id, "staff", message);
            markAnnouncementsRead(room.db, student.id, announcement);
        });
        return { view: room.view(student) };
    },

    "board/messages": ({ student }, { room }) => ({ messages: messagesOf(room.db, requireStudent(room, student).id) }),

    async "board/read-messages"({ student, message }, { room }) {
        await changeStudent(room, student, () => markRead(room.db, student, "student", message));
        room.publishStudent(student);
        return {};
    },

    async "board/reply"({ student, report, ...draft }, { room, staff }) {
        const { db } = room;
        await changeStudent(room, student, () => {
            if (hasMessage(db, student, draft.token)) return;
            const question = questionOf(db, student, report);
            if (report === undefined) {
                refuseColleaguesHand(db, student, staff);
                claimHand(db, student, staff);
            }
            const isNew = question?.message && !isQuoted(db, student, question.message, question.at);
            const quote = isNew ? question.message : null;
            addMessage(db, student, { ...draft, at: room.now(), staff: staff.name, quote });
        });
        room.publishStudent(student);
        room.live.notify(student);
        return {};
    },

    async "board/claim-hand"({ student, action }, { room, staff }) {
        const { db } = room;
        await changeStudent(room, student, () => {
            if (!handOf(db, student))
                throw refusal(
                    "class.not-found",
                    "This hand is no longer raised.",
                    "You can still write to the student.",
                );
            if (action !== "take-over") refuseColleaguesHand(db, student, staff);
            if (action === "release") setClaim(db, student, null);
            else claimHand(db, student, staff);
        });
        if (action === "take-over") room.live.handOver(student, { staff: staff.id, name: staff.name });
        room.publishStudent(student);
        room.live.notify(student);
        return {};
    },

    "board/announcements": (_, { room, staff }) => ({
        announcements: allAnnouncements(room.db).filter(
            ({ section }) => section === null || mayAddress(staff, section),
        ),
    }),

    async "board/announce"({ section, ...draft }, { room, staff }) {
        const { db } = room;
        requireAudience(staff, section);
        await db.write(() => {
            if (section !== null && !allStudents(db).some(one => one.section === section)) throw notFound("section");
            addAnnouncement(db, { ...draft, section, at: room.now(), staff: staff.name });
        });
        room.live.notifyAll();
        return {};
    },

    async "board/remove-announcement"({ id }, { room, staff }) {
        const found = allAnnouncements(room.db).find(one => one.id === id);
        if (!found) return {};
        requireAudience(staff, found.section);
        await room.db.write(() => removeAnnouncement(room.db, id));
        room.live.notifyAll();
        return {};
    },
};
