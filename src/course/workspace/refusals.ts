/** What the workspace cannot do, in words. */
import { DrydockError } from "../../shared/errors";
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
