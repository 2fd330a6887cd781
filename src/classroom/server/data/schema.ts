/** The tables of class.sqlite. Its `user_version` is the number of migrations that it has had. */
import { policyTables } from "../projects/policy-tables";
import { runTables } from "../projects/run-tables";
import { submissionTables } from "../projects/submission-tables";
import { projectTables } from "../projects/tables";
import { assignmentTables } from "../assignments/tables";
import { examTables } from "../exams/tables";
import { announcementTables } from "../help/tables";
import { scoreTables } from "../lti/data/score-tables";
import { ltiTables } from "../lti/data/tables";
import { practiceTables } from "../practice/tables";
import { markTables } from "../verification/tables";
import { accessTables } from "./access-tables";
import { helpTables } from "./help-tables";
import { countedPassesTables } from "./counted-tables";
import { markingTables } from "./marking-tables";

/** "Dock", as the file's `application_id`. */
export const APPLICATION_ID = 0x446f636b;

const ofStudent = "student INTEGER NOT NULL REFERENCES students ON DELETE CASCADE";

/** Append only: a released migration never changes. Times are milliseconds since 1970. */
export const migrations: readonly string[] = [
    `
    CREATE TABLE class (
        id TEXT NOT NULL,
        title TEXT NOT NULL,
        join_code TEXT NOT NULL,
        is_open INTEGER NOT NULL,
        roster_salt TEXT NOT NULL,
        -- The file as the instructor gave it, because the gradebook is this file filled in.
        roster_name TEXT,
        roster BLOB,
        -- 1 if a student was deleted since the file was last rewritten.
        unerased INTEGER NOT NULL DEFAULT 0
    );
    CREATE TABLE instructor_secrets (hash TEXT PRIMARY KEY);
    CREATE TABLE assignments (lesson TEXT PRIMARY KEY, due REAL);
    CREATE TABLE students (
        id INTEGER PRIMARY KEY AUTOINCREMENT,
        name TEXT NOT NULL,
        entry TEXT UNIQUE,
        seed TEXT NOT NULL UNIQUE,
        code_hash TEXT NOT NULL UNIQUE,
        joined_at INTEGER NOT NULL
    );
    CREATE TABLE devices (${ofStudent}, hash TEXT NOT NULL UNIQUE);
    CREATE INDEX devices_by_student ON devices (student);
    CREATE TABLE hands (${ofStudent} UNIQUE, at INTEGER NOT NULL, lesson TEXT, step TEXT, message TEXT NOT NULL);
    CREATE TABLE work (
        ${ofStudent},
        lesson TEXT NOT NULL,
        transcript_bytes INTEGER NOT NULL DEFAULT 0,
        progress_bytes INTEGER NOT NULL DEFAULT 0,
        -- The device whose progress last replaced the saved one without a merge.
        writer TEXT,
        -- JSON. What a page resumes from.
        progress TEXT,
        -- JSON. Every pass and all help ever received: what is graded.
        record TEXT,
        -- JSON. When each pass of the record arrived, by "version/step".
        received TEXT,
        UNIQUE (student, lesson)
    );
    CREATE TABLE files (
        ${ofStudent},
        lesson TEXT NOT NULL,
        path TEXT NOT NULL,
        revision TEXT NOT NULL,
        size INTEGER NOT NULL,
        content BLOB NOT NULL,
        UNIQUE (student, lesson, path)
    );
    CREATE INDEX file_sizes ON files (student, size);
    CREATE TABLE transcript (
        ${ofStudent},
        lesson TEXT NOT NULL,
        at REAL NOT NULL,
        hash TEXT NOT NULL,
        size INTEGER NOT NULL,
        -- Set for a pressed Check that failed.
        failed_step TEXT,
        entry TEXT NOT NULL,
        UNIQUE (student, lesson, at, hash)
    );
    CREATE INDEX failures ON transcript (student, lesson, failed_step, at) WHERE failed_step IS NOT NULL;
    CREATE TABLE recordings (
        ${ofStudent},
        lesson TEXT NOT NULL,
        events INTEGER NOT NULL,
        hash TEXT NOT NULL,
        size INTEGER NOT NULL,
        recording TEXT NOT NULL
    );
    CREATE INDEX recordings_by_work ON recordings (student, lesson);
    CREATE TABLE overrides (
        ${ofStudent},
        lesson TEXT NOT NULL,
        step TEXT NOT NULL,
        passed INTEGER NOT NULL,
        points REAL,
        note TEXT NOT NULL,
        at INTEGER NOT NULL,
        UNIQUE (student, lesson, step)
    );
    CREATE TABLE reports (
        id TEXT PRIMARY KEY,
        ${ofStudent},
        lesson TEXT NOT NULL,
        step TEXT NOT NULL,
        message TEXT NOT NULL,
        at INTEGER NOT NULL,
        resolved INTEGER NOT NULL DEFAULT 0,
        results TEXT NOT NULL
    );
    CREATE INDEX reports_by_student ON reports (student);
    `,
    `
    ALTER TABLE students ADD COLUMN section TEXT;
    CREATE TABLE staff (
        id INTEGER PRIMARY KEY AUTOINCREMENT,
        name TEXT NOT NULL,
        role TEXT NOT NULL,
        -- JSON.
        sections TEXT NOT NULL
    );
    CREATE TABLE staff_links (
        staff INTEGER NOT NULL REFERENCES staff ON DELETE CASCADE,
        hash TEXT NOT NULL UNIQUE,
        expires REAL
    );
    CREATE TABLE section_dues (section TEXT NOT NULL, lesson TEXT NOT NULL, due REAL NOT NULL, UNIQUE (section, lesson));
    CREATE TABLE extensions (${ofStudent}, lesson TEXT NOT NULL, due REAL NOT NULL, UNIQUE (student, lesson));
    CREATE TABLE verdicts (
        ${ofStudent},
        lesson TEXT NOT NULL,
        version INTEGER NOT NULL,
        -- Identifies the passes and recordings that were replayed; null once an instructor has asked for a new replay.
        work TEXT,
        -- JSON, by step.
        verdicts TEXT NOT NULL,
        milliseconds REAL NOT NULL,
        UNIQUE (student, lesson)
    );
    `,
    examTables,
    ltiTables,
    "CREATE TABLE courses (id TEXT PRIMARY KEY, published_at INTEGER NOT NULL, package BLOB NOT NULL);",
    markTables + assignmentTables + accessTables + scoreTables + helpTables,
    practiceTables,
    markingTables + announcementTables,
    projectTables,
    submissionTables + runTables + countedPassesTables + policyTables,
];
