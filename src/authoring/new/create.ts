/** `new course`, `new part`, `new lesson`, `new drill` and `new project`. Each returns what was written, by name, below the folder that it names. */
import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { suggestion } from "../../shared/text/closest";
import { DrydockError } from "../../shared/errors";
import { callerPath } from "../../shared/node/caller-path";
import { jsonSchemaOf } from "../lint/json-schema";
import { projectFiles } from "../lint/project-skeleton";
import { lessonFolders } from "../../course/format/read/lesson-folders";
import { newCourseId } from "../../course/format/new-ids";
import { drillChecks, drillMd, drillSolve } from "./drill-skeleton";
import { githubWorkflow, WORKFLOW_FILE } from "./github-workflow";
import { nextNumber, openCourse, partFolders, requireId, taken, writeFolder } from "./place";
import { draftSuiteProject, type SuiteSources } from "./suite-project";
import { checksYaml, courseYaml, lessonMd, partYaml, solveSh, titleOf } from "../lint/skeletons";
import { shellWord } from "../../shared/text/shell-word";

export interface Created {
    /** As the person would name it. */
    folder: string;
    files: string[];
    /** The lesson to go on with. */
    lesson: string | undefined;
    /** The tests of a suite that its solution does not pass. */
    failures?: string[];
}

/** For editors; at the top of a course. */
export const SCHEMA_FILE = "checks.schema.json";

/** `named`: the new folder, relative to where the person is. A course needs a lesson to be one, so it begins with a part and a lesson. */
export async function newCourse(
    named: string,
    options: { id?: string; title?: string; github?: boolean } = {},
): Promise<Created> {
    const shown = named.replace(/(?<=.)\/+$/, "");
    const folder = callerPath(named);
    const id = options.id ?? newCourseId(basename(folder));
    requireId(id, "a course");
    if (options.github && existsSync(join(folder, WORKFLOW_FILE)))
        throw taken(
            `${shown}/${WORKFLOW_FILE} is there already.`,
            "Rename it, or leave out --github; nothing was changed.",
        );
    const files = {
        "course.yaml": courseYaml(id, options.title ?? titleOf(options.id ?? basename(folder))),
        [SCHEMA_FILE]: `${JSON.stringify(jsonSchemaOf("checks"), null, 2)}\n`,
        "01-basics/part.yaml": partYaml("basics", "Basics"),
        ...below("01-basics/01-first", lessonFiles("basics/first", "First", true)),
        ...(options.github && { [WORKFLOW_FILE]: githubWorkflow(id) }),
    };
    await writeFolder(folder, shown, files);
    return { folder: shown, files: Object.keys(files), lesson: "basics/first" };
}

export async function newPart(id: string, options: { course?: string; title?: string } = {}): Promise<Created> {
    requireId(id, "a part");
    const { shown, folder, files: present } = await openCourse(options.course);
    const other = partFolders(present).get(id);
    if (other !== undefined)
        throw taken(`The course has a part "${id}" already, in ${shown}/${other}.`, "Choose another id.");
    const made = `${await nextNumber(folder)}-${id}`;
    const files = { "part.yaml": partYaml(id, options.title ?? titleOf(id)) };
    await writeFolder(join(folder, made), `${shown}/${made}`, files);
    return { folder: `${shown}/${made}`, files: Object.keys(files), lesson: undefined };
}

/** `id`: "part/name". Rejects with "new.unknown-part", too. */
export async function newLesson(
    id: string,
    options: {
        course?: string;
        title?: string;
        drill?: boolean;
        project?: boolean;
        suite?: SuiteSources | undefined;
    } = {},
): Promise<Created> {
    const [part = "", name, ...more] = id.split("/");
    if (name === undefined || more.length > 0)
        throw new DrydockError(
            "new.bad-id",
            `"${id}" cannot be the id of a lesson.`,
            "Write the part's id, a slash and a name: images/first-build.",
        );
    requireId(part, "a part");
    requireId(name, "a lesson");
    const { shown, folder, files: present } = await openCourse(options.course);
    const parts = partFolders(present);
    const partFolder = parts.get(part);
    if (partFolder === undefined)
        throw new DrydockError(
            "new.unknown-part",
            `The course in ${shown} has no part "${part}".`,
            `${suggestion(part, [...parts.keys()])} To add it: npm run drydock -- new part ${part}${courseOption(options.course)}`,
        );
    const other = lessonFolders(present).get(id);
    if (other !== undefined)
        throw taken(
            `There is a lesson "${id}" already, in ${other.replace(/^lessons/, shown)}.`,
            "Choose another name.",
        );
    const made = `${partFolder}/${await nextNumber(join(folder, partFolder))}-${name}`;
    const hasSchema = present.has(`lessons/${SCHEMA_FILE}`);
    const title = options.title ?? titleOf(name);
    const draft = options.suite && (await draftSuiteProject(id, title, options.suite));
    const files =
        draft?.files ?? (options.project ? projectFiles(id, title) : lessonFiles(id, title, hasSchema, options.drill));
    await writeFolder(join(folder, made), `${shown}/${made}`, files);
    return {
        folder: `${shown}/${made}`,
        files: Object.keys(files),
        lesson: id,
        ...(draft && { failures: draft.failures }),
    };
}

/** To go on with another command. */
export const courseOption = (course: string | undefined): string =>
    course === undefined ? "" : ` --course ${shellWord(course)}`;

const lessonFiles = (id: string, title: string, hasSchema: boolean, isDrill = false) => ({
    "lesson.md": (isDrill ? drillMd : lessonMd)(id, title),
    "checks.yaml": checksYaml(hasSchema ? `../../${SCHEMA_FILE}` : undefined, isDrill ? drillChecks : undefined),
    "solve.sh": isDrill ? drillSolve : solveSh,
});

const below = (folder: string, files: Readonly<Record<string, string>>): Record<string, string> =>
    Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]));
