/** Katacoda's "Copy to Editor": `<pre class="file" data-filename="app.py" data-target="replace">`. */
import { attribute } from "../html";
import type { PreBlock, PreFence } from "../html-blocks";
import { isSavePath, languageOfFile } from "../fence-words";
import type { ImportReport } from "../report";

/** A path as the source spells it, from the workspace. */
export const workspacePath = (path: string): string => path.trim().replace(/^(?:\/workspace\/|(?:\.\/)+)/, "");

/**
 * A fence saves whole files, so an addition is applied to the file's text, where that is known. `editor`: the text of files
 * at this point of the lesson; it gets the change.
 */
export function editorFence(
    { tag, code, line }: PreBlock,
    editor: Map<string, string>,
    file: string,
    report: ImportReport,
): PreFence {
    const path = workspacePath(attribute(tag, "data-filename"));
    const target = attribute(tag, "data-target") || (path === "" ? "" : "append");
    const language = languageOfFile(path);
    if (target === "") return { info: language, code };
    if (target === "clipboard" || path === "") return { info: `${language} {{copy}}`, code };

    const marker = attribute(tag, "data-marker");
    const whole = isSavePath(path) ? edited(editor.get(path), target, code, marker) : undefined;
    if (whole === undefined) {
        editor.delete(path);
        report.add(
            "import.changed",
            { file, line },
            isSavePath(path)
                ? `This changes a part of ${path}, and the rest is not known, so the code can only be copied and solve.sh lacks it.`
                : `A fence cannot save "${path}", so the code can only be copied and solve.sh lacks it.`,
            "Show the whole file in a fence with save= and a path in the workspace, and save it in solve.sh.",
        );
        const where = target === "insert" && marker.trim() !== "" ? `, in place of \`${marker.trim()}\`` : "";
        return { lead: `${leads.get(target) ?? "In"} \`${path}\`${where}:`, info: `${language} {{copy}}`, code };
    }
    editor.set(path, `${whole}\n`);
    if (whole !== code)
        report.add(
            "import.changed",
            { file, line },
            `This changes a part of ${path}; a fence saves whole files, so it shows all of ${path} with the change.`,
            "Look whether the text around it still fits.",
        );
    return { info: `${language} {{save=${path}}}`, code: whole };
}

const leads = new Map([
    ["append", "At the end of"],
    ["prepend", "At the beginning of"],
]);

function edited(before: string | undefined, target: string, code: string, marker: string): string | undefined {
    if (target === "replace") return code;
    const text = before?.replace(/\n$/, "");
    if (text === undefined) return undefined;
    if (target === "append") return text === "" ? code : `${text}\n${code}`;
    if (target === "prepend") return text === "" ? code : `${code}\n${text}`;
    return target === "insert" && marker !== "" && text.includes(marker) ? text.replace(marker, () => code) : undefined;
}
