/** The page's end of the messages to the launcher that opened it. */
import * as v from "valibot";
import { DrydockError } from "../../../shared/errors";
import { msg, sentences, type Translatable } from "../../../shared/i18n/message";
import { storedText } from "../../../shared/i18n/stored-text";
import {
    ENVELOPE,
    fromLauncher,
    lmsProfile,
    type LauncherMessage,
    type Report,
    type Start,
} from "../../../classroom/scorm/protocol";

export interface LauncherLink {
    start: Start;
    /** One at a time. Rejects with "scorm.not-reported". */
    report(report: Report): Promise<void>;
}

/** Milliseconds. The launcher's tab is in the background, and its commit waits for the LMS's server. */
const PATIENCE = { start: 10_000, stored: 60_000 };

const notReported = (why: Translatable): DrydockError =>
    new DrydockError(
        "scorm.not-reported",
        sentences(msg("Your results are not reaching the LMS."), why),
        msg("Your work is saved in this browser. Open the activity in the LMS again to report it."),
    );

/** Resolves to the first message of the launcher for which `pick` returns a value. */
function hear<T>(
    launcher: Window,
    milliseconds: number,
    pick: (message: LauncherMessage, origin: string) => T | undefined,
): Promise<T> {
    return new Promise((resolve, reject) => {
        const signal = AbortSignal.timeout(milliseconds);
        signal.addEventListener("abort", () =>
            reject(notReported(msg("Its page does not respond.", undefined, "the LMS's page"))),
        );
        const listener = ({ source, origin, data }: MessageEvent<unknown>): void => {
            const parsed = v.safeParse(fromLauncher, data);
            const picked = source === launcher && parsed.success ? pick(parsed.output, origin) : undefined;
            if (picked === undefined) return;
            removeEventListener("message", listener);
            resolve(picked);
        };
        addEventListener("message", listener, { signal });
    });
}

/** `profile`: the one that the page is in. Rejects with "scorm.not-reported". */
export async function linkToLauncher(profile: string): Promise<LauncherLink> {
    const launcher = window.opener as Window | null;
    if (!launcher || launcher.closed)
        throw notReported(msg("This tab is not connected to its page.", undefined, "the LMS's page"));
    const heard = hear(launcher, PATIENCE.start, (start, origin) =>
        start.kind === "start" ? { start, origin } : undefined,
    );
    launcher.postMessage({ ...ENVELOPE, kind: "ready" }, "*");
    const { start, origin } = await heard;
    if (lmsProfile(origin, start.student) !== profile) throw notReported(msg("This tab belongs to another account."));
    return {
        start,
        async report(report) {
            if (launcher.closed) throw notReported(msg("Its page was closed.", undefined, "the LMS's page"));
            const stored = hear(launcher, PATIENCE.stored, (message, from) =>
                message.kind === "stored" && from === origin ? message : undefined,
            );
            launcher.postMessage({ ...ENVELOPE, kind: "report", ...report }, origin);
            const { error, text } = await stored;
            if (error !== undefined) throw notReported(storedText(text, error));
        },
    };
}
