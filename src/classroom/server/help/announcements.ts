/** Announcements to a class or a section. */
import { LIMITS } from "../../api/limits";
import type { Announcement } from "../../api/messages";
import type { ClassDatabase } from "../data/database";
import { refusal } from "../refusal";

/** Oldest first. */
export const allAnnouncements = (db: ClassDatabase): Announcement[] =>
    db.all<Announcement>("SELECT id, at, staff, section, text FROM announcements ORDER BY id");

/** Does nothing if there is one with this token. Throws "class.quota". */
export function addAnnouncement(
    db: ClassDatabase,
    { token, at, staff, section, text }: Omit<Announcement, "id"> & { token: string },
): void {
    const sql = "INSERT OR IGNORE INTO announcements (token, at, staff, section, text) VALUES (?, ?, ?, ?, ?)";
    db.run(sql, token, at, staff, section, text);
    if (db.get<{ count: number }>("SELECT count(*) AS count FROM announcements")!.count > LIMITS.announcements)
        throw refusal(
            "class.quota",
            `A class has at most ${LIMITS.announcements} announcements.`,
            "Remove an old one.",
        );
}

export const removeAnnouncement = (db: ClassDatabase, id: number): void =>
    void db.run("DELETE FROM announcements WHERE id = ?", id);

/** An announcement may be about an exam, so a student who has left the course gets none. */
const FOR_STUDENT = `FROM announcements AS a JOIN students AS s ON a.section IS NULL OR a.section = s.section
    WHERE s.id = ?1 AND NOT EXISTS (SELECT 1 FROM lti_students WHERE student = ?1 AND NOT enrolled)`;

const IS_READ = "EXISTS (SELECT 1 FROM read_announcements WHERE student = ?1 AND announcement = a.id)";

/** Oldest first. */
export const announcementsFor = (db: ClassDatabase, student: number): (Announcement & { isRead: boolean })[] =>
    db
        .all<Announcement & { isRead: number }>(
            `SELECT a.id, a.at, a.staff, a.section, a.text, ${IS_READ} AS isRead ${FOR_STUDENT} ORDER BY a.id`,
            student,
        )
        .map(row => ({ ...row, isRead: row.isRead === 1 }));

/** `latest` is 0 if there is none. */
export const announcementCounts = (
    db: ClassDatabase,
    student: number,
): { latest: number; count: number; unread: number } =>
    db.get(
        `SELECT ifnull(max(a.id), 0) AS latest, count(*) AS count, total(NOT ${IS_READ}) AS unread ${FOR_STUDENT}`,
        student,
    )!;

/** Only those that the student can see now, so another section's are unread after a move. */
export const markAnnouncementsRead = (db: ClassDatabase, student: number, upTo: number): void =>
    void db.run(
        `INSERT OR IGNORE INTO read_announcements SELECT s.id, a.id ${FOR_STUDENT} AND a.id <= ?2`,
        student,
        upTo,
    );
