import { zipSync } from "fflate";
import { PACKAGE_ENDING, writePackage } from "../../../course/format/packaging/course-package";
import type { Publication } from "../../../course/format/publish/course-files";
import { standardPath } from "../../../course/format/read/names";
import { listedLessons } from "../../../course/format/remix/borrow";
import type { Bytes } from "../../../shared/bytes/bytes";
import type { DraftFiles } from "../../../shared/storage/saved-drafts";
import { aboutCourse, aboveLessons, lessonsIn, type Heading } from "../lessons/outline";
import { isEmptyLesson } from "../lessons/read-lesson";

const nameOf = (files: DraftFiles): string => aboutCourse(files)?.id ?? "course";

/** Every file, byte for byte. */
export function folderZip(files: DraftFiles): File {
    const name = nameOf(files);
    const zip = zipSync(Object.fromEntries([...files].map(([path, bytes]) => [`${name}/${path}`, bytes])));
    return new File([zip as Bytes], `${name}.zip`, { type: "application/zip" });
}

/** What students get: without the lessons that have no step yet, and the parts that have only such lessons. */
export function withoutEmptyLessons(draft: DraftFiles): { files: DraftFiles; lessons: Heading[]; empty: Heading[] } {
    const all = lessonsIn(draft);
    const empty = all.filter(({ folder }) => isEmptyLesson(draft, folder));
    const lessons = all.filter(one => !empty.includes(one));
    const dropped = empty.map(({ folder }) => {
        const part = `${folder.split("/")[0]}/`;
        const isUsed =
            lessons.some(other => other.folder.startsWith(part)) ||
            listedLessons(aboveLessons(draft)).some(({ file }) => file.startsWith(`lessons/${part}`));
        return isUsed ? `${folder}/` : part;
    });
    const files = new Map(
        [...draft].filter(([path]) => !dropped.some(folder => standardPath(path).startsWith(folder))),
    );
    return { files, lessons, empty };
}

export const packageFile = async (files: DraftFiles, publication: Publication): Promise<File> =>
    new File([await writePackage(publication.files)], nameOf(files) + PACKAGE_ENDING);
