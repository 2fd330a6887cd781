/** Forming teams, from the roster or by hand, and confirming their members. */
import { msg } from "../../../../shared/i18n/message";
import type { ResponseOf } from "../../../api/routes";
import type { GroupChoice, teamRoutes } from "../../../api/teams";
import { isPlaceholder } from "../../../grades/roster/groups";
import { publishAssignment, requireStudent } from "../../board/targets";
import { requireVisible } from "../../board/viewer";
import type { Classroom } from "../../classroom";
import type { ClassDatabase } from "../../data/database";
import { allStudents, type Student } from "../../data/students";
import type { HandlersOf } from "../../handlers";
import { notFound, refusal } from "../../refusal";
import { revisionOf } from "../../secrets";
import { closedProjects, confirmStudent, followSections, moveStudents } from "../data/membership";
import { submissionOf } from "../data/submissions";
import { addTeam, allTeams, projectsInUse, relabelTeam, storedTeam, teamOf, unconfirmedIn } from "../data/teams";
import { settingsOf } from "../data/settings";
import type { PlannedGroup } from "./plan";
import { applyPlan, isOpen, planFor, setDecided } from "./roster-teams";

function publishTeams(room: Classroom, students: readonly number[]): void {
    room.publishSettings();
    for (const student of students) room.publishStudent(student);
    for (const lesson of projectsInUse(room.db)) publishAssignment(room, lesson);
}

/** The titles of the projects whose submission would no longer be the student's. */
function submissionsLeft(room: Classroom, student: number, to: number | null): string[] {
    const { db, catalog } = room;
    const closed = closedProjects(db, student, to, room.now());
    return projectsInUse(db)
        .filter(lesson => !closed.includes(lesson) && !settingsOf(db, lesson).isIndividual)
        .filter(lesson => submissionOf(db, teamOf(db, { student, lesson })))
        .map(lesson => catalog.lesson(lesson)?.title ?? lesson);
}

function propose(
    room: Classroom,
    choices: Record<string, GroupChoice>,
): { plan: PlannedGroup[]; shown: ResponseOf<"board/roster-teams"> } {
    const plan = planFor(room.db, room.roster, choices);
    const groups = plan
        .filter(isOpen)
        .map(({ key, name, section, choice, team, isRenamed, similar, members, moved }) => ({
            key,
            name,
            section,
            choice,
            team: team ? { name: team.name, section: team.section } : null,
            isRenamed,
            isPlaceholder: isPlaceholder(name),
            similar: similar.map(({ key, name, section }) => ({ key, name, section })),
            members: members.map(one => ({
                name: one.name,
                from: storedTeam(room.db, one.team)?.name ?? null,
                isMoved: moved.includes(one),
                leaves:
                    moved.includes(one) && one.student !== undefined
                        ? submissionsLeft(room, one.student, team?.id ?? null)
                        : [],
            })),
        }));
    return { plan, shown: { revision: revisionOf(JSON.stringify(groups)), groups } };
}

/** The id of the team of this name for these students. Inside a `write`. */
function teamNamed(db: ClassDatabase, name: string, students: readonly Student[]): number {
    const { team: own, section: first } = students[0]!;
    const section = students.every(one => one.section === first) ? first : null;
    const named = allTeams(db).filter(team => team.name === name);
    const [found, ...others] = named.some(team => team.section === section)
        ? named.filter(team => team.section === section)
        : named.filter(team => team.section === null || section === null);
    if (others.length > 0)
        throw refusal("class.bad-request", `Several teams are called ${name}.`, "Choose one from the list.");
    if (found) return found.id;
    const members = allStudents(db).filter(({ team }) => team === own);
    if (own === null || members.length !== students.length || students.some(({ team }) => team !== own))
        return addTeam(db, { name, section });
    relabelTeam(db, { id: own, name, section });
    return own;
}

export const teamHandlers: HandlersOf<typeof teamRoutes> = {
    "board/roster-teams": ({ choices }, { room }) => propose(room, choices).shown,

    async "board/confirm-teams"({ revision, choices }, { room }) {
        const students = await room.db.write(() => {
            const { plan, shown } = propose(room, choices);
            if (shown.revision !== revision)
                throw refusal("class.outdated", "The teams have changed since you opened them.", "Review them again.");
            applyPlan(room.db, plan, room.now());
            return plan.flatMap(({ members }) => members.flatMap(({ student }) => student ?? []));
        });
        publishTeams(room, students);
        return {};
    },

    async "board/team"({ students: ids, team: name, id, retroactive }, { room }) {
        const { db } = room;
        await db.write(() => {
            const students = [...new Set(ids)].map(one => requireStudent(room, one));
            if (students.length === 0) return;
            if (id !== undefined && !storedTeam(db, id)) throw notFound("team");
            const team = id ?? (name === null ? null : teamNamed(db, name, students));
            moveStudents(db, new Map(ids.map(one => [one, team])), retroactive ? undefined : room.now());
            for (const student of students) {
                setDecided(db, student);
                if (team !== null) confirmStudent(db, student.id, room.now(), retroactive);
            }
            followSections(db);
        });
        publishTeams(room, ids);
        return {};
    },

    async "board/confirm-students"({ students }, { room, staff }) {
        await room.db.write(() => {
            for (const student of students) {
                requireVisible(room.db, staff, student);
                confirmStudent(room.db, requireStudent(room, student).id, room.now());
            }
        });
        publishTeams(room, students);
        return {};
    },

    async "confirm-teammate"({ lesson, teammate }, { room, student, write }) {
        const { db } = room;
        await write(() => {
            const team = teamOf(db, { student: student.id, lesson });
            if (team.members.includes(teammate)) return;
            if (!unconfirmedIn(db, team).includes(teammate))
                throw refusal("class.not-found", msg("This student is not in your team."), msg("Reload the page."));
            confirmStudent(db, teammate, room.now());
        });
        publishTeams(room, [teammate]);
        return {};
    },
};
