/** Checks that rely on a file from the setup. The student is root, and can replace it with one that passes. */
import type { ExecSpec } from "../../course/checks/kinds/exec/exec";
import type { ScriptSpec } from "../../course/checks/kinds/script/script";
import { textOf, type FileContent } from "../../course/format/file-tree";
import type { Expectation, Lesson, Problem } from "../../course/format/lesson";
import { HIDDEN_FILE } from "../../course/format/parse/hidden";
import { YamlFile } from "../../course/format/yaml/yaml-file";

/** Commands that run a file or take it as the reference. A check that only searches one may be judging a repair of it. */
const TRUSTING = /(?:^|[\s;&|(])(?:\.|source|sh|bash|awk|cmp|diff|cp)\s([^;&|)\n]*)|(?:^|[;&|(])[ \t]*(\/[^\s;&|)]+)/gm;

/** `folder`: the lesson's, among the course's `files`. */
export function setupFileNotes(lesson: Lesson, folder: string, files: ReadonlyMap<string, FileContent>): Problem[] {
    if (lesson.project) return []; // its tests run in a fresh machine
    // what is in the workspace is there for the student to edit
    const installed = new Set(
        [lesson, ...lesson.steps]
            .flatMap(({ prepare }) => prepare?.files.map(({ path }) => path) ?? [])
            .filter(path => path.startsWith("/") && !path.startsWith("/workspace/")),
    );
    const notes = (file: string, step: string, checks: readonly Expectation[]): Problem[] =>
        checks.flatMap((check, index) => {
            const path = trustedBy(check).find(word => installed.has(word));
            if (path === undefined) return [];
            return {
                file,
                line: new YamlFile(file, textOf(files.get(file))).lineOf([step, "expect", index]),
                code: "lesson.check-trusts-file",
                message: `This check relies on ${path}, which the student can overwrite.`,
                advice: 'Send the file with the check: name it in "helpers" or "texts" of a script check.',
                note: true,
            };
        });
    return lesson.steps.flatMap(({ id, expect, hidden }) => [
        ...notes(`${folder}/checks.yaml`, id, expect),
        ...notes(`${folder}/${HIDDEN_FILE}`, id, hidden?.expect ?? []),
    ]);
}

function trustedBy({ kind, spec }: Expectation): string[] {
    if (kind !== "script" && kind !== "exec") return [];
    const shell = kind === "script" ? (spec as ScriptSpec).run : (spec as ExecSpec).argv.join(" ");
    return [...shell.matchAll(TRUSTING)].flatMap(([, words, program]) => (words ?? program!).split(/[\s"'<]+/));
}
