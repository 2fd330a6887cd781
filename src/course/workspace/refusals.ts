/** What the workspace cannot do, in words. */
import { DrydockError, textOf } from "../../shared/errors";
import { msg, sentences } from "../../shared/i18n/message";

export const damaged = (path: string, hasOwn: boolean, cause?: unknown) =>
    new DrydockError(
        "workspace.file-damaged",
        msg('The saved file "{path}" is damaged.', { path }),
        sentences(
            hasOwn ? msg("The lesson's own version takes its place.") : msg("It is missing from the workspace."),
            msg("The damaged one is set aside in this browser, not deleted."),
        ),
        { cause },
    );

export const missing = (path: string) =>
    new DrydockError(
        "workspace.missing",
        msg('There is no "{path}" in the workspace.', { path }),
        msg("Look at the file list. Files that were only in the machine are lost when it restarts."),
    );

export const exists = (path: string) =>
    new DrydockError("workspace.exists", msg('"{path}" already exists.', { path }), msg("Choose another name."));

export const notAFolder = (file: string, path: string) =>
    new DrydockError(
        "workspace.exists",
        msg('"{file}" is a file, so "{path}" cannot be inside it.', { file, path }),
        msg("Rename that file, or choose another name."),
    );

export const movedAside = (path: string, to: string) =>
    new DrydockError(
        "workspace.moved-aside",
        msg('A file and a folder were both named "{path}", so one of them is now "{to}".', { path, to }),
        msg("Nothing was deleted. Rename it, or delete it if you do not need it."),
    );

const hasCode = (thrown: unknown, ...codes: string[]): boolean =>
    thrown instanceof DrydockError && codes.includes(thrown.code);

/** The guest has a file or a link where a folder is needed, or a folder where a file is. */
export const isObstructed = (thrown: unknown): boolean =>
    hasCode(thrown, "agent.not-a-folder", "agent.not-a-file", "agent.exists");

export const notWritten = (path: string, cause: unknown) =>
    new DrydockError(
        "workspace.not-written",
        msg('The machine could not store "{path}": {reason}', { path, reason: textOf(cause) }),
        isObstructed(cause)
            ? msg("A file, folder or link in the machine is in the way. Rename it, or choose another name.")
            : hasCode(cause, "agent.no-space")
              ? msg("The file is kept in the browser. Check whether the machine's disk is full.")
              : msg("The file is kept in the browser."),
        { cause },
    );
