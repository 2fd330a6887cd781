/** What the student's page shows of a class, and what can be done in it. */
import type { OwnWork } from "../../../classroom/api/projects";
import type { DrydockError } from "../../../shared/errors";
import type { Readable } from "../../../shared/state/store";
import type { ExpectationResult } from "../../../course/checks/check";
import type { ExamResult } from "../../../classroom/api/exams/model";
import type { StudentLink } from "../../../classroom/api/live/student-link";
import type { Inbox } from "../../../classroom/api/messages";
import type { About, RosterChoice, StudentView } from "../../../classroom/api/model";

export type SyncStatus =
    | { kind: "saved" | "sending" }
    /** The server cannot be reached or cannot save; the page keeps trying. */
    | { kind: "away"; error: DrydockError; unsent: boolean }
    /** The server did not take part of the work. */
    | { kind: "refused"; error: DrydockError }
    /** The student's code was reset, they were deleted, or another class runs at this address. */
    | { kind: "ended"; error: DrydockError };

/** They reject with a DrydockError. */
export interface ExamActions {
    start(exam: string): Promise<void>;
    /** Sends the student's work now, including what is only in the editor. */
    send(): Promise<void>;
    /** Sends the work first, and leaves the exam running if the server cannot take it. */
    finish(exam: string): Promise<void>;
    results(exam: string): Promise<ExamResult[]>;
}

export interface MailActions {
    /** Rejects with a DrydockError. */
    send(draft: { token: string; text: string }): Promise<void>;
    /** For all that the inbox holds now. */
    markRead(): void;
}

export interface Membership {
    name: string;
    personalCode: string;
    /** The student has said that they wrote the code down. */
    codeSaved: boolean;
    /** undefined until the server has responded. */
    view: StudentView | undefined;
    status: SyncStatus;
    exams: ExamActions;
    inbox: Inbox;
    mail: MailActions;
    link: Pick<StudentLink, "sharing" | "presentation">;
}

export interface ClassState {
    /** undefined until the server has responded. */
    about: About | undefined;
    /** undefined: nobody is signed in. */
    member: Membership | undefined;
}

export type JoinAs = { name: string } | { entry: string };

/** Whose the work is that was done in this browser while nobody was signed in. Only "mine" is sent. */
export type GuestWork = "mine" | "not-mine";

export interface CheckReport {
    lesson: string;
    step: string;
    message: string;
    result: ExpectationResult;
}

/** Methods reject with a DrydockError. Signing in or out may reload the page. */
export interface Classroom extends Readable<ClassState> {
    /** Sends nothing about the student. */
    loadAbout(): Promise<About>;
    hasGuestWork(): Promise<boolean>;
    /** The entries that nobody has claimed. */
    roster(joinCode: string): Promise<RosterChoice[]>;
    /** Rejects with "class.name-taken" if a student has that name, unless `isNamesake`. */
    join(joinCode: string, as: JoinAs, work: GuestWork, isNamesake: boolean): Promise<void>;
    resume(personalCode: string, work: GuestWork): Promise<void>;
    confirmCode(): void;
    signOut(): Promise<void>;
    /** The student has this step unfolded. Their time and their raised hand belong to it. */
    showStep(lesson: string, step: string): void;
    /** Raises the hand with a message, or lowers it with null. */
    hand(message: string | null): Promise<void>;
    /** Resolves when the report is stored. It is sent with the rest of the work. */
    report(report: CheckReport): Promise<void>;
    /** For a project, or a lesson with written answers. */
    ownWork(lesson: string): Promise<OwnWork>;
    /** Makes a later push the submission. `cost`: the percentage that the student was shown. */
    submit(lesson: string, commit: string, cost: number): Promise<void>;
    /** `days`: all that are to be spent on the project. */
    spendLateDays(lesson: string, days: number): Promise<void>;
    requestRegrade(lesson: string, step: string, request: string): Promise<void>;
    confirmTeammate(lesson: string, teammate: number): Promise<void>;
    /** A new one, for git on the student's own computer. */
    gitPassword(): Promise<string>;
}
