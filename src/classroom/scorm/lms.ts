/** One session with an LMS, through the SCORM 1.2 run-time API. */
import { DrydockError } from "../../shared/errors";
import { msg, type Message } from "../../shared/i18n/message";
import type { Report } from "./protocol";

/** Some LMSs return booleans and numbers where the standard has strings. */
export interface ScormApi {
    LMSInitialize(nothing: ""): unknown;
    LMSGetValue(element: string): string | number | null | undefined;
    LMSSetValue(element: string, value: string): unknown;
    LMSCommit(nothing: ""): unknown;
    LMSFinish(nothing: ""): unknown;
    LMSGetLastError(): string | number;
    LMSGetErrorString(code: string): string;
}

export class LmsSession {
    readonly #began = performance.now();

    /** Throws "scorm.refused". */
    constructor(private readonly api: ScormApi) {
        this.#expect(api.LMSInitialize(""), (reason, code) =>
            msg("The LMS could not start the activity: {reason} (error {code}).", { reason, code }),
        );
        if (this.#get("cmi.core.lesson_status") === "not attempted") this.#set("cmi.core.lesson_status", "incomplete");
        // set now, because a closing tab may not get to it; without it an LMS may drop the suspend data
        this.#set("cmi.core.exit", "suspend");
    }

    get student(): string {
        return this.#get("cmi.core.student_id");
    }

    get suspendData(): string {
        return this.#get("cmi.suspend_data");
    }

    /** undefined: none yet. */
    get score(): number | undefined {
        const score = Number.parseFloat(this.#get("cmi.core.score.raw"));
        return Number.isNaN(score) ? undefined : score;
    }

    get completed(): boolean {
        return ["completed", "passed"].includes(this.#get("cmi.core.lesson_status"));
    }

    /** Never lowers the score or takes a completion back: the course may have changed since. Throws "scorm.refused". */
    store({ suspendData, score, completed }: Report): void {
        this.#set("cmi.suspend_data", suspendData);
        if (score !== undefined && score > (this.score ?? -1)) {
            this.#set("cmi.core.score.min", "0");
            this.#set("cmi.core.score.max", "100");
            this.#set("cmi.core.score.raw", String(score));
        }
        if (completed && !this.completed) this.#set("cmi.core.lesson_status", "completed");
        this.#set("cmi.core.session_time", timespan(performance.now() - this.#began));
        this.#expect(this.api.LMSCommit(""), (reason, code) =>
            msg("The LMS could not save your results: {reason} (error {code}).", { reason, code }),
        );
    }

    finish(): void {
        this.api.LMSSetValue("cmi.core.session_time", timespan(performance.now() - this.#began));
        this.api.LMSFinish("");
    }

    #get(element: string): string {
        return String(this.api.LMSGetValue(element) ?? "");
    }

    #set(element: string, value: string): void {
        this.#expect(this.api.LMSSetValue(element, value), (reason, code) =>
            msg("The LMS could not set {element}: {reason} (error {code}).", { element, reason, code }),
        );
    }

    #expect(result: unknown, failure: (reason: string, code: string) => Message): void {
        if (String(result) === "true") return;
        const code = String(this.api.LMSGetLastError());
        throw new DrydockError(
            "scorm.refused",
            failure(String(this.api.LMSGetErrorString(code)), code),
            msg(
                "Sign in to the LMS again, then open this activity. Your work is saved in this browser and will be reported then.",
            ),
        );
    }
}

/** HH:MM:SS */
function timespan(milliseconds: number): string {
    const seconds = Math.floor(milliseconds / 1000);
    const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
    return parts.map(part => String(part).padStart(2, "0")).join(":");
}
