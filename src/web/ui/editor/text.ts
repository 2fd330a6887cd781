import { DrydockError } from "../../../shared/errors";
import { list, msg, type Translatable } from "../../../shared/i18n/message";
import { t } from "../../../shared/i18n/translate";

/** Above this size the editor is too slow to be useful. */
const LIMIT_BYTES = 2 * 1024 * 1024;

/** A file's text. Throws "editor.too-large" and "editor.not-text". */
export function textOf(path: string, bytes: Uint8Array): string {
    if (bytes.byteLength > LIMIT_BYTES)
        throw new DrydockError(
            "editor.too-large",
            msg("{path} is larger than 2 MB.", { path }),
            msg("View it in the terminal, for example with less."),
        );
    try {
        const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
        if (!text.includes("\0")) return text;
    } catch (thrown) {
        throw new DrydockError(
            "editor.not-text",
            msg("{path} is not text.", { path }),
            msg("View it in the terminal, for example with hexdump."),
            { cause: thrown },
        );
    }
    throw new DrydockError(
        "editor.not-text",
        msg("{path} is not text.", { path }),
        msg("View it in the terminal, for example with hexdump."),
    );
}

/** What is wrong with a name for a file or folder in the workspace; undefined if it is fine. */
export function nameProblem(path: string, taken: (path: string) => boolean): string | undefined {
    if (path.trim() === "") return t("Enter a name.");
    if (path.startsWith("/")) return t("Remove the first slash: names are relative to the workspace.");
    if (path.split("/").some(part => part === "" || part === "." || part === ".."))
        return t("Each part of the path needs a name.");
    if (/[\0-\x1f\\]/.test(path)) return t("This name contains a character that file names cannot have.");
    if (path.split("/").some(part => new TextEncoder().encode(part).byteLength > 255))
        return t("This name is too long.");
    if (taken(path)) return t("{path} already exists.", { path });
    return undefined;
}

/** "a, b, c, d, e and 7 more". */
export function somePaths(paths: readonly string[]): Translatable {
    const named = list(paths.slice(0, 5), "commas");
    return paths.length > 5 ? msg("{paths} and {count} more", { paths: named, count: paths.length - 5 }) : named;
}
