/**
 * Who may do what. It is written out here, and must never be derived from the routes' declarations.
 *
 *     Y  allowed      x  known to the class, but refused (403)      .  unknown to the class (401), or gets nothing
 *
 * The columns are the `ROLES` of people.ts:
 *
 *     anyone  ·  student, who has left, of another class  ·  assistant, of another section, removed staff  ·
 *     instructor, of another class  ·  operator
 */
import { randomToken } from "../../../../../src/classroom/api/codes";
import { FIRST, midterm, MINUTE, SECOND } from "../../../../class/exam-course";
import { PORTS as lesson, REPAIR } from "../../../../class/small-site";
import { START } from "../test-class";
import type { Scene } from "./people";

/** `status`: what those who are allowed get, if not 200: the class lacks what the request is about. */
export type Row = [rights: string, route: string, body?: object | (() => object), status?: number];

/** The POST routes below /class/, in an order in which no request changes the outcome of a later one. */
export function classRoutes({ room, access, lms, exam, released, bo, report, published, tam }: Scene): Row[] {
    const { joinCode } = access;
    const { student } = bo.view;
    const work = { student, lesson };
    const item = { lesson, step: "port" };
    const recording = { seed: bo.view.seed, version: 1, events: [] };
    const times = { opens: START, closes: START + 120 * MINUTE, minutes: 60 };
    const problem = { step: "write", message: "", results: [] };
    const draft = { token: randomToken(), text: "Hello" };
    const announce = (): number => {
        const sql = "INSERT INTO announcements (token, at, staff, text) VALUES (?, 0, 'Teacher', 'Hello') RETURNING id";
        return room.db.get<{ id: number }>(sql, randomToken())!.id;
    };
    return [
        // the code in the request decides
        ["Y YYY YYY YY Y", "roster", { joinCode }],
        ["Y YYY YYY YY Y", "join", () => ({ joinCode, token: randomToken(), as: { name: "New" } })],
        ["Y YYY YYY YY Y", "resume", () => ({ personalCode: bo.personalCode, token: randomToken() })],

        [". YY. ... .. .", "presence", { place: null, visible: true }],
        [". YY. ... .. .", "overview"],
        [". YY. ... .. .", "hand", { hand: null }],
        [". YY. ... .. .", "load", { lesson }],
        [". YY. ... .. .", "files", { lesson, paths: ["a"] }],
        [". YY. ... .. .", "save", { lesson }],
        [". YY. ... .. .", "recording", { lesson: REPAIR, recording }],
        [". YY. ... .. .", "report", () => ({ id: randomToken(), lesson, ...problem })],
        [". YY. ... .. .", "practice", { entries: [], cursor: null }],
        [". YY. ... .. .", "inbox"],
        [". YY. ... .. .", "send-message", draft, 400],
        [". YY. ... .. .", "read-inbox", { message: 0, announcement: 0 }],
        [". YY. ... .. .", "live"],
        // git's own requests are in ../projects/git.test.ts
        [". YY. ... .. .", "git-password"],
        [". YY. ... .. .", "own-work", { lesson }, 404],
        [". YY. ... .. .", "submit", { lesson, commit: "", cost: 0 }, 404],
        [". YY. ... .. .", "spend-late-days", { lesson, days: 0 }, 404],
        [". YY. ... .. .", "request-regrade", { lesson, step: item.step, request: "Look again" }, 404],
        [". YY. ... .. .", "confirm-teammate", { lesson, teammate: 999 }, 404],
        // a gateway serves all classes, and gets the caller's own owner
        [". Y.Y ... .. .", "sandboxOwner"],

        [". Yx. ... .. .", "exam/start", { exam }],
        [". Yx. ... .. .", "exam/files"],
        [". Yx. ... .. .", "load", { lesson: FIRST }],
        [". Yx. ... .. .", "files", { lesson: FIRST, paths: ["a"] }],
        [". Yx. ... .. .", "save", { lesson: FIRST }],
        [". Yx. ... .. .", "recording", { lesson: FIRST, recording }],
        [". Yx. ... .. .", "report", () => ({ id: randomToken(), lesson: FIRST, ...problem })],
        [". Yx. ... .. .", "exam/finish", { exam }],
        [". Yx. ... .. .", "exam/results", { exam: released }],

        [". ... YY. Y. Y", "board/feed"],
        [". ... YY. Y. Y", "board/predictions", { lesson }],
        [". ... YY. Y. Y", "board/exams"],
        [". ... Yx. Y. Y", "board/load", work],
        [". ... Yx. Y. Y", "board/files", { ...work, paths: ["a"] }],
        [". ... Yx. Y. Y", "board/mark-history", work],
        [". ... Yx. Y. Y", "board/lower-hand", { student }],
        [". ... Yx. Y. Y", "board/resolve-report", { report, resolved: true }],
        [". ... Yx. Y. Y", "board/restart-sandbox", { student }],
        [". ... Yx. Y. Y", "board/messages", { student }],
        [". ... Yx. Y. Y", "board/read-messages", { student, message: 0 }],
        [". ... Yx. Y. Y", "board/reply", { student, ...draft }],
        [". ... Yx. Y. Y", "board/claim-hand", { student, action: "claim" }, 404],
        [". ... Yx. Y. Y", "board/watch", { student }],
        [". ... xx. Y. Y", "board/present"],
        [". ... YY. Y. Y", "board/announcements"],
        [". ... Yx. Y. Y", "board/announce", { section: null, ...draft }],
        [". ... Yx. Y. Y", "board/remove-announcement", () => ({ id: announce() })],
        [". ... YY. Y. Y", "board/marking", item, 404],
        [". ... YY. Y. Y", "board/add-comment", { ...item, text: "Short", deduction: 1 }, 404],
        [". ... Yx. Y. Y", "board/submitted", work, 404],
        [". ... Yx. Y. Y", "board/submitted-file", { ...work, path: "a" }, 404],
        [". ... Yx. Y. Y", "board/mark-item", { ...work, ...item, revision: "", version: 0, mark: null }, 404],
        [". ... Yx. Y. Y", "board/answer-regrade", { ...work, ...item, answer: "It stands" }, 404],
        // each gets the figures of the students whom they may see
        [". ... YY. Y. Y", "board/practice"],
        [". ... YY. Y. Y", "board/statistics", { lesson }],
        [". ... YY. Y. Y", "board/statistics-csv", { lesson }],

        [". ... xx. Y. Y", "board/override", { ...work, step: "port", override: null }],
        [". ... xx. Y. Y", "board/decide-copy", { ...work, decision: "accepted" }, 400],
        [". ... xx. Y. Y", "board/verify-again", { lesson: REPAIR }, 400],
        [". ... xx. Y. Y", "board/change-comment", { id: 1, comment: null }, 404],
        [". ... xx. Y. Y", "board/project-settings", { lesson, latePercent: 10, isIndividual: false }, 404],
        [". ... xx. Y. Y", "board/adjust-member", { ...work, adjustment: null }, 404],
        [". ... xx. Y. Y", "board/release", { lesson, released: true }, 404],
        [". ... xx. Y. Y", "board/team", { students: [student], team: "Red" }],
        [". ... xx. Y. Y", "board/roster-teams"],
        [". ... xx. Y. Y", "board/confirm-teams", { revision: "" }, 409],
        [". ... Yx. Y. Y", "board/confirm-students", { students: [student] }],
        [". ... xx. Y. Y", "board/choose-submission", { ...work, commit: "" }, 404],
        [". ... xx. Y. Y", "board/assign", { lesson, due: START }],
        [". ... xx. Y. Y", "board/section-due", { section: "Monday", lesson, due: null }],
        [". ... xx. Y. Y", "board/extension", { ...work, due: START + 1 }],
        [". ... xx. Y. Y", "board/unassign", { lesson }],
        [". ... xx. Y. Y", "board/gradebook", { lessons: [lesson] }],
        [". ... xx. Y. Y", "board/gradebook-file", { lessons: [lesson] }],
        [". ... xx. Y. Y", "board/roster-columns", {}, 400],
        [". ... xx. Y. Y", "board/hand-ins", { student }],

        [". ... xx. Y. Y", "board/courses"],
        [". ... xx. Y. Y", "board/publish-course", { content: published }],
        [". ... xx. Y. Y", "board/remove-course", { id: "none" }],
        [". ... xx. Y. Y", "board/course-changes"],
        [". ... xx. Y. Y", "board/accept-course-change", { id: "lesson:no/such", revision: "1" }, 404],

        [". ... xx. Y. Y", "board/save-exam", { id: exam, title: "Midterm", lessons: [FIRST, SECOND], ...times }],
        [". ... xx. Y. Y", "board/extra-time", { exam, student, minutes: 5 }],
        [". ... xx. Y. Y", "board/reopen-exam", { exam, student }],
        [". ... xx. Y. Y", "board/accept-unverified", { lesson: FIRST, student, accepted: true }],
        [". ... xx. Y. Y", "board/release-exam", { exam, released: false }],
        [". ... xx. Y. Y", "board/delete-exam", { exam: "f".repeat(16) }, 404],

        [". ... xx. Y. Y", "board/joining", { open: true }],
        [". ... xx. Y. Y", "board/section", { students: [student], section: null }],
        [". ... xx. Y. Y", "board/rename", { student, name: "Bob" }],
        [". ... xx. Y. Y", "board/reset-code", { student }],
        [". ... xx. Y. Y", "board/list-as-student", { student }],
        [". ... xx. Y. Y", "board/delete-student", { student }],
        [". ... xx. Y. Y", "board/staff"],
        [". ... xx. Y. Y", "board/add-staff", { name: "New", role: "instructor", sections: [] }],
        [". ... xx. Y. Y", "board/change-staff", tam],
        [". ... xx. Y. Y", "board/readmit-staff", { id: tam.id }],
        [". ... xx. Y. Y", "board/remove-staff", { id: 99 }],

        [". ... xx. Y. Y", "board/lms/course"],
        [". ... xx. Y. Y", "board/lms/policy", { verifiedOnly: false, late: "count" }],
        [". ... xx. Y. Y", "board/lms/resend", { all: false }],
        [". ... xx. Y. Y", "board/lms/read-roster"],
        [". ... xx. Y. Y", "board/lms/link-grading", { link: "link", grading: "points" }],
        [". ... xx. Y. Y", "board/lms/remove-link", { link: "none" }, 404],

        [". ... xx. x. Y", "board/backup"],
        [". ... xx. x. Y", "board/exam-grants"],
        [". ... xx. x. Y", "board/grant-exam-course", { class: access.id, course: midterm.id, granted: true }],
        [". ... xx. x. Y", "board/lms/server"],
        [". ... xx. x. Y", "board/lms/save-platform", lms.registration],
        [". ... xx. x. Y", "board/lms/remove-platform", { issuer: "none", clientId: "none" }],
        [". ... xx. x. Y", "board/lms/invite", { origins: [lms.origin] }],

        [". YY. ... .. .", "sign-out"],
    ];
}

/** With each role's credential, and nothing else. */
export const OTHER_ROUTES: Row[] = [
    ["Y YYY YYY YY Y", "GET class/about"],
    ["Y YYY YYY YY Y", "GET class/health"],
    ["Y YYY YYY YY Y", "GET lti/jwks"],
    ["Y YYY YYY YY Y", "GET lti/login"],
    ["Y YYY YYY YY Y", "POST lti/login"],
    // these take only what an LMS has signed, a launch's code, or an invitation
    ["x xxx xxx xx x", "POST lti/launch"],
    ["x xxx xxx xx x", "POST lti/confirm"],
    ["x xxx xxx xx x", "POST lti/open"],
    ["x xxx xxx xx x", "POST lti/pick"],
    ["x xxx xxx xx x", "GET lti/register"],
    // lessons are public, including those that a class has published
    ["Y YYY YYY YY Y", "GET config.json"],
    ["Y YYY YYY YY Y", "GET lessons/index.json"],
    ["Y YYY YYY YY Y", "GET courses/tiny/index.json"],
    [". ... ... .. .", "GET courses/midterm/index.json"],
    [". ... ... .. .", "GET courses/midterm--exam/index.json"],
    [". ... ... .. .", "GET courses/midterm--exam/tasks/first.json"],
];

/** A WebSocket takes only a ticket from "live", "board/watch" or "board/present", never the credential itself. */
export const LIVE_SOCKET = ". ... ... .. .";

export const SANDBOX = ". Y.Y ... .. .";

/** What each role's own launch from the LMS gets in this class. */
export const LAUNCHES = {
    "signs in as a student": ". Y.. ... .. .",
    "opens the board": ". ... YY. Y. .",
    "opens the picker": ". ... YY. Y. .",
};
