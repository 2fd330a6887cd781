/** What git prints after a push: whether it is the submission, and if not, what to do. */
import { english } from "../../../../shared/i18n/translate";
import { commitFiles, isBeyondLimits } from "../../../git/commit-files";
import { daysLate } from "../../../grades/marking/assessment";
import type { ClassDatabase } from "../../data/database";
import { termsOf } from "../data/releases";
import type { Head } from "../data/repositories";
import { costAt, submissionOf, type PushOutcome } from "../data/submissions";
import type { Team } from "../data/teams";
import { MAIN } from "./bare-repository";

const short = (commit: string): string => commit.slice(0, 7);

function standing(db: ClassDatabase, team: Team): string {
    const submission = submissionOf(db, team);
    return submission ? `The submission is still commit ${short(submission.commit)}.` : "Nothing is submitted yet.";
}

function lateness(db: ClassDatabase, team: Team, at: number): string | undefined {
    const [days, cost] = [daysLate(at, termsOf(db, team).due), costAt(db, team, at)];
    if (days === 0) return undefined;
    const late = english("{days} {days, plural, one {day} other {days}} late", { days });
    return `${late}, ${cost > 0 ? `which costs ${cost}% of its points` : "at no cost"}`;
}

/** For a push that moved main. */
export function outcomeNotes(db: ClassDatabase, team: Team, { commit, at }: Head, outcome: PushOutcome): string[] {
    const late = lateness(db, team, at);
    switch (outcome) {
        case "submitted":
            return [`Submitted: commit ${short(commit)} is now the submission.`, ...(late ? [`It is ${late}.`] : [])];
        case "later-day":
            return [
                `Saved, but not submitted: this push is ${late!}.`,
                standing(db, team),
                `To submit commit ${short(commit)} instead, choose it on the project's page.`,
            ];
        case "locked":
            return [
                "Saved, but not submitted: the results have been released.",
                standing(db, team),
                "Only your instructor can change that.",
            ];
    }
}

/** For a push that left main alone. `named`: the refs that it wanted to change. */
export function unsubmittedNotes(db: ClassDatabase, team: Team, named: readonly string[]): string[] {
    if (named.includes(MAIN)) return ["Not submitted: this push did not change main.", standing(db, team)];
    return [
        "Not submitted: only a push to the branch main counts.",
        standing(db, team),
        ...(named.some(ref => ref.startsWith("refs/heads/"))
            ? ["To submit the commit that you are on, run: git push origin HEAD:main"]
            : []),
    ];
}

/** Never rejects, since the push is stored already. */
export async function limitNotes(folder: string, commit: string): Promise<string[]> {
    try {
        await commitFiles(folder, commit);
        return [];
    } catch (thrown) {
        if (!isBeyondLimits(thrown))
            return ["Warning: the server could not check this commit's files against the limits."];
        return [
            `Warning: commit ${short(commit)} cannot be tested or marked. ${thrown.message}`,
            "Remove or rename those files, commit, and push again.",
        ];
    }
}
