/** A migration: late days, regrade requests and marking schemes. */
const ofStudent = "student INTEGER NOT NULL REFERENCES students ON DELETE CASCADE";

export const policyTables = `
    ALTER TABLE class ADD COLUMN late_day_budget INTEGER NOT NULL DEFAULT 0;
    ALTER TABLE projects ADD COLUMN most_late_days INTEGER;
    -- null: the default.
    ALTER TABLE projects ADD COLUMN regrade_days INTEGER;
    ALTER TABLE project_releases ADD COLUMN late_days INTEGER NOT NULL DEFAULT 0;
    CREATE TABLE late_days (${ofStudent}, lesson TEXT NOT NULL, days INTEGER NOT NULL, UNIQUE (student, lesson));
    CREATE TABLE regrades (
        ${ofStudent},
        lesson TEXT NOT NULL,
        step TEXT NOT NULL,
        at INTEGER NOT NULL,
        request TEXT NOT NULL,
        -- What the item earned then.
        points REAL NOT NULL,
        answer TEXT,
        UNIQUE (student, lesson, step)
    );
    -- The answers to regrade requests, which go with the score.
    ALTER TABLE lti_grades ADD COLUMN comment TEXT;
    -- Those that have become reusable comments. One that staff remove must not come back.
    CREATE TABLE scheme_comments (lesson TEXT NOT NULL, step TEXT NOT NULL, id TEXT NOT NULL, UNIQUE (lesson, step, id));
`;
