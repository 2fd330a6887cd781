/** Why the gateway ends a page's connection. */
import { DrydockError } from "../../shared/errors";

const RESTART = "Restart the machine. Files in the editor are kept.";

export const wrongSecret = (): DrydockError =>
    new DrydockError(
        "gateway.wrong-secret",
        "This link is incomplete, or the server has been restarted since it was printed.",
        "Open the link that the server's terminal shows now. Your files and progress are kept.",
    );

export const guestGone = (): DrydockError =>
    new DrydockError("gateway.gone", "The server has stopped this machine.", RESTART);

export const serverClosed = (): DrydockError =>
    new DrydockError(
        "gateway.closed",
        "The server was stopped, and this machine with it.",
        "Start the server again and open the link that it prints. Your files and progress are kept.",
    );

export const takenOver = (): DrydockError =>
    new DrydockError(
        "gateway.taken-over",
        "Another tab has taken over this machine.",
        "Continue there, or restart the machine here.",
    );

export const tooManyGuests = (most: number): DrydockError =>
    new DrydockError(
        "gateway.full",
        `The server runs at most ${most} machines, and each is open in a tab.`,
        "Close one of those tabs, then restart the machine here.",
    );

export const badMessage = (cause: unknown): DrydockError =>
    new DrydockError("gateway.bad-message", "The server did not understand the page.", "Reload the page.", { cause });
