/** What the workspace cannot do, in words. */
import { DrydockError } from "../../shared/errors";

export const damaged = (path: string, hasOwn: boolean, cause?: unknown) =>
    new DrydockError(
        "workspace.file-damaged",
        `The saved file "${path}" is damaged.`,
        `${hasOwn ? "The lesson's own version takes its place." : "It is missing from the workspace."} The damaged one is set aside in this browser, not deleted.`,
        { cause },
    );

export const missing = (path: string) =>
    new DrydockError(
        "workspace.missing",
        `There is no "${path}" in the workspace.`,
        "Look at the file list. Files that were only in the machine are lost when it restarts.",
    );

export const exists = (path: string) =>
    new DrydockError("workspace.exists", `"${path}" already exists.`, "Choose another name.");
