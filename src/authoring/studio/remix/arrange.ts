/** What picking and dragging write into a draft's part.yaml and remix.yaml. */
import { plainTitle } from "../../../course/format/markdown/document";
import { newCourseId } from "../../../course/format/new-ids";
import { listedLessons } from "../../../course/format/remix/borrow";
import { OWN_COURSE, readRemix, type Change } from "../../../course/format/remix/schema";
import { removeInYaml, setInYaml } from "../../../course/format/yaml/edit-yaml";
import { writeYaml } from "../../../course/format/yaml/write-yaml";
import type { DraftFiles } from "../../../shared/storage/saved-drafts";
import { withEdits, type Edits } from "../drafts/draft";
import { LessonEdit } from "../lessons/lesson-edit";
import { newPart } from "../lessons/new-lesson";
import { aboveLessons, lessonsIn, partsIn, type Heading } from "../lessons/outline";

export interface ArrangedPart extends Heading {
    /** Ids, in order. */
    lessons: string[];
}

const REMIX = "remix.yaml";

export function newRemix(title: string, summary: string): DraftFiles {
    const files = withEdits(
        new Map(),
        new Map([
            ["course.yaml", writeYaml({ id: newCourseId(title), title: plainTitle(title), summary })],
            [REMIX, writeYaml({ from: OWN_COURSE })],
        ]),
    );
    return withEdits(files, newPart(files, "Part 1", summary).edits);
}

export function arrangement(files: DraftFiles): ArrangedPart[] {
    const [listed, own] = [listedLessons(aboveLessons(files)), lessonsIn(files)];
    return partsIn(files).map(part => {
        const ids = listed.filter(({ file }) => file === `lessons/${part.folder}/part.yaml`).map(({ id }) => id);
        const inside = own.filter(({ folder }) => folder.startsWith(`${part.folder}/`)).map(({ id }) => id);
        return { ...part, lessons: [...new Set([...ids, ...inside])] };
    });
}

/** `to`: a part's folder, and the lesson that it comes before, or none for the end. Without `to`, it is taken out. */
export function place(files: DraftFiles, id: string, to?: { part: string; before?: string | undefined }): Edits {
    const edit = new LessonEdit(files, "");
    if (to?.before === id) return edit.edits;
    for (const { folder, lessons } of arrangement(files)) {
        const rest = lessons.filter(one => one !== id);
        if (folder === to?.part) rest.splice(to.before === undefined ? rest.length : rest.indexOf(to.before), 0, id);
        if (rest.join() !== lessons.join())
            edit.change(`${folder}/part.yaml`, text => setInYaml(text, ["lessons"], rest));
    }
    if (!edit.has(REMIX)) edit.put(REMIX, writeYaml({ from: OWN_COURSE }));
    if (!to) edit.change(REMIX, text => withoutChanges(text, id));
    return edit.edits;
}

export const withoutChanges = (text: string, id: string): string =>
    removeInYaml(text, ["changes", id]).replace(/^changes:[^\S\n]*(\{\s*\})?\n?(?![^\S\n]|\s*#)/m, "");

export function renamePart(files: DraftFiles, folder: string, fields: Pick<Heading, "title" | "summary">): Edits {
    const edit = new LessonEdit(files, folder);
    edit.change("part.yaml", text => setInYaml(setInYaml(text, ["title"], fields.title), ["summary"], fields.summary));
    return edit.edits;
}

/** Parts are in the order of their folders, so this numbers those again. */
export function movePart(files: DraftFiles, folder: string, by: -1 | 1): Edits {
    const folders = partsIn(files).map(part => part.folder);
    const at = folders.indexOf(folder);
    const order = folders.toSpliced(at, 1).toSpliced(at + by, 0, folder);
    const renamed = new Map(
        order.map((one, index) => [one, `${String(index + 1).padStart(2, "0")}-${one.replace(/^\d+-/, "")}`]),
    );
    const moves = [...files].flatMap(([path, content]) => {
        const to = path.replace(/^[^/]+(?=\/)/, part => renamed.get(part) ?? part);
        return to === path ? [] : { path, to, content };
    });
    return new Map([
        ...moves.map(({ path }) => [path, undefined] as const),
        ...moves.map(({ to, content }) => [to, content] as const),
    ]);
}

export function changeOf(files: DraftFiles, id: string): Change {
    const changes = readRemix(aboveLessons(files)).remix?.changes ?? {};
    return Object.hasOwn(changes, id) ? changes[id]! : { without: [], replace: {} };
}

export function changeRemix(files: DraftFiles, change: (text: string) => string): Edits {
    const edit = new LessonEdit(files, "");
    edit.change(REMIX, change);
    return edit.edits;
}

export function includeStep(files: DraftFiles, id: string, step: string, isIncluded: boolean): Edits {
    const { without, replace } = changeOf(files, id);
    const left = [...without.filter(one => one !== step), ...(isIncluded ? [] : [step])];
    return changeRemix(files, text => {
        if (left.length > 0) return setInYaml(text, ["changes", id, "without"], left);
        if (Object.keys(replace).length > 0) return removeInYaml(text, ["changes", id, "without"]);
        return withoutChanges(text, id);
    });
}
