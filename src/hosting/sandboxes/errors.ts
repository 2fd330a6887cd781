/** Why a student has no sandbox. The page does not connect again after these. */
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";

const AGAIN = msg("Restart the machine to get a new one. Your files and progress are kept.");
const OR_TAB = msg("Work in this tab, or try again later.");

const ENDS = {
    gone: [msg("Your sandbox on the server has ended."), AGAIN],
    exited: [msg("Your sandbox has stopped: it ran out of memory, or one of its own processes was killed."), AGAIN],
    idle: [msg("Your sandbox has ended because it was idle."), AGAIN],
    hidden: [msg("Your sandbox has ended because its tab was hidden or closed for too long."), AGAIN],
    total: [msg("Your sandbox has reached the server's time limit."), AGAIN],
    restarted: [msg("Your instructor has restarted your sandbox."), AGAIN],
    "taken-over": [
        msg("Another tab has taken over your sandbox."),
        msg("Continue there, or restart the machine here."),
    ],
    "bad-message": [msg("The server did not understand the page."), msg("Reload the page.")],
} as const;

export type EndReason = keyof typeof ENDS;

export const END_REASONS = Object.keys(ENDS) as EndReason[];

export const endedError = (reason: EndReason): DrydockError =>
    new DrydockError(`gateway.${reason}`, ENDS[reason][0], ENDS[reason][1]);

export const signedOut = (access: "class" | "link"): DrydockError =>
    new DrydockError(
        "gateway.signed-out",
        access === "class"
            ? msg("Sandboxes are only for students who are signed in to the class.")
            : msg("Sandboxes are only for those who have the server's link."),
        access === "class"
            ? msg("Sign in, or work in this tab.")
            : msg("Open the link that your instructor gave you, or work in this tab."),
    );

export const full = (): DrydockError =>
    new DrydockError("gateway.full", msg("The server is full, and so is its queue."), OR_TAB);

export const tooOften = (): DrydockError =>
    new DrydockError("gateway.too-often", msg("You have started too many sandboxes in the last minute."), OR_TAB);

/** `cause` is for the operator, and does not reach the page. */
export const noStart = (cause: unknown): DrydockError =>
    new DrydockError("gateway.no-start", msg("The server could not start a sandbox."), OR_TAB, { cause });

export const isFinal = (thrown: unknown): thrown is DrydockError =>
    thrown instanceof DrydockError && thrown.code.startsWith("gateway.");
