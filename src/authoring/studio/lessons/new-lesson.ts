/** The files of a course or a lesson whose steps are yet to be recorded. */
import type { LessonCluster } from "../../../course/format/cluster-setup/cluster";
import { plainTitle } from "../../../course/format/markdown/document";
import { idFrom, newCourseId } from "../../../course/format/new-ids";
import { writeYaml } from "../../../course/format/yaml/write-yaml";
import { DrydockError } from "../../../shared/errors";
import type { DraftFiles } from "../../../shared/storage/saved-drafts";
import { projectFiles } from "../../lint/project-skeleton";
import { withEdits, type Edits } from "../drafts/draft";
import { lessonsIn, partsIn } from "./outline";

export interface NewLesson {
    title: string;
    summary: string;
    /** The title of a part, which is created if the course lacks it. */
    part: string;
    cluster?: LessonCluster | undefined;
    /** It starts from a skeleton, and has no steps to record. */
    isProject?: boolean;
}

export function newCourse(title: string, lesson: NewLesson): DraftFiles {
    const about = writeYaml({ id: newCourseId(title), title: plainTitle(title), summary: lesson.summary });
    return withEdits(new Map(), new Map([["course.yaml", about], ...newLesson(new Map(), lesson).edits]));
}

export function newPart(
    files: DraftFiles,
    title: string,
    summary: string,
): { id: string; folder: string; edits: Map<string, string> } {
    const id = idFrom(title, "part", one => partsIn(files).some(other => other.id === one));
    const folder = nextFolder(files, "", id);
    return { id, folder, edits: new Map([[`${folder}/part.yaml`, writeYaml({ id, title, summary })]]) };
}

export function newLesson(
    files: DraftFiles,
    { title: typedTitle, summary, part: typedPart, cluster, isProject }: NewLesson,
): { folder: string; edits: Edits } {
    const [title, partTitle] = [plainTitle(typedTitle), plainTitle(typedPart)];
    const found = partsIn(files).find(one => plainTitle(one.title) === partTitle);
    const { edits, ...part } = found
        ? { ...found, edits: new Map<string, string>() }
        : newPart(files, partTitle, summary);
    const ids = lessonsIn(files).map(({ id }) => id);
    const name = idFrom(title, "lesson", one => ids.includes(`${part.id}/${one}`));
    const folder = nextFolder(files, `${part.folder}/`, name);
    if (isProject) {
        for (const [path, text] of Object.entries(projectFiles(`${part.id}/${name}`, title, summary)))
            edits.set(`${folder}/${path}`, text);
        return { folder, edits };
    }
    const header = {
        id: `${part.id}/${name}`,
        title,
        summary,
        version: 1,
        difficulty: "beginner",
        minutes: 15,
        objectives: [summary],
        cluster,
    };
    edits.set(`${folder}/lesson.md`, `---\n${writeYaml(header)}---\n${summary}\n`);
    edits.set(`${folder}/checks.yaml`, "").set(`${folder}/solve.sh`, "");
    return { folder, edits };
}

function nextFolder(files: DraftFiles, above: string, name: string): string {
    const inside = [...files.keys()].filter(path => path.startsWith(above));
    const number = Math.max(0, ...inside.map(path => Number(/^(\d\d)-/.exec(path.slice(above.length))?.[1] ?? 0))) + 1;
    if (number > 99)
        throw new DrydockError(
            "new.full",
            "No folder can follow the one with the number 99.",
            "Give the folders lower numbers: 01, 02, 03.",
        );
    return `${above}${String(number).padStart(2, "0")}-${name}`;
}
