/** The pages of a launch, in their order. Their forms have relative actions, which work under any path. */
import { storageName } from "../../../../shared/browser/site";
import type { DrydockError } from "../../../../shared/errors";
import { english } from "../../../../shared/i18n/translate";
import { LAUNCH_KEY, type Launched, type Platform } from "../../../api/lti";
import { markup, type Markup } from "../../../grades/report/markup";
import type { BegunLogin, Login } from "../../../lti/logins";
import type { Target } from "../targets";
import type { Page } from "./document";

const hidden = (name: string, value: string): Markup => markup`<input type="hidden" name="${name}" value="${value}">`;

const status = (text: string): Markup => markup`<p role="status">${text}</p>`;

const placeOf = ({ nonce, storageFrame }: Login, { authorizationUrl }: Platform): object => ({
    key: `drydock.login.${nonce}`,
    frame: storageFrame,
    origin: new URL(authorizationUrl).origin,
});

const LOGIN_FIELDS = ["iss", "client_id", "lti_deployment_id", "login_hint", "lti_message_hint"];

export const loginPage = (login: BegunLogin, platform: Platform, request: URLSearchParams): Page => ({
    title: "Drydock",
    framed: true,
    step: { name: "login", place: placeOf(login, platform), verifier: login.verifier, url: login.url },
    body: markup`${status("Signing you in…")}
<form method="post" action="login" target="_blank" hidden>
${LOGIN_FIELDS.map(name => request.has(name) && hidden(name, request.get(name)!))}
<button>Continue in a new window</button>
</form>`,
});

export const confirmPage = (login: Login, platform: Platform, code: string): Page => ({
    title: "Drydock",
    framed: true,
    step: { name: "confirm", place: placeOf(login, platform) },
    body: markup`${status("Signing you in…")}
<form method="post" action="confirm">${hidden("code", code)}${hidden("verifier", "")}</form>`,
});

interface Offer {
    title: string;
    course: string;
    name: string;
    isStudent: boolean;
    /** undefined: this person is neither student nor staff. */
    code: string | undefined;
    preview: string | undefined;
    problem: string | undefined;
}

const WHAT_IS_SENT = markup`<p class="note">The class server saves your name, results, answers, help used, workspace
files and commands, and in a challenge what you type into programs. Your instructor can read them, so type no real
passwords. Your marks go to this course's gradebook.</p>`;

export function launchPage({ title, course, name, isStudent, code, preview, problem }: Offer): Page {
    const button = markup`<button>${isStudent ? "Open Drydock" : "Open the board"}</button>`;
    return {
        title,
        framed: true,
        step: { name: "offer" },
        body: markup`<p><bdi>${name}</bdi> · <bdi>${course}</bdi></p>
${problem && markup`<p role="alert">${problem}</p>`}
<form method="post" action="open" target="_blank" class="row">
${code && [hidden("code", code), button]}
${!isStudent && preview && markup`<a href="${preview}" target="_blank">Preview</a>`}
</form>
${status(code ? "" : "You are neither a student nor a teacher in this course, so you are not signed in.")}
${isStudent && WHAT_IS_SENT}`,
    };
}

/** `url`: the board, or for `student` the site with a fragment. */
export const openPage = (url: string, student?: Launched): Page => ({
    title: "Drydock",
    framed: false,
    step: { name: "open", url, ...(student && { student, key: storageName(LAUNCH_KEY, new URL(url).pathname) }) },
    body: status("Opening…"),
});

/** `maximum`: of its column in the LMS. */
type Choice = Target & { points: number; maximum: number };

interface Picker {
    choices: readonly Choice[];
    code: string;
    isMultiple: boolean;
    problem: string | undefined;
}

function pointsText({ points, maximum }: Choice): string {
    if (points === 0) return "not graded";
    return `${english("{count} {count, plural, one {point} other {points}}", { count: points })}${maximum === points ? "" : `, scaled to ${maximum}`}`;
}

const choice = (one: Choice, isMultiple: boolean): Markup => markup`<label>
<input ${isMultiple ? markup`type="checkbox"` : markup`type="radio" required`} name="target" value="${one.id}">
<span>${one.kind === "part" && "The whole part: "}<bdi>${one.title}</bdi></span>
<span class="note">${pointsText(one)}${one.isSolutionPublic === true && ", public solution"}</span>
</label>`;

export function pickerPage({ choices, code, isMultiple, problem }: Picker): Page {
    const groups = [...new Set(choices.map(({ group }) => group))].map(
        group => markup`<fieldset><legend><bdi>${group}</bdi></legend>
${choices.filter(one => one.group === group).map(one => choice(one, isMultiple))}</fieldset>`,
    );
    return {
        title: isMultiple ? "Choose lessons, parts or exams" : "Choose a lesson, a part or an exam",
        framed: true,
        body: markup`${problem && markup`<p role="alert">${problem}</p>`}
<form method="post" action="pick">${hidden("code", code)}${groups}
<p class="note">Exams are created on the board, which any Drydock link in this course opens.</p>
<div class="row sticky"><button>${isMultiple ? "Add the links" : "Add the link"}</button>
<button name="cancel" formnovalidate>Cancel</button></div>
</form>`,
    };
}

export const returnPage = (returnUrl: string, token: string): Page => ({
    title: "Drydock",
    framed: true,
    step: { name: "submit" },
    body: markup`${status("Returning to your LMS…")}
<form method="post" action="${returnUrl}">${hidden("JWT", token)}</form>`,
});

export const registeredPage = (): Page => ({
    title: "Drydock is registered",
    framed: true,
    step: { name: "registered" },
    body: status("You can close this page. Activate the tool in your LMS if it is listed as pending."),
});

export const errorPage = ({ message, advice }: DrydockError): Page => ({
    title: "Drydock cannot continue",
    framed: true,
    body: markup`<p role="alert">${message}</p><p>${advice || "Try again later."}</p>`,
});
