/** A migration: teams, their repositories, and marks by hand. */
const ofStudent = "student INTEGER NOT NULL REFERENCES students ON DELETE CASCADE";
const ofRepository = "INTEGER NOT NULL REFERENCES repositories ON DELETE CASCADE";

export const projectTables = `
    -- '' if an instructor took them out of theirs; null if nothing has decided it.
    ALTER TABLE students ADD COLUMN team TEXT;
    ALTER TABLE students ADD COLUMN git_hash TEXT;
    -- The team that a student had when the project closed, if they have changed it since.
    CREATE TABLE former_teams (${ofStudent}, lesson TEXT NOT NULL, team TEXT NOT NULL, UNIQUE (student, lesson));
    CREATE TABLE projects (lesson TEXT PRIMARY KEY, late_percent REAL NOT NULL, is_individual INTEGER NOT NULL);
    CREATE TABLE repositories (
        id INTEGER PRIMARY KEY AUTOINCREMENT,
        lesson TEXT NOT NULL,
        -- It has one of these two.
        team TEXT,
        student INTEGER REFERENCES students ON DELETE CASCADE,
        -- The first commit, as input for git fast-import.
        seed BLOB NOT NULL,
        UNIQUE (lesson, team),
        UNIQUE (lesson, student)
    );
    CREATE TABLE pushes (
        id INTEGER PRIMARY KEY AUTOINCREMENT,
        repository ${ofRepository},
        student INTEGER REFERENCES students ON DELETE SET NULL,
        at INTEGER NOT NULL,
        -- The new commit of main; null if the push left main alone.
        head TEXT,
        size INTEGER NOT NULL,
        -- JSON.
        commits TEXT NOT NULL,
        -- As git receive-pack got it.
        request BLOB NOT NULL
    );
    CREATE INDEX pushes_by_repository ON pushes (repository, id, at, head, size);
    CREATE TABLE runs (
        repository ${ofRepository},
        head TEXT NOT NULL,
        -- Of the project; null once an instructor has asked for a new run.
        version INTEGER,
        -- JSON, both.
        fingerprint TEXT NOT NULL,
        run TEXT NOT NULL,
        UNIQUE (repository, head)
    );
    CREATE TABLE similar (repository ${ofRepository}, other ${ofRepository}, UNIQUE (repository, other));
    CREATE TABLE comments (
        id INTEGER PRIMARY KEY AUTOINCREMENT,
        lesson TEXT NOT NULL,
        step TEXT NOT NULL,
        text TEXT NOT NULL,
        deduction REAL NOT NULL
    );
    CREATE TABLE hand_marks (
        -- A new one at each change.
        version INTEGER PRIMARY KEY AUTOINCREMENT,
        -- It has one of these two.
        repository INTEGER REFERENCES repositories ON DELETE CASCADE,
        student INTEGER REFERENCES students ON DELETE CASCADE,
        lesson TEXT NOT NULL,
        step TEXT NOT NULL,
        revision TEXT NOT NULL,
        staff TEXT NOT NULL,
        -- JSON.
        mark TEXT NOT NULL,
        UNIQUE (repository, lesson, step),
        UNIQUE (student, lesson, step)
    );
    CREATE TABLE adjustments (${ofStudent}, lesson TEXT NOT NULL, points REAL NOT NULL, note TEXT NOT NULL, UNIQUE (student, lesson));
    CREATE TABLE releases (${ofStudent}, lesson TEXT NOT NULL, at INTEGER NOT NULL, UNIQUE (student, lesson));
`;
