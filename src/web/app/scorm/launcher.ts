/**
 * The script of a SCORM package's launch page. It opens Drydock in a tab of its own, which has room for the workbench and
 * its own storage, and passes the results from there to the LMS.
 */
import * as v from "valibot";
import { messageOf, textOf, textWithAdviceOf } from "../../../shared/errors";
import { LMS_QUERY } from "../../../shared/browser/profile";
import { bestLanguage } from "../../../shared/i18n/best-language";
import { provideCatalog, t, translate } from "../../../shared/i18n/translate";
import { msg, sentences } from "../../../shared/i18n/message";
import { LmsSession, type ScormApi } from "../../../classroom/scorm/lms";
import { ENVELOPE, fromPage, lmsProfile, packageSchema, type LauncherMessage } from "../../../classroom/scorm/protocol";

/** Translations by language, which write-scorm.ts builds in: the site may be on another origin. */
declare const LAUNCHER_LABELS: Record<string, Record<string, string>>;

const element = (id: string): HTMLElement => document.getElementById(id)!;
const say = (text: string): void => void (element("status").textContent = text);
const explain = (thrown: unknown): string => translate(textWithAdviceOf(thrown));

function introduce(): void {
    const language = bestLanguage(navigator.languages, ["en", ...Object.keys(LAUNCHER_LABELS)]) ?? "en";
    const messages = new Map(Object.entries(LAUNCHER_LABELS[language] ?? {}));
    provideCatalog(() => ({ language, locale: language, messages }));
    document.documentElement.lang = language;
    element("about").textContent = t(
        "The lessons open in a new tab. Keep this page open while you work: it passes your results to the LMS.",
    );
    element("storage").textContent = t(
        "Your files and containers stay in this browser. On another computer you get back your passed steps and points.",
    );
    element("open").textContent = t("Open the lessons");
}

/** The standard's search: up through the frames, then up from the window that opened the top one. */
function findApi(): ScormApi | undefined {
    const above = (from: Window): Window[] => (from.parent === from ? [from] : [from, ...above(from.parent)]);
    const opener = window.top?.opener as Window | null | undefined;
    for (const frame of [...above(window), ...(opener ? above(opener) : [])]) {
        try {
            const { API } = frame as { API?: ScormApi };
            if (API) return API;
        } catch {
            continue; // a frame of another origin
        }
    }
    return undefined;
}

const standing = ({ score, completed }: LmsSession): string =>
    translate(
        sentences(score !== undefined && msg("Your score: {score} %.", { score }), completed && msg("Completed.")),
    );

function launch(): void {
    const { page, lessons } = v.parse(packageSchema, JSON.parse(document.body.dataset.package!));
    const address = new URL(page, location.href);
    const api = findApi();
    if (!api)
        return say(t("No LMS was found. Upload this package to your LMS as a SCORM activity, and open it there."));
    const lms = new LmsSession(api);
    address.searchParams.set(LMS_QUERY, lmsProfile(location.origin, lms.student));
    addEventListener("pagehide", () => lms.finish(), { once: true });
    say(standing(lms));

    let tab: Window | null = null;
    const post = (message: LauncherMessage): void => tab?.postMessage(message, address.origin);
    element("open").hidden = false;
    element("open").addEventListener("click", () => {
        if (tab && !tab.closed) return tab.focus();
        tab = window.open(address);
        if (!tab) say(t("The browser blocked the new tab. Allow pop-ups for this site, then try again."));
    });
    addEventListener("message", ({ source, origin, data }: MessageEvent<unknown>) => {
        const parsed = v.safeParse(fromPage, data);
        if (source !== tab || origin !== address.origin || !parsed.success) return;
        if (parsed.output.kind === "ready")
            return post({ ...ENVELOPE, kind: "start", student: lms.student, lessons, suspendData: lms.suspendData });
        try {
            lms.store(parsed.output);
            say(standing(lms));
            post({ ...ENVELOPE, kind: "stored" });
        } catch (thrown) {
            say(explain(thrown));
            post({ ...ENVELOPE, kind: "stored", error: messageOf(thrown).slice(0, 1000), text: textOf(thrown) });
        }
    });
}

try {
    introduce();
    launch();
} catch (thrown) {
    say(explain(thrown));
}
