/** A draft's first files, from a folder, a zip, a packed course or a lesson of the site. Nothing in them runs here. */
import { writeGlossary } from "../../../course/format/glossary/write-glossary";
import { lessonPath } from "../../../course/format/lesson-address";
import { isPublishedBeside } from "../../../course/format/markdown/markdown";
import { idFrom, newCourseId } from "../../../course/format/new-ids";
import { readPackage } from "../../../course/format/packaging/course-package";
import { readPacked } from "../../../course/format/packaging/packed-course";
import { publishedFiles, type LoadFile } from "../../../course/format/packaging/published-files";
import { SizeLimits } from "../../../course/format/read/limits";
import { isIgnored, isInTree, isParsedName, isTranslationName, standardPath } from "../../../course/format/read/names";
import { removeInYaml } from "../../../course/format/yaml/edit-yaml";
import { writeYaml } from "../../../course/format/yaml/write-yaml";
import type { Incoming } from "../../../course/workspace/transfer/incoming";
import { readZip } from "../../../course/workspace/transfer/read-zip";
import { FROZEN_LOCK } from "../../../shared/domain/frozen-paths";
import type { DraftFiles } from "../../../shared/storage/saved-drafts";
import { titleOf } from "../../lint/skeletons";
import { LessonEdit } from "../lessons/lesson-edit";
import { lessonsIn } from "../lessons/outline";
import { requireValid, withEdits } from "./draft";
import { findCourse } from "./find-course";

export interface Imported {
    files: DraftFiles;
    /** Links, frozen projects, lessons outside the course, and large files that no lesson can use. */
    leftOut: string[];
}

/** Bytes. Notes and schemas come along; slides and videos do not. */
const LARGEST_UNUSED = 1_000_000;

export function isWorthReading(path: string, size: number): boolean {
    const own = standardPath(path).split("/").slice(2).join("/");
    return (
        size <= LARGEST_UNUSED ||
        isParsedName(path) ||
        isTranslationName(path) ||
        isInTree(own) ||
        isPublishedBeside(own)
    );
}

/** A zip or a packed course, whatever it is called. */
export async function importFile(file: File, languages: readonly string[] = []): Promise<Imported> {
    if ((await file.slice(0, 2).text()) === "PK") return importEntries((await readZip(file, languages)).entries);
    const { files } = await readPackage(file);
    const edits = new Map([...files].map(([path, content]) => [path.slice("lessons/".length), content]));
    return { files: withEdits(new Map(), edits), leftOut: [] };
}

/** The course may lie anywhere among the entries. A part or a lesson by itself gets a course around it. */
export async function importEntries(entries: Iterable<Incoming> | AsyncIterable<Incoming>): Promise<Imported> {
    const found: Incoming[] = [];
    for await (const entry of entries)
        if (entry.kind !== "folder") found.push({ ...entry, path: entry.path.replace(/^\.\//, "") });
    const { from, to, outside } = findCourse(found.map(({ path }) => path));
    const leftOut = [...outside];
    const limits = new SizeLimits();
    const files = new Map<string, Uint8Array>();
    for (const file of found.filter(({ path }) => path.startsWith(from))) {
        const own = file.path.slice(from.length);
        const path = to + own;
        if (path === FROZEN_LOCK) leftOut.push(path);
        // a lesson by itself may have a .git of its own
        if (isIgnored(path) || isIgnored(own.split("/")[0]!)) continue;
        if (file.kind === "file" && isWorthReading(path, file.size)) {
            limits.add(path, file.size);
            files.set(path, await file.read());
        } else leftOut.push(path);
    }
    requireValid(files);
    return { files: completed(files), leftOut };
}

/** With the course.yaml and part.yaml that its first lesson lacks. */
function completed(files: DraftFiles, rules: object = {}): DraftFiles {
    const [lesson] = lessonsIn(files);
    if (!lesson) return files;
    const { title, summary, folder } = lesson;
    const part = idFrom(lesson.id.split("/")[0]!, "basics");
    const wanted = new Map([
        ["course.yaml", writeYaml({ id: newCourseId(title), title, summary, ...rules })],
        [`${folder.split("/")[0]}/part.yaml`, writeYaml({ id: part, title: titleOf(part), summary })],
    ]);
    for (const path of files.keys()) wanted.delete(standardPath(path));
    return withEdits(files, wanted);
}

/** `id`: within the page. `load`: a file below the site. The copy refers to no other lesson. */
export async function copyLesson(id: string, load: LoadFile): Promise<Imported> {
    const packed = readPacked(await (await load(lessonPath(id))).json());
    const folder = packed.id.replace(/(^|\/)/g, "$101-");
    const published = await publishedFiles(id, packed, load);
    const own = new Map([...published].map(([path, content]) => [`${folder}/${path}`, content]));
    if (packed.terms) own.set("glossary.yaml", writeGlossary(packed.terms));
    const edit = new LessonEdit(withEdits(new Map(), own), folder);
    edit.header(yaml =>
        removeInYaml(removeInYaml(yaml, ["requires", "lessons"]), ["start"]).replace(/^requires:\n(?! )/m, ""),
    );
    for (const name of ["lesson.md", "checks.yaml"])
        edit.change(name, text => text.replace(/\[([^[\]]*)\]\(lesson:[^()]*\)/g, "$1"));
    requireValid(edit.files);
    return {
        files: completed(edit.files, { ...packed.rules, ...(packed.standIns && { standIns: true }) }),
        leftOut: [],
    };
}
