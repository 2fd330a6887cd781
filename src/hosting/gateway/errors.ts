/** Why the gateway ends a page's connection. */
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";

const RESTART = msg("Restart the machine. Files in the editor are kept.");

export const wrongSecret = (): DrydockError =>
    new DrydockError(
        "gateway.wrong-secret",
        msg("This link is incomplete, or the server has been restarted since it was printed."),
        msg("Open the link that the server's terminal shows now. Your files and progress are kept."),
    );

export const guestGone = (): DrydockError =>
    new DrydockError("gateway.gone", msg("The server has stopped this machine."), RESTART);

export const serverClosed = (): DrydockError =>
    new DrydockError(
        "gateway.closed",
        msg("The server was stopped, and this machine with it."),
        msg("Start the server again and open the link that it prints. Your files and progress are kept."),
    );

export const takenOver = (): DrydockError =>
    new DrydockError(
        "gateway.taken-over",
        msg("Another tab has taken over this machine."),
        msg("Continue there, or restart the machine here."),
    );

export const tooManyGuests = (most: number): DrydockError =>
    new DrydockError(
        "gateway.full",
        msg("The server runs at most {most} machines, and each is open in a tab.", { most }),
        msg("Close one of those tabs, then restart the machine here."),
    );

export const badMessage = (cause: unknown): DrydockError =>
    new DrydockError("gateway.bad-message", msg("The server did not understand the page."), msg("Reload the page."), {
        cause,
    });
