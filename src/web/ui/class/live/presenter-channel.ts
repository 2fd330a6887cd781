/**
 * The board has no terminal, so an instructor presents from a lesson's page in another tab. That page runs a guest's
 * programs and never gets the board's secret: it asks the board for each ticket, over a channel that its address names.
 */
import { limited } from "../../../../shared/async/abort";
import type { Stop } from "../../../../shared/async/lifetime";
import { asDrydockError, DrydockError } from "../../../../shared/errors";
import { msg } from "../../../../shared/i18n/message";

/** In the query of the page's address. */
export const PRESENT = "present";
export const SECTION = "section";

/** Milliseconds. */
const PATIENCE = 10_000;

/** `section`: null for the whole class. */
interface TicketRequest {
    id: string;
    section: string | null;
}

/** `id` pairs it with its request. */
type Answer = { id: string } & ({ ticket: string } | Pick<DrydockError, "code" | "message" | "advice">);

const open = (name: string): BroadcastChannel => new BroadcastChannel(`drydock.present.${name}`);

/** The board's side. */
export function serveTickets(name: string, issue: (section: string | null) => Promise<string>): Stop {
    const channel = open(name);
    channel.onmessage = async ({ data }: MessageEvent<TicketRequest | Answer>) => {
        // a duplicate of this board's tab responds on the same channel
        if (!Object.hasOwn(data, "section")) return;
        const { id, section } = data as TicketRequest;
        const answer = await issue(section).then(
            ticket => ({ ticket }),
            (thrown: unknown) => {
                const { code, message, advice } = asDrydockError(
                    thrown,
                    "class.failed",
                    "The board failed.",
                    "Reload it.",
                );
                return { code, message, advice };
            },
        );
        if (channel.onmessage) channel.postMessage({ id, ...answer } satisfies Answer);
    };
    return () => {
        channel.onmessage = null;
        channel.close();
    };
}

/** Rejects as the board's request does, or with "class.no-board". */
export async function requestTicket(name: string, section: string | null): Promise<string> {
    const [channel, id] = [open(name), String(Math.random())];
    const answered = new Promise<Answer>(resolve => {
        channel.onmessage = ({ data }: MessageEvent<Answer>) => data.id === id && resolve(data);
    });
    channel.postMessage({ id, section } satisfies TicketRequest);
    const late = () =>
        new DrydockError(
            "class.no-board",
            msg("The board does not respond."),
            msg("Keep its tab open, and use Present there."),
        );
    const answer = await limited(() => answered, { milliseconds: PATIENCE, late }).finally(() => channel.close());
    if ("ticket" in answer) return answer.ticket;
    throw new DrydockError(answer.code, answer.message, answer.advice);
}
