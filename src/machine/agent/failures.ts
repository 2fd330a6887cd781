import { adviceFor, RUN_AGAIN } from "../../shared/advice";
import { DrydockError, textOf } from "../../shared/errors";
import { msg, type Translatable } from "../../shared/i18n/message";

/** What to do about each error code of the agent. */
const advice: Record<string, Translatable> = {
    "agent.not-found": msg("Check the name and the folder."),
    "agent.refused": msg("Start the program that should listen there and check its port."),
    "agent.file-too-large": msg("Open a smaller file, or view this one in the terminal."),
    "agent.no-space": msg(
        "Free space: remove files, images or containers that you no longer need, for example with docker system prune.",
    ),
    "agent.denied": msg("Check the file's permissions."),
    "agent.not-a-file": msg("Choose a file."),
    "agent.not-a-folder": msg("Choose a folder."),
    "agent.exists": msg("Choose another name."),
    "agent.bad-reply": msg("Look at the program's output: its answer was cut off, or it does not speak HTTP."),
    "agent.watch-lost": msg("Read the folder again."),
    "agent.busy": msg("Wait until some operations have ended."),
};

/** An error reported by the agent itself, `{code, message}`. */
export function agentFailure(reported: unknown): DrydockError {
    const given =
        typeof reported === "object" && reported !== null ? (reported as { code?: unknown; message?: unknown }) : {};
    const code = typeof given.code === "string" ? given.code : "agent.failed";
    const message =
        typeof given.message === "string" ? given.message : msg("The guest agent reported an error without a reason.");
    return new DrydockError(code, message, advice[code] ?? msg("Try again."));
}

export const agentGone = (cause?: unknown) =>
    new DrydockError(
        "agent.gone",
        cause === undefined
            ? msg("The connection to the machine ended.")
            : msg("The connection to the machine ended: {detail}.", { detail: textOf(cause) }),
        adviceFor({ page: msg("Restart the machine. Files in the editor are kept."), commandLine: RUN_AGAIN }),
        { cause },
    );

export const agentSilent = (message: Translatable) =>
    new DrydockError(
        "agent.silent",
        message,
        adviceFor({
            page: msg("Wait a moment. If it still does not answer, restart the machine."),
            commandLine: `${RUN_AGAIN} If that one is silent too, this computer may be too busy: end other programs first.`,
        }),
    );

export const badReply = (detail: string, cause?: unknown) =>
    new DrydockError(
        "agent.bad-reply",
        msg("The guest agent's answer is not valid: {detail}.", { detail }),
        adviceFor({
            page: msg(
                "Reload the page. If the error stays, the image and the page have different versions: build the image again.",
            ),
            commandLine: `${RUN_AGAIN} If the error stays, the image has another version than this program: build it again with \`npm run drydock -- image build\`.`,
        }),
        { cause },
    );

export const overLimit = (what: string) =>
    new DrydockError("agent.limit", `The guest agent has ${what}.`, "Make fewer requests at a time.");

/** The error for a stream that one side has reset. */
export const streamReset = () =>
    new DrydockError("agent.reset", msg("The other side cancelled the operation."), msg("Try again."));
