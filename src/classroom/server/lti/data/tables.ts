/** A migration. The first three tables are used in the main class's database, the others in that of an LMS's course. */
export const ltiTables = `
    CREATE TABLE lti_key (private_jwk TEXT NOT NULL);
    CREATE TABLE lti_platforms (
        issuer TEXT NOT NULL,
        client_id TEXT NOT NULL,
        -- JSON
        platform TEXT NOT NULL,
        UNIQUE (issuer, client_id)
    );
    CREATE TABLE lti_invitations (hash TEXT PRIMARY KEY, origins TEXT NOT NULL, expires INTEGER NOT NULL);
    CREATE TABLE lti_course (
        issuer TEXT NOT NULL,
        client_id TEXT NOT NULL,
        deployment TEXT NOT NULL,
        context TEXT NOT NULL,
        verified_only INTEGER NOT NULL DEFAULT 0,
        late TEXT NOT NULL DEFAULT 'count',
        roster_url TEXT,
        roster_read_at INTEGER,
        roster_problem TEXT
    );
    CREATE TABLE lti_students (
        user TEXT PRIMARY KEY,
        student INTEGER NOT NULL UNIQUE REFERENCES students ON DELETE CASCADE,
        -- As the LMS last sent it. The instructor may have renamed the student since.
        name TEXT,
        enrolled INTEGER NOT NULL DEFAULT 1
    );
    CREATE TABLE lti_staff (user TEXT PRIMARY KEY, staff INTEGER NOT NULL UNIQUE REFERENCES staff ON DELETE CASCADE);
    CREATE TABLE lti_links (
        id TEXT PRIMARY KEY,
        title TEXT NOT NULL,
        target TEXT NOT NULL,
        line_item TEXT,
        line_items TEXT
    );
    CREATE TABLE lti_grades (
        student INTEGER NOT NULL REFERENCES students ON DELETE CASCADE,
        link TEXT NOT NULL REFERENCES lti_links,
        earned REAL NOT NULL,
        possible REAL NOT NULL,
        complete INTEGER NOT NULL,
        state TEXT NOT NULL,
        reason TEXT,
        -- The timestamp of the last attempt. It only grows.
        tried_at INTEGER,
        failures INTEGER NOT NULL DEFAULT 0,
        retry_at INTEGER NOT NULL DEFAULT 0,
        UNIQUE (student, link)
    );
    CREATE INDEX lti_waiting ON lti_grades (failures, tried_at) WHERE state = 'waiting';
`;
