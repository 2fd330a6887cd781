/** What a student is told of their projects and of their released marks. */
import type { Feedback } from "../../api/feedback";
import type { ProjectStatus } from "../../api/model";
import type { OwnWork } from "../../api/projects";
import { DAY, daysLate, needsStaff } from "../../grades/marking/assessment";
import { feedbackOf } from "../../grades/marking/feedback";
import { markLesson } from "../../grades/marking/mark";
import type { CatalogLesson } from "../catalog";
import type { ClassDatabase } from "../data/database";
import { studentById } from "../data/students";
import { evidenceOf } from "../evidence";
import { latePolicyOf } from "../lti/data/course";
import { assessedWork, teamIn } from "./assessed-work";
import { lateDaysOf } from "./data/late-days";
import { regradesOf } from "./data/regrades";
import { isLocked, isTeamReleased, releasedAt, termsOf } from "./data/releases";
import { settingsOf } from "./data/settings";
import { costAt, laterHeads, outcomeAt, submissionOf, type Choice } from "./data/submissions";
import { unconfirmedIn, type Team } from "./data/teams";

/** null if the student was deleted. */
export const chooserOf = (db: ClassDatabase, { staff, student }: Choice): string | null =>
    staff ?? studentById(db, student ?? 0)?.name ?? null;

/** null until it is released, and while it is held. */
export function feedbackFor(db: ClassDatabase, student: number, lesson: CatalogLesson): Feedback | null {
    if (!needsStaff(lesson) || !isTeamReleased(db, teamIn(db, student, lesson))) return null;
    const mark = markLesson(lesson, evidenceOf(db, student, lesson), { late: latePolicyOf(db) });
    return mark.held ? null : feedbackOf(lesson, mark, assessedWork(db, student, lesson));
}

export function disputableIn(db: ClassDatabase, team: Team, lesson: CatalogLesson, now: number): OwnWork["disputable"] {
    const until = (releasedAt(db, team) ?? -Infinity) + settingsOf(db, lesson.id).regradeDays * DAY;
    if (until <= now) return null;
    const disputed = regradesOf(db, team);
    return {
        until,
        items: lesson.steps.flatMap(({ id, manual }) => ((lesson.project ?? manual) && !disputed.has(id) ? id : [])),
    };
}

export function projectStatus(db: ClassDatabase, team: Team): ProjectStatus {
    const submission = submissionOf(db, team);
    return {
        lesson: team.lesson,
        due: termsOf(db, team).due,
        submission: submission ? { commit: submission.commit, at: submission.at, daysLate: submission.daysLate } : null,
        hasLaterPush: submission !== undefined && laterHeads(db, submission).length > 0,
        isLocked: isLocked(db, team),
        waitsFor: team.waitsFor ?? null,
        unconfirmed: unconfirmedIn(db, team).map(student => ({ student, name: studentById(db, student)!.name })),
    };
}

export function repositoryFor(
    db: ClassDatabase,
    student: number,
    team: Team,
    now: number,
): NonNullable<OwnWork["repository"]> {
    const { lesson: _, ...status } = projectStatus(db, team);
    const [submission, { due, latePercent }] = [submissionOf(db, team), termsOf(db, team)];
    const later = submission && !status.isLocked ? laterHeads(db, submission).at(-1) : undefined;
    const lateDays = lateDaysOf(db, student, team);
    const { lateDayBudget, mostLateDays } = settingsOf(db, team.lesson);
    const isOffered = due !== null && lateDayBudget > 0 && mostLateDays !== 0;
    return {
        ...status,
        team: team.name,
        members: team.members.map(member => studentById(db, member)!.name),
        latePercent,
        lateDays: isOffered || lateDays.spent > 0 ? lateDays : null,
        chosenBy: submission ? chooserOf(db, submission) : null,
        cost: submission ? costAt(db, team, submission.at) : 0,
        offer: later ? { ...later, daysLate: daysLate(later.at, due), cost: costAt(db, team, later.at) } : null,
        nextPush: { outcome: outcomeAt(db, team, now), daysLate: daysLate(now, due), cost: costAt(db, team, now) },
    };
}
