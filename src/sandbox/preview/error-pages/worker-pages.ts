/**
 * The pages that the service worker makes. It has no catalog and no message library, so it shows the ids, and these
 * messages can have no placeholders. In the preview's frame, the bridge frame then puts in the page's translation.
 */
import { msg, type Message } from "../../../shared/i18n/message";
import type { OwnPage, WordedPage } from "./template";

export const TRY_AGAIN = msg("Try again");

export const workerPages = {
    pageGone: {
        name: "pageGone",
        status: 503,
        title: msg("The machine's page is closed"),
        message: msg("The machine runs in the Drydock tab, and that tab does not answer."),
        advice: [msg("Open Drydock again, start the container there, then try again.")],
    },
    updated: {
        name: "updated",
        status: 503,
        title: msg("Drydock was updated"),
        message: msg("The Drydock tab still runs the version from before the update."),
        advice: [msg("Reload that tab. Your files and progress are kept.")],
    },
    unknownPort: {
        name: "unknownPort",
        status: 404,
        title: msg("Which port?"),
        message: msg(
            "This address does not include a host port, and the page that linked to it does not reveal its port.",
        ),
        advice: [msg("Preview addresses look like `/p/5000/`: the port, then the path.")],
    },
    alone: {
        name: "alone",
        status: 403,
        title: msg("Open this page from Drydock"),
        message: msg(
            "Pages of the machine are shown inside Drydock only, which keeps them from leading this tab elsewhere.",
        ),
        advice: [msg("Use the preview pane of the Drydock tab, or its button Open in a browser tab.")],
    },
} satisfies Record<string, OwnPage<Message>>;

export const failedPage = <Text>(message: Text, advice: Text): OwnPage<Text | Message> => ({
    status: 502,
    title: msg("The preview could not reach the machine"),
    message,
    advice: [advice],
});

const idOf = (text: Message | string): string => (typeof text === "string" ? text : text.id);

export const untranslated = (page: OwnPage<Message | string>): WordedPage => ({
    ...page,
    title: idOf(page.title),
    message: idOf(page.message),
    advice: page.advice.map(idOf),
    language: "en",
    tryAgain: TRY_AGAIN.id,
});
