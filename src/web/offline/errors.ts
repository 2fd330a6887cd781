import { DrydockError } from "../../shared/errors";
import { msg, type Message } from "../../shared/i18n/message";

export const UNREACHABLE = "offline.unreachable";
export const NO_ROOM = "offline.no-room";

export const unreachable = (cause: unknown): DrydockError =>
    new DrydockError(
        UNREACHABLE,
        msg("The server is not responding."),
        msg("Connect to the network to download lessons."),
        {
            cause,
        },
    );

export const notOffered = (cause: unknown): DrydockError =>
    new DrydockError(
        "offline.not-offered",
        msg("This site has no list of its files, so lessons cannot be downloaded."),
        msg("Whoever hosts it can publish it with `drydock site`."),
        { cause },
    );

export const badFile = (message: Message): DrydockError =>
    new DrydockError(
        "offline.bad-file",
        message,
        msg("The site may be in the middle of an update: try again in a few minutes. Finished downloads still work."),
    );

const megabytes = (bytes: number): number => Math.ceil(Math.max(0, bytes) / 1e6);

export const noRoom = (space: { needed: number; free: number } | undefined, cause?: unknown): DrydockError =>
    new DrydockError(
        NO_ROOM,
        space
            ? msg(
                  "The download needs {needed} MB, including room for your work, but the browser allows only {free} MB more.",
                  { needed: megabytes(space.needed), free: megabytes(space.free) },
              )
            : msg("The download stopped, because the browser's storage for this site is full."),
        msg("Remove downloads or checkpoints, or free disk space; then resume. Finished downloads still work."),
        { cause },
    );
