/** Releasing marks and withdrawing them, a team at a time. Everything runs inside a `write`. */
import type { ParsedRequest, ResponseOf } from "../../api/routes";
import { daysLate } from "../../grades/marking/assessment";
import { markLesson } from "../../grades/marking/mark";
import { studentsIn } from "../assignments/pins";
import type { CatalogLesson } from "../catalog";
import type { Classroom } from "../classroom";
import type { ClassDatabase } from "../data/database";
import { addMarkEvent } from "../data/mark-events";
import type { Staff } from "../data/staff";
import { studentById } from "../data/students";
import { evidenceOf } from "../evidence";
import { refusal } from "../refusal";
import { assessedWork, teamIn } from "./assessed-work";
import { setLateDays, spentOn } from "./data/late-days";
import { assignedTerms, isLocked, isTeamReleased, release, setResultsSeen, termsOf, withdraw } from "./data/releases";
import { repositoryOf } from "./data/repositories";
import { submissionOf } from "./data/submissions";
import { keysOf, type Team } from "./data/teams";

/** Gives back the late days that the submission did not need. */
function releaseTeam(db: ClassDatabase, team: Team, at: number): void {
    const days = daysLate(submissionOf(db, team)?.at ?? 0, assignedTerms(db, team).due);
    if (days < spentOn(db, team)) {
        setLateDays(db, team, days);
        for (const key of keysOf(team))
            addMarkEvent(db, key, { at, by: null, change: { kind: "late-days", days, isReturn: true } });
    }
    release(db, team, at);
}

function setReleased(room: Classroom, team: Team, released: boolean, { name: by }: Staff): void {
    const [db, at] = [room.db, room.now()];
    if (isTeamReleased(db, team) === released) return;
    if (released) releaseTeam(db, team, at);
    else withdraw(db, team);
    for (const key of keysOf(team)) addMarkEvent(db, key, { at, by, change: { kind: "release", released } });
}

/** "empty": there is nothing to release. */
function readiness(room: Classroom, lesson: CatalogLesson, team: Team): "ready" | "empty" | "held" | "not-due" {
    const { db } = room;
    const { due } = termsOf(db, team);
    if (due !== null && room.repositories.pushes.hasOnTime(repositoryOf(db, team), due, room.now())) return "not-due";
    const { submission, assessment } = assessedWork(db, team.members[0]!, lesson);
    const isHeld = team.members.some(
        student => markLesson(lesson, evidenceOf(db, student, lesson), { late: "count" }).held,
    );
    if (!isHeld && !submission && Object.keys(assessment.marks).length === 0) return "empty";
    // their work may be a draft, and they could still use the results
    if ((due ?? -Infinity) >= room.now()) return "not-due";
    return isHeld ? "held" : "ready";
}

/** First members of teams whose results are about to be replaced. A release would discard the new ones. */
function awaitingTests(room: Classroom, { id }: CatalogLesson): Set<number> {
    const verifying = room.classes.verification?.onBoard(room);
    // tests that cannot start would hold the marks for good
    const queue = verifying?.problem === null ? verifying.queue : [];
    return new Set(queue.flatMap(({ student, lesson }) => (lesson === id ? student : [])));
}

export function releaseMarks(
    room: Classroom,
    lesson: CatalogLesson,
    { released, students }: Omit<ParsedRequest<"board/release">, "lesson">,
    staff: Staff,
): ResponseOf<"board/release"> {
    const { db } = room;
    const named = (students ?? studentsIn(db, lesson.id)).filter(one => studentById(db, one));
    const teams = new Map(named.map(student => teamIn(db, student, lesson)).map(team => [team.members[0], team]));
    const retested = awaitingTests(room, lesson);
    const counts = { released: 0, waiting: 0, notDue: 0 };
    for (const team of teams.values()) {
        const state = readiness(room, lesson, team);
        if (!released || (state === "ready" && !retested.has(team.members[0]!)))
            setReleased(room, team, released, staff);
        const size = team.members.length;
        if (isTeamReleased(db, team)) counts.released += size;
        else if (state !== "empty") {
            counts.waiting += size;
            if (state === "not-due") counts.notDue += size;
        }
    }
    return counts;
}

/**
 * After the team's extension has changed to `due`. One that is still running would be of no use to a team that cannot
 * submit, so it is refused unless staff `reopen` the work.
 */
export function followExtension(
    room: Classroom,
    team: Team,
    { due, reopen }: { due: number | null; reopen: boolean },
    staff: Staff,
): void {
    const { db } = room;
    if (due !== null && due >= room.now() && isLocked(db, team)) {
        if (!reopen)
            throw refusal(
                "class.released",
                "The results have been released, so new work would not count.",
                "Reopen the work with the extension, which withdraws its release.",
            );
        setReleased(room, team, false, staff);
        setResultsSeen(db, team, false);
    } else if (isTeamReleased(db, team)) releaseTeam(db, team, room.now());
}
