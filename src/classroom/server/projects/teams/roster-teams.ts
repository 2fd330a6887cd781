/** A roster's groups only propose teams. Nobody moves until staff confirm them. */
import type { GroupChoice } from "../../../api/teams";
import { isPlaceholder } from "../../../grades/roster/groups";
import type { ClassDatabase } from "../../data/database";
import { allStudents, type Student } from "../../data/students";
import type { ClassRoster } from "../../roster";
import { followSections, moveStudents } from "../data/membership";
import { addTeam, allTeams, relabelTeam } from "../data/teams";
import { planTeams, type Group, type Listed, type PlannedGroup } from "./plan";

interface Row {
    entry: string;
    team: number | null;
    isDecided: number;
}

const rowsOf = (db: ClassDatabase): Map<string, Row> =>
    new Map(
        db
            .all<Row>("SELECT entry, team_id AS team, is_decided AS isDecided FROM roster_teams")
            .map(row => [row.entry, row]),
    );

const saveRow = (db: ClassDatabase, { entry, team, isDecided }: Row): void =>
    void db.run("INSERT OR REPLACE INTO roster_teams VALUES (?, ?, ?)", entry, team, isDecided);

/** How many entries of the roster wait for staff. */
export const countUndecided = (db: ClassDatabase): number =>
    db.get<{ count: number }>("SELECT count(*) AS count FROM roster_teams WHERE NOT is_decided")!.count;

/** The groups that wait for staff, and those that others may be merged into. Throws as `planTeams` does. */
export function planFor(
    db: ClassDatabase,
    roster: ClassRoster | undefined,
    choices: Readonly<Record<string, GroupChoice>> = {},
): PlannedGroup[] {
    const [rows, teams, students] = [rowsOf(db), allTeams(db), allStudents(db)];
    const joined = new Map(students.map(student => [student.entry, student]));
    const listed = [...rows.values()].flatMap(({ entry, team: decided, isDecided }): Listed | [] => {
        const [group, student] = [roster?.groupOf(entry), joined.get(entry)];
        if (!roster || !group) return [];
        // a roster without sections must not merge the groups that they have kept apart
        const section = roster.sectionOf(entry) ?? student?.section ?? teams.find(({ id }) => id === decided)?.section;
        return {
            entry,
            name: student?.name ?? roster.students.get(entry)!.name,
            group,
            section: section ?? null,
            student: student?.id,
            decided,
            isDecided: isDecided === 1,
            team: student ? student.team : decided,
        };
    });
    const entries = new Set<string | null>(listed.map(({ entry }) => entry));
    const others = students.flatMap(({ entry, team }) => (entries.has(entry) ? [] : [team]));
    return planTeams(listed, { teams, others }, choices);
}

export const isOpen = ({ members }: Group): boolean => members.some(({ isDecided }) => !isDecided);

/** Inside a `write`. Projects that have closed by `now` keep their teams. */
export function applyPlan(db: ClassDatabase, plan: readonly PlannedGroup[], now: number): void {
    const made = new Map<Group, number>();
    const moves = new Map<number, number | null>();
    for (const { root, outcome, team, isRenamed, members, moved } of plan.filter(isOpen)) {
        if (team && isRenamed) relabelTeam(db, { ...team, name: root.name });
        if (outcome === "team" && !made.has(root)) made.set(root, team?.id ?? addTeam(db, root));
        const target = made.get(root) ?? null;
        for (const { student } of moved) if (student !== undefined) moves.set(student, target);
        for (const { entry, decided } of members.filter(({ isDecided }) => !isDecided))
            db.run("UPDATE roster_teams SET team_id = ? WHERE entry = ?", outcome === "skip" ? decided : target, entry);
    }
    // it must still see who has been waiting
    moveStudents(db, moves, now);
    for (const { entry } of plan.flatMap(({ members }) => members))
        db.run("UPDATE roster_teams SET is_decided = 1 WHERE entry = ?", entry);
    followSections(db);
}

/**
 * Notes the entries whose group the new roster changes. `joinedBefore`: the students as they were under the old one.
 * Inside a `write`.
 */
export function followRoster(
    db: ClassDatabase,
    { before, roster }: Record<"before" | "roster", ClassRoster | undefined>,
    joinedBefore: readonly Student[],
    now: number,
): void {
    const rows = rowsOf(db);
    const joined = new Map(allStudents(db).map(({ entry, id }) => [entry, joinedBefore.find(one => one.id === id)!]));
    db.run("DELETE FROM roster_teams");
    for (const [entry, { name }] of roster?.students ?? []) {
        // an id that only numbers the rows may have passed to somebody else
        const old = joined.has(entry)
            ? joined.get(entry)!.entry
            : before?.students.get(entry)?.name === name
              ? entry
              : null;
        const [row, group] = [rows.get(old ?? ""), roster!.groupOf(entry)];
        const isSame =
            group === before?.groupOf(old) && [null, before.sectionOf(old)].includes(roster!.sectionOf(entry));
        // a roster without groups, such as a gradebook's export, dissolves no team
        if (row || group)
            saveRow(db, {
                entry,
                team: row?.team ?? null,
                isDecided: group === null ? 1 : isSame ? (row?.isDecided ?? 0) : 0,
            });
    }
    const plan = planFor(db, roster);
    const changing = new Set(
        plan.flatMap(({ root, name, moved, isRenamed }) =>
            moved.length > 0 || isRenamed || isPlaceholder(name) ? root : [],
        ),
    );
    applyPlan(
        db,
        plan.filter(({ root }) => !changing.has(root)),
        now,
    );
}

/** For a student who has just claimed an entry. Inside a `write`. */
export function takeRosterTeam(db: ClassDatabase, { id, entry }: Student): void {
    db.run("UPDATE students SET team_id = (SELECT team_id FROM roster_teams WHERE entry = ?) WHERE id = ?", entry, id);
}

/** After staff have moved the student on the board. Inside a `write`. */
export const setDecided = (db: ClassDatabase, { entry }: Student): void =>
    void db.run("UPDATE roster_teams SET is_decided = 1 WHERE entry = ?", entry);
