/** The version of the lesson format: the optional field `format` in a lesson's front matter and in course.yaml. */
import * as v from "valibot";
import { isFields } from "./yaml/yaml-shape";

/** Raise it only for a change that an older Drydock would misread. A new rule on this format is a note, not an error. */
export const LESSON_FORMAT = 1;

export const NEWER_FORMAT = "lesson.newer-format";

export const formatField = v.pipe(
    v.optional(v.literal(LESSON_FORMAT)),
    v.description(`Version of the file format, not of the content. Default: ${LESSON_FORMAT}.`),
);

/** The part of `YamlFile` that is used here: importing it would close a cycle through the schemas. */
interface ParsedFile {
    value: unknown;
    problem(path: string[], code: string, message: string, advice: string): void;
}

/** True, and a problem, if the file is in a newer format. Its other fields mean nothing to this version then. */
export function isNewerFormat(yaml: ParsedFile): boolean {
    const format = isFields(yaml.value) ? yaml.value.format : undefined;
    if (typeof format !== "number" || format <= LESSON_FORMAT) return false;
    yaml.problem(
        ["format"],
        NEWER_FORMAT,
        `This file needs a newer Drydock: it is in format ${format}, and this version reads format ${LESSON_FORMAT}.`,
        "Update Drydock.",
    );
    return true;
}
