/** A migration. */
export const announcementTables = `
    -- The announcements that each student has seen.
    CREATE TABLE read_announcements (
        student INTEGER NOT NULL REFERENCES students ON DELETE CASCADE,
        announcement INTEGER NOT NULL REFERENCES announcements ON DELETE CASCADE,
        PRIMARY KEY (student, announcement)
    ) WITHOUT ROWID;
    INSERT INTO read_announcements SELECT s.id, a.id FROM students AS s JOIN announcements AS a
        ON a.id <= s.read_announcement AND (a.section IS NULL OR a.section = s.section);
    ALTER TABLE students DROP COLUMN read_announcement;
`;
