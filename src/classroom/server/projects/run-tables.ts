/** A migration: a run's JSON now has what it depended on, in place of the project's version. */
export const runTables = `
    -- Staff have asked for a new run: 'released' if the mark was released when they asked, or else 'unreleased'.
    ALTER TABLE repositories ADD COLUMN run_request TEXT;
    ALTER TABLE runs ADD COLUMN has_reference INTEGER NOT NULL DEFAULT 0;
    ALTER TABLE runs DROP COLUMN version;
`;
