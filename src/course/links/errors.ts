import { DrydockError } from "../../shared/errors";
import { msg, type Translatable } from "../../shared/i18n/message";

export const damagedLink = (cause?: unknown): DrydockError =>
    new DrydockError(
        "link.damaged",
        msg("This link is damaged or incomplete."),
        msg("Mail and chat programs sometimes cut long links. Copy the whole link, or ask for the files as a zip."),
        { cause },
    );

/** `message` says how large. */
export const tooLargeForLink = (message: Translatable): DrydockError =>
    new DrydockError("link.too-large", message, msg("A larger workspace can be sent as a zip."));

export const longLink = (characters: number, limit: number): DrydockError =>
    tooLargeForLink(
        msg("This link is too long: it has {characters, number} characters, and the limit is {limit, number}.", {
            characters,
            limit,
        }),
    );
