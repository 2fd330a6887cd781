/** Which commit is marked. It is stored when somebody chooses it, and only another choice changes it. */
import { daysLate, latePenalty } from "../../../grades/marking/assessment";
import type { ClassDatabase } from "../../data/database";
import { latePolicyOf } from "../../lti/data/course";
import { isLocked, termsOf } from "./releases";
import { headsOf, repositoryOf, teamOfRepository, type Head } from "./repositories";
import type { Team } from "./teams";

/** `student` is null if staff chose it, or if they were deleted. */
export interface Choice extends Head {
    chosenAt: number;
    student: number | null;
    staff: string | null;
}

export interface Submission extends Choice {
    repository: number;
    /** By the team's due date. */
    daysLate: number;
}

const CHOICES =
    "SELECT head AS 'commit', at, chosen_at AS chosenAt, student, staff FROM submissions WHERE repository = ?";

/** Oldest first. */
export const choicesOf = (db: ClassDatabase, team: Team): Choice[] =>
    db.all(`${CHOICES} ORDER BY id`, repositoryOf(db, team) ?? null);

export function submissionOf(db: ClassDatabase, team: Team): Submission | undefined {
    const repository = repositoryOf(db, team);
    const choice =
        repository === undefined ? undefined : db.get<Choice>(`${CHOICES} ORDER BY id DESC LIMIT 1`, repository);
    return choice && { ...choice, repository: repository!, daysLate: daysLate(choice.at, termsOf(db, team).due) };
}

export function choose(db: ClassDatabase, repository: number, { commit, at, chosenAt, student, staff }: Choice): void {
    db.run("INSERT INTO submissions VALUES (NULL, ?, ?, ?, ?, ?, ?)", repository, commit, at, chosenAt, student, staff);
}

/** The pushes to main after the submission's, oldest first. */
export function laterHeads(db: ClassDatabase, { repository, commit }: Submission): Head[] {
    const heads = headsOf(db, repository);
    return heads.slice(heads.findLastIndex(head => head.commit === commit) + 1);
}

/** The percent of its points that work pushed at this time loses. An LMS's policy may drop late work whole. */
export function costAt(db: ClassDatabase, team: Team, at: number): number {
    const terms = termsOf(db, team);
    return latePolicyOf(db) !== "count" && daysLate(at, terms.due) > 0 ? 100 : latePenalty(at, terms);
}

/** "later-day": it would add a late day, so the team must choose it. "locked": only staff can. */
export type PushOutcome = "submitted" | "later-day" | "locked";

/** What becomes of a push to main that begins at this time. */
export function outcomeAt(db: ClassDatabase, team: Team, at: number): PushOutcome {
    if (isLocked(db, team)) return "locked";
    const before = submissionOf(db, team);
    return before && daysLate(at, termsOf(db, team).due) > before.daysLate ? "later-day" : "submitted";
}

/** In the `write` that stores a push to main. */
export function submitPush(db: ClassDatabase, repository: number, push: Head & { student: number }): PushOutcome {
    const outcome = outcomeAt(db, teamOfRepository(db, repository)!, push.at);
    if (outcome === "submitted") choose(db, repository, { ...push, chosenAt: push.at, staff: null });
    return outcome;
}
