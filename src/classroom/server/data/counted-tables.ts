/** A migration. Up to 1.2.0 every reported pass outside exams counted, and those marks must stay. */
export const countedPassesTables = `
    -- JSON. The keys of "received" that arrived before the class held unverified passes.
    ALTER TABLE work ADD COLUMN counted TEXT;
    UPDATE work SET counted = (SELECT json_group_array(key) FROM json_each(received))
        WHERE received != '{}' AND lesson NOT LIKE '@%--exam/%';
    -- 1 while the server runs with --no-verify.
    ALTER TABLE class ADD COLUMN counts_unverified INTEGER NOT NULL DEFAULT 0;
`;
