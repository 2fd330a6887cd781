/** A migration for stricter marking. Each part also exempts the marks that the class has already given out. */

const acceptedPasses = `
    -- JSON. The keys of "received" that an instructor has accepted without verification.
    ALTER TABLE work ADD COLUMN accepted TEXT;
    UPDATE work SET accepted = (SELECT json_group_array(key) FROM json_each(received))
        WHERE lesson IN (SELECT value FROM exams, json_each(exams.lessons) WHERE released);
`;

/** Earlier releases recorded no outages. One outage up to the last arrival keeps the student's clock for that work. */
const outages = `
    CREATE TABLE outages (since INTEGER NOT NULL, until INTEGER NOT NULL, grace INTEGER NOT NULL);
    -- When the server was last known to be up.
    ALTER TABLE class ADD COLUMN alive_at INTEGER;
    UPDATE class SET alive_at = (
        SELECT max(at) FROM (
            SELECT value AS at FROM work, json_each(received)
            UNION ALL SELECT changed_at FROM work
            UNION ALL SELECT value ->> 1 FROM recordings, json_each(arrivals)
        )
    );
    INSERT INTO outages SELECT 0, alive_at, 0 FROM class WHERE alive_at IS NOT NULL;
`;

const scores = `
    -- Whether the score rests on verified passes; null until it is next queued, which does not resend it.
    ALTER TABLE lti_grades ADD COLUMN basis TEXT;
    -- 1 while the points are those that 1.1.0 or earlier sent as complete. Those counted refuted steps as done.
    ALTER TABLE lti_grades ADD COLUMN stays_complete INTEGER NOT NULL DEFAULT 0;
    UPDATE lti_grades SET stays_complete = 1 WHERE complete AND state = 'sent';
    -- Version 6 let every unsent score replace a teacher's grade. The LMS may have taken one without responding.
    INSERT INTO lti_scores SELECT student, link, earned, possible, tried_at, state, reason FROM lti_grades
        WHERE state = 'waiting' AND tried_at IS NOT NULL
            AND (student, link) NOT IN (SELECT student, link FROM lti_scores);
    UPDATE lti_grades SET overwrites = 0;
`;

export const markingTables = acceptedPasses + outages + scores;
