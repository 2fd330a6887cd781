/** A migration: teams with ids, stored submissions, and releases for each team. */
const ofStudent = "student INTEGER NOT NULL REFERENCES students ON DELETE CASCADE";
const ofRepository = "repository INTEGER NOT NULL REFERENCES repositories ON DELETE CASCADE";

/** Those who are in a team already stay confirmed, so that they keep their marks. */
const teams = `
    CREATE TABLE teams (id INTEGER PRIMARY KEY AUTOINCREMENT, name TEXT NOT NULL, section TEXT);
    INSERT INTO teams (name, section)
        SELECT name, (
            SELECT iif(count(DISTINCT coalesce(section, '')) = 1, min(section), NULL) FROM students WHERE team = named.name
        ) FROM (
            SELECT team AS name FROM students UNION SELECT team FROM former_teams UNION SELECT team FROM repositories
        ) named WHERE name != '' ORDER BY name;

    -- One for each entry of the roster that names a group.
    CREATE TABLE roster_teams (
        entry TEXT PRIMARY KEY,
        -- What staff last made of its group.
        team_id INTEGER REFERENCES teams ON DELETE SET NULL,
        -- 0 if the roster has changed its group since.
        is_decided INTEGER NOT NULL
    );
    INSERT INTO roster_teams
        SELECT entry, teams.id, 1 FROM students LEFT JOIN teams ON teams.name = team WHERE entry NOT NULL AND team NOT NULL;

    ALTER TABLE students ADD COLUMN team_id INTEGER REFERENCES teams;
    -- Staff or a teammate have confirmed that the student is who they say.
    ALTER TABLE students ADD COLUMN is_confirmed INTEGER NOT NULL DEFAULT 0;
    UPDATE students SET
        team_id = (SELECT id FROM teams WHERE teams.name = team),
        is_confirmed = team NOT NULL OR id IN (SELECT student FROM former_teams);
    ALTER TABLE students DROP COLUMN team;
    CREATE INDEX students_by_team ON students (team_id);

    ALTER TABLE former_teams RENAME TO former_teams_9;
    CREATE TABLE former_teams (${ofStudent}, lesson TEXT NOT NULL, team_id INTEGER REFERENCES teams, UNIQUE (student, lesson));
    INSERT INTO former_teams SELECT student, lesson, teams.id FROM former_teams_9 LEFT JOIN teams ON name = team;
    DROP TABLE former_teams_9;
    CREATE INDEX former_by_team ON former_teams (team_id);

    -- The column "team" stays, empty: dropping a constrained column would take a copy of every push.
    ALTER TABLE repositories ADD COLUMN team_id INTEGER REFERENCES teams;
    UPDATE repositories SET team_id = (SELECT id FROM teams WHERE name = team), team = NULL;
    CREATE UNIQUE INDEX repositories_by_team ON repositories (lesson, team_id);
`;

/** Version 9 worked the submission out at each use. What it would have found is stored. */
const submissions = `
    -- Rows are only added. A repository's last one counts.
    CREATE TABLE submissions (
        id INTEGER PRIMARY KEY AUTOINCREMENT,
        ${ofRepository},
        head TEXT NOT NULL,
        -- Of the push.
        at INTEGER NOT NULL,
        chosen_at INTEGER NOT NULL,
        -- One of these two chose it.
        student INTEGER REFERENCES students ON DELETE SET NULL,
        staff TEXT
    );
    CREATE INDEX submissions_by_repository ON submissions (repository, id);
    -- With the terms that the mark was released on.
    CREATE TABLE project_releases (${ofRepository} UNIQUE, at INTEGER NOT NULL, due REAL, late_percent REAL NOT NULL);
    -- A member has read the results of the hidden tests.
    ALTER TABLE repositories ADD COLUMN results_seen INTEGER NOT NULL DEFAULT 0;

    CREATE VIEW members_9 AS
        SELECT r.id AS repository, r.lesson, s.id AS student,
            max(coalesce(section_due.due, assigned.due), coalesce(extension.due, 0)) AS due
        FROM repositories r JOIN students s ON NOT s.is_staff
        LEFT JOIN former_teams former ON former.student = s.id AND former.lesson = r.lesson
        LEFT JOIN assignments assigned ON assigned.lesson = r.lesson
        LEFT JOIN section_dues section_due ON section_due.lesson = assigned.lesson AND section_due.section = s.section
        LEFT JOIN extensions extension ON extension.lesson = r.lesson AND extension.student = s.id
        WHERE r.student = s.id OR r.team_id = iif(former.student IS NULL, s.team_id, former.team_id);
    CREATE TABLE terms_9 AS
        SELECT r.id AS repository, r.lesson, iif(count(due) = count(*), max(due), NULL) AS due, min(released.at) AS released_at
        FROM repositories r LEFT JOIN members_9 member ON member.repository = r.id
        LEFT JOIN releases released ON released.student = member.student AND released.lesson = r.lesson
        GROUP BY r.id;
    INSERT INTO submissions (repository, head, at, chosen_at, student)
        SELECT repository, head, at, at, student FROM (
            SELECT repository, head, at, student,
                row_number() OVER (PARTITION BY repository ORDER BY at <= coalesce(due, at) DESC, id DESC) AS place
            FROM pushes JOIN terms_9 USING (repository) WHERE head NOT NULL AND at <= coalesce(released_at, at)
        ) WHERE place = 1;
    INSERT INTO project_releases
        SELECT repository, released_at, due, coalesce(late_percent, 0) FROM terms_9 LEFT JOIN projects USING (lesson)
        WHERE released_at NOT NULL AND repository IN (SELECT repository FROM submissions);
    UPDATE repositories SET results_seen = 1 WHERE id IN (
        SELECT repository FROM members_9 JOIN mark_events USING (student, lesson) WHERE change ->> 'kind' = 'release'
    );
    DELETE FROM releases WHERE lesson IN (SELECT lesson FROM repositories);
    DROP TABLE terms_9;
    DROP VIEW members_9;
`;

/** A project's marks are now kept for each commit. */
const handMarks = `
    ALTER TABLE hand_marks RENAME TO hand_marks_9;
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
        UNIQUE (repository, lesson, step, revision),
        UNIQUE (student, lesson, step)
    );
    INSERT INTO hand_marks SELECT * FROM hand_marks_9;
    DROP TABLE hand_marks_9;
`;

const operatorsName = ["hand_marks", "mark_events"]
    .map(
        table =>
            `UPDATE ${table} SET staff = 'Instructor' WHERE staff = 'Operator' AND staff NOT IN (SELECT name FROM staff);`,
    )
    .join("");

export const submissionTables = teams + submissions + handMarks + operatorsName;
