/** The pages that the preview shows in place of the guest's. */
import { msg, type Translatable } from "../../../shared/i18n/message";
import { inEnglish, locale, translate } from "../../../shared/i18n/translate";
import type { PageTranslation } from "../protocol";
import { portAdvice, type Publisher } from "./port-advice";
import { bodyOf, htmlOf, partsOf, type OwnPage, type WordedPage } from "./template";
import { failedPage, TRY_AGAIN, workerPages } from "./worker-pages";

export type { OwnPage };

export const pages = {
    noListener: (port: number, retry: boolean, publisher: Publisher = "docker"): OwnPage => ({
        status: 502,
        title: msg("Nothing is responding on port {port} yet", { port }),
        message: msg("No process in the machine is listening on port {port}.", { port }),
        advice: portAdvice[publisher].noListener(port),
        ...(retry ? { retry: 3 } : {}),
    }),
    /** Docker's proxy accepts the connection and drops it when nothing in the container accepts it. */
    notReady: (port: number, retry: boolean, publisher: Publisher = "docker"): OwnPage => ({
        status: 502,
        title: msg("The app on port {port} is not responding yet", { port }),
        message: msg(
            "Port {port} is published, but the connection closed without a response. The app may still be starting.",
            { port },
        ),
        advice: portAdvice[publisher].notReady(port),
        ...(retry ? { retry: 3 } : {}),
    }),
    brokenAnswer: (port: number, reason: Translatable, publisher: Publisher = "docker"): OwnPage => ({
        status: 502,
        title: msg("The response from port {port} is not valid", { port }),
        message: msg("Something is listening on port {port}, but its response could not be read: {reason}", {
            port,
            reason,
        }),
        advice: [
            msg("A program that has just started may not be ready yet."),
            msg("`{command}` shows what the program printed about the request.", {
                command: portAdvice[publisher].logs,
            }),
            msg("The program must speak HTTP. A database, for example, does not."),
        ],
    }),
    silent: (port: number, seconds: number, publisher: Publisher = "docker"): OwnPage => ({
        status: 504,
        title: msg("Port {port} is not responding", { port }),
        message: msg("The app on port {port} accepted the request but did not respond within {seconds} s.", {
            port,
            seconds,
        }),
        advice: [
            msg("`{command}` shows what it has done so far.", { command: portAdvice[publisher].logs }),
            portAdvice[publisher].busy,
        ],
    }),
    outside: (host: string): OwnPage => ({
        status: 502,
        title: msg("This link leads out of the machine"),
        message: msg("The link goes to {host}. The preview shows only what runs in the machine.", { host }),
        advice: [msg("Go back, or type a path in the address bar.")],
    }),
    tooManyRedirects: (port: number): OwnPage => ({
        status: 502,
        title: msg("Too many redirects"),
        message: msg("The page on port {port} keeps redirecting.", { port }),
        advice: [msg("`curl -i` shows where a response redirects to, in its Location header.")],
    }),
    tooLarge: (mebibytes: number): OwnPage => ({
        status: 502,
        title: msg("This response is too large for the preview"),
        message: msg("The preview shows or downloads at most {mebibytes} MiB at once.", { mebibytes }),
        advice: [msg("Use `curl` in the terminal.")],
    }),
    blockedNavigation: (): OwnPage => ({
        status: 502,
        title: msg("The preview blocked a navigation"),
        message: msg(
            "A script tried to load another page in a way that the preview cannot follow, for example from `eval`.",
        ),
        advice: [msg("Type the path in the address bar.")],
    }),
    flooded: (): OwnPage => ({
        status: 429,
        title: msg("The preview stopped this page"),
        message: msg("The page sent thousands of messages without a pause."),
        advice: [msg("Look for an endless loop that sets cookies or changes the address.")],
    }),
    noRunner: (): OwnPage => ({
        status: 503,
        title: msg("The preview could not start"),
        message: msg("Its files could not be loaded from the server."),
        advice: [msg("Check the connection, then press Reload above.")],
        withoutLink: true,
    }),
    failed: failedPage<Translatable>,
};

const worded = (page: OwnPage, say: (text: Translatable) => string, language: string): WordedPage => ({
    ...page,
    title: say(page.title),
    message: say(page.message),
    advice: page.advice.map(say),
    language,
    tryAgain: say(TRY_AGAIN),
    triesAgain:
        page.retry === undefined
            ? undefined
            : say(
                  msg("This page tries again every {seconds, plural, one {second} other {# seconds}}.", {
                      seconds: page.retry,
                  }),
              ),
});

const translated = (page: OwnPage): WordedPage => worded(page, translate, locale());

/** In the reader's language. `colorScheme`: as in CSS. */
export const pageHtml = (page: OwnPage, colorScheme?: string): string => htmlOf(translated(page), colorScheme);

/** Status, headers and body of an own page. What a program requested is answered in English. */
export const pageParts = (page: OwnPage, navigation: boolean, colorScheme?: string): ReturnType<typeof partsOf> =>
    partsOf(navigation ? translated(page) : worded(page, inEnglish, "en"), navigation, colorScheme);

export const workerPageTranslations = (): PageTranslation[] =>
    Object.values(workerPages).map(page => {
        const words = translated(page);
        return { name: page.name, language: words.language, title: words.title, body: bodyOf(words) };
    });
