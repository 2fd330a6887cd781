/** A migration of class.sqlite. */
export const examTables = `
    CREATE TABLE exams (
        id TEXT PRIMARY KEY,
        title TEXT NOT NULL,
        -- JSON. The ids of its challenges, in order.
        lessons TEXT NOT NULL,
        opens REAL NOT NULL,
        closes REAL NOT NULL,
        minutes INTEGER NOT NULL,
        released INTEGER NOT NULL DEFAULT 0,
        -- When the server was last known to be up. Kept current while an attempt is running.
        alive_at INTEGER NOT NULL DEFAULT 0
    );
    CREATE TABLE exam_students (
        exam TEXT NOT NULL REFERENCES exams ON DELETE CASCADE,
        student INTEGER NOT NULL REFERENCES students ON DELETE CASCADE,
        extra_minutes INTEGER NOT NULL DEFAULT 0,
        started_at INTEGER,
        finished_at INTEGER,
        saved_at INTEGER,
        -- Milliseconds for which the server was down during the attempt.
        outage INTEGER NOT NULL DEFAULT 0,
        UNIQUE (exam, student)
    );
`;
