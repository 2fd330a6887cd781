/** A project in a grader's folder. Only the program beside it reads it, so it has no version. */
import { filesOf, treeOf } from "../../course/format/file-tree";
import type { Lesson } from "../../course/format/lesson";

export const GRADER_FOLDER = "grader";
export const PROJECT_FILE = "project.json";

/** With its hidden items, but of its solution only the paths, by which a submission's folder is found. */
export function projectText(project: Lesson): string {
    const solution = treeOf(new Map([...filesOf(project.solution).keys()].map(path => [path, ""])));
    return JSON.stringify(
        { ...project, solution, samples: undefined },
        function (this: Record<string, unknown>, key, value: unknown) {
            const own = this[key];
            return own instanceof Uint8Array ? { "/base64": Buffer.from(own).toString("base64") } : value;
        },
    );
}

export const parseProject = (text: string): Lesson =>
    JSON.parse(text, (_key, value: { "/base64"?: string } | null) =>
        value?.["/base64"] === undefined ? value : new Uint8Array(Buffer.from(value["/base64"], "base64")),
    ) as Lesson;
