/** A remix's own text or checks for a borrowed step, as its author edits them: Markdown, or a step's fields in YAML. */
import type { LessonCopy } from "../../../course/format/remix/lesson-copy";
import type { Replacement } from "../../../course/format/remix/schema";
import { removeInYaml, setInYaml } from "../../../course/format/yaml/edit-yaml";
import { writeYaml } from "../../../course/format/yaml/write-yaml";
import { readFields, writtenAt } from "../../../course/format/yaml/yaml-fields";
import type { DraftFiles } from "../../../shared/storage/saved-drafts";
import type { Edits } from "../drafts/draft";
import { LessonEdit } from "../lessons/lesson-edit";
import { changeOf, changeRemix, withoutChanges } from "./arrange";

export interface Replaced {
    lesson: string;
    step: string;
    what: "text" | "checks";
    original: LessonCopy;
}

const pathOf = ({ lesson, step }: Replaced): string[] => ["changes", lesson, "replace", step];

export const replacementOf = (files: DraftFiles, { lesson, step }: Replaced): Replacement | undefined =>
    new Map(Object.entries(changeOf(files, lesson).replace)).get(step);

/** The replacement, or else the original. */
export function editableText(files: DraftFiles, replaced: Replaced): string {
    const { step, what, original } = replaced;
    if (what === "text") return replacementOf(files, replaced)?.text ?? `${original.stepText(step)}\n`;
    const fields = ["goal", "points", "expect"].map(field => [field, original.stepField(step, field)] as const);
    return (
        writtenAt(new LessonEdit(files, "").text("remix.yaml"), [...pathOf(replaced), what]) ??
        writeYaml(Object.fromEntries(fields))
    );
}

/** `typed` undefined restores the original. Throws "yaml.no-fields" and "yaml.not-editable". */
export function replaceStep(files: DraftFiles, replaced: Replaced, typed: string | undefined): Edits {
    const { lesson, step, what, original } = replaced;
    const [earlier, path] = [replacementOf(files, replaced), pathOf(replaced)];
    const checks = typed !== undefined && what === "checks" ? readFields(typed) : undefined;
    const value = checks?.written ?? (typed === undefined ? undefined : `${typed.trim()}\n`);
    const next: Replacement = { ...earlier, [what]: checks?.fields ?? value };
    // a correction that its author has not seen yet must stay reported
    const isCurrent = !earlier || earlier.original === original.fingerprint(step, earlier);
    return changeRemix(files, text => {
        if ([next.text, next.checks, next.solve].every(one => one === undefined)) {
            const { without, replace } = changeOf(files, lesson);
            if (Object.keys(replace).some(other => other !== step)) return removeInYaml(text, path);
            return without.length > 0 ? removeInYaml(text, path.slice(0, -1)) : withoutChanges(text, lesson);
        }
        const fingerprint = original.fingerprint(step, next);
        if (!earlier) return setInYaml(text, path, { [what]: value, original: fingerprint });
        const changed =
            value === undefined ? removeInYaml(text, [...path, what]) : setInYaml(text, [...path, what], value);
        return isCurrent ? setInYaml(changed, [...path, "original"], fingerprint) : changed;
    });
}
