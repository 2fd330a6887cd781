/** Who works with whom. A student has one team, but a project that has closed keeps the teams that it had. */
import type { Waiting } from "../../../api/model";
import type { ClassDatabase } from "../../data/database";
import type { WorkKey } from "../../data/progress";
import { settingsOf } from "./settings";

/** As staff have formed it, for all projects. */
export interface StoredTeam {
    id: number;
    /** Only a label: two teams may have the same. */
    name: string;
    /** null if its members are in several, or in none. */
    section: string | null;
}

/** Those who share a repository and a mark. */
export interface Team {
    lesson: string;
    /** Both null: the student works alone. */
    id: number | null;
    name: string | null;
    /** In the order in which they joined the class. */
    members: number[];
    /** Why the student cannot work yet. */
    waitsFor?: Waiting;
}

/** An LMS signs its students in, so nobody has to confirm them. */
const IS_CONFIRMED = "(is_confirmed OR students.id IN (SELECT student FROM lti_students))";

export const isConfirmed = (db: ClassDatabase, student: number): boolean =>
    !!db.get(`SELECT 1 FROM students WHERE id = ? AND ${IS_CONFIRMED}`, student);

/** The students with their teams in the lesson ?1. */
const IN_LESSON = `
    SELECT id, iif(former.student IS NULL, students.team_id, former.team_id) AS team, ${IS_CONFIRMED} AS isConfirmed,
        former.student IS NULL AND EXISTS (SELECT 1 FROM roster_teams r WHERE r.entry = students.entry AND NOT is_decided) AS isUndecided
    FROM students LEFT JOIN former_teams former ON former.student = id AND former.lesson = ?1 WHERE NOT is_staff`;

/** Where a student stands in one project. */
export interface Place {
    id: number;
    team: number | null;
    isConfirmed: number;
    /** The roster names a group for them that staff have yet to decide on. */
    isUndecided: number;
}

export const placeOf = (db: ClassDatabase, { student, lesson }: WorkKey): Place | undefined =>
    db.get<Place>(`${IN_LESSON} AND id = ?2`, lesson, student);

const placesIn = (db: ClassDatabase, lesson: string, team: number): Place[] =>
    db.all<Place>(
        `SELECT * FROM (${IN_LESSON} AND id IN (
            SELECT id FROM students WHERE team_id = ?2 UNION SELECT student FROM former_teams WHERE team_id = ?2
        )) WHERE team = ?2 ORDER BY id`,
        lesson,
        team,
    );

export const allTeams = (db: ClassDatabase): StoredTeam[] => db.all("SELECT * FROM teams ORDER BY id");

export const storedTeam = (db: ClassDatabase, id: number | null): StoredTeam | undefined =>
    db.get("SELECT * FROM teams WHERE id = ?", id);

/** Returns its id. */
export const addTeam = (db: ClassDatabase, { name, section }: Omit<StoredTeam, "id">): number =>
    db.get<{ id: number }>("INSERT INTO teams (name, section) VALUES (?, ?) RETURNING id", name, section)!.id;

export const relabelTeam = (db: ClassDatabase, { id, name, section }: StoredTeam): void =>
    void db.run("UPDATE teams SET name = ?, section = ? WHERE id = ?", name, section, id);

export const teamById = (db: ClassDatabase, lesson: string, id: number): Team => ({
    lesson,
    id,
    name: storedTeam(db, id)!.name,
    members: placesIn(db, lesson, id).flatMap(place => (place.isConfirmed ? place.id : [])),
});

/** Those who have claimed a member's name, and reach none of the team's work yet. */
export const unconfirmedIn = (db: ClassDatabase, { lesson, id }: Team): number[] =>
    id === null ? [] : placesIn(db, lesson, id).flatMap(place => (place.isConfirmed ? [] : place.id));

export const alone = ({ student, lesson }: WorkKey): Team => ({ lesson, id: null, name: null, members: [student] });

export function teamOf(db: ClassDatabase, key: WorkKey): Team {
    const place = placeOf(db, key);
    if (!place || settingsOf(db, key.lesson).isIndividual) return alone(key);
    if (place.team !== null && place.isConfirmed) return teamById(db, key.lesson, place.team);
    const waitsFor = place.team !== null ? "confirmation" : place.isUndecided ? "teams" : undefined;
    // work that they began now would be replaced by the team's, but what they have stays theirs until then
    const hasBegun = db.get("SELECT 1 FROM repositories WHERE lesson = ? AND student = ?", key.lesson, key.student);
    return { ...alone(key), ...(waitsFor && !hasBegun && { waitsFor }) };
}

export const keysOf = ({ members, lesson }: Team): WorkKey[] => members.map(student => ({ student, lesson }));

export const projectsInUse = (db: ClassDatabase): string[] =>
    db.all<{ lesson: string }>("SELECT DISTINCT lesson FROM repositories").map(({ lesson }) => lesson);

/** After a student is deleted: their last teammate takes the repository along, and the team's name. */
export function deleteOrphans(db: ClassDatabase, left: readonly Team[]): void {
    for (const { lesson, id } of left)
        if (id !== null && placesIn(db, lesson, id).length === 0)
            db.run("DELETE FROM repositories WHERE lesson = ? AND team_id = ?", lesson, id);
    const uses = ["students", "former_teams", "repositories", "roster_teams"].map(
        table => `NOT EXISTS (SELECT 1 FROM ${table} WHERE team_id = teams.id)`,
    );
    db.run(`DELETE FROM teams WHERE ${uses.join(" AND ")}`);
}
