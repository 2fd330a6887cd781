/**
 * How the lesson's tab tells the laptop's what to run. The two cannot reach each other's window, because the browser
 * isolates the laptop's; a channel of their own origin connects them. Without a lesson that answers, the laptop's tab
 * loads nothing: an address that somebody sends cannot take the place of the student's yes.
 */
import type { FileSystemTree } from "@webcontainer/api";
import { within } from "../../shared/async/abort";
import { DrydockError } from "../../shared/errors";
import type { Stop } from "../../shared/async/lifetime";
import { msg } from "../../shared/i18n/message";
import { locale } from "../../shared/i18n/translate";

export interface Errand {
    /** Program and parameters, with spaces between them. */
    command: string;
    files: FileSystemTree;
    /** The lesson's theme; undefined: the system's. */
    theme: string | undefined;
}

/** With the language of the lesson's page, as a BCP 47 tag. */
type Answer = Errand & { language: string };

/** Milliseconds. The lesson is in the same browser. */
const ANSWER_LIMIT = 10_000;

const QUESTION = "what to run";
const channelOf = (id: string) => new BroadcastChannel(`drydock-laptop-${id}`);

/** In the lesson's tab. `errand` is asked each time the laptop's tab runs the command. */
export function offerErrand(errand: () => Promise<Errand>): { id: string; stop: Stop } {
    const id = crypto.getRandomValues(new Uint32Array(4)).join("-");
    const channel = channelOf(id);
    channel.onmessage = ({ data }) => {
        if (data === QUESTION)
            void errand().then(answer => channel.postMessage({ ...answer, language: locale() } satisfies Answer));
    };
    return { id, stop: () => channel.close() };
}

/** In the laptop's tab. Rejects with "laptop.no-lesson". */
export async function askForErrand(id: string): Promise<Answer> {
    const channel = channelOf(id);
    try {
        const answer = new Promise<Answer>(resolve => {
            channel.onmessage = ({ data }) => resolve(data as Answer);
        });
        channel.postMessage(QUESTION);
        return await within(answer, ANSWER_LIMIT, "The lesson");
    } catch (thrown) {
        throw new DrydockError(
            "laptop.no-lesson",
            msg("The lesson that opened this tab does not answer."),
            msg("Go back to the lesson, and press Run there again."),
            { cause: thrown },
        );
    } finally {
        channel.close();
    }
}
