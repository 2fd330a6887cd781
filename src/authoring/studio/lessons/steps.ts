/** Adds a step to a lesson's files, or takes one out. */
import type { Lesson } from "../../../course/format/lesson";
import { solveActions } from "../../../course/format/solve-script";
import { ofProse, ofSolution, withSection, type Sections } from "../../../course/format/step-sections";
import { removeInYaml, setInYaml } from "../../../course/format/yaml/edit-yaml";
import type { LessonEdit } from "./lesson-edit";

export interface WrittenStep {
    id: string;
    title: string;
    prose: string;
    /** Its entry in checks.yaml. */
    fields: object;
    solve: readonly string[];
}

/** `index`: its place among the steps. */
export function insertStep(
    edit: LessonEdit,
    lesson: Lesson,
    index: number,
    { id, title, prose, fields, solve }: WrittenStep,
): void {
    const next = lesson.steps[index];
    const inserted = (sections: Sections, more: string) => (text: string) => {
        const line = next && sections(text).find(one => one.id === next.id)?.line;
        if (line !== undefined)
            return text
                .split("\n")
                .toSpliced(line - 1, 0, more, "")
                .join("\n");
        return `${text.trimEnd()}${text.trim() === "" ? "" : "\n\n"}${more}\n`;
    };
    edit.change("lesson.md", inserted(ofProse, `## ${title} {#${id}}\n\n${prose}`));
    edit.change("solve.sh", inserted(ofSolution, [`## step: ${id}`, ...solve].join("\n")));
    edit.change("checks.yaml", text => setInYaml(text, [id], fields));
    if (next && !lesson.challenge)
        edit.change("checks.yaml", text => setInYaml(text, [next.id, "needs"], [...next.needs, id]));
}

export function removeStep(edit: LessonEdit, { steps }: Lesson, index: number): void {
    const { id, needs, solve, accepts = [], wrong = [] } = steps[index]!;
    edit.change("lesson.md", text => withSection(text, ofProse, id, undefined));
    edit.change("solve.sh", text => withSection(text, ofSolution, id, undefined));
    for (const name of ["checks.yaml", "hidden.yaml"]) edit.change(name, text => removeInYaml(text, [id]));
    for (const other of steps.filter(one => one.needs.includes(id))) {
        const inherited = new Set(other.needs.flatMap(one => (one === id ? needs : one)));
        edit.change("checks.yaml", text => setInYaml(text, [other.id, "needs"], [...inherited]));
    }
    const rest = ["lesson.md", "solve.sh", "checks.yaml", "hidden.yaml"].map(name => edit.text(name)).join();
    for (const action of solveActions([...solve, ...[...accepts, ...wrong].flatMap(({ run }) => run)]))
        if (action.kind === "save" && !rest.includes(action.from)) edit.put(`solution/${action.from}`, undefined);
}
