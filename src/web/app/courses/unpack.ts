/** Loaded when a course is opened from a file: most visits need neither the parser of whole courses nor the packer. */
import { msg } from "../../../shared/i18n/message";
import { checkKinds } from "../../../course/checks/registry";
import { NEWER_FORMAT } from "../../../course/format/format";
import { INDEX_PATH } from "../../../course/format/lesson-address";
import { newerCourse, readPackage } from "../../../course/format/packaging/course-package";
import { packCourse, type PackedCourse } from "../../../course/format/packaging/pack-course";
import { readIndex } from "../../../course/format/packaging/packed-course";
import { DrydockError } from "../../../shared/errors";

export interface Unpacked {
    id: string;
    title: string;
    /** Their ids within the course. */
    lessons: string[];
    files: PackedCourse["files"];
}

export async function unpack(packed: Blob): Promise<Unpacked> {
    const { about, files } = await readPackage(packed);
    const course = packCourse(files, checkKinds);
    if (course.problems.some(({ code }) => code === NEWER_FORMAT)) throw newerCourse();
    const { parts, drills } = readIndex(JSON.parse(course.files.get(INDEX_PATH) as string));
    if (course.start.first === undefined && !drills)
        throw new DrydockError(
            "course.empty",
            msg('The course "{title}" has no lesson that this page can read.', { title: about.title }),
            msg("Reload the page for its newest version, or tell the course's author."),
        );
    const lessons = parts.flatMap(part => part.lessons.map(({ id }) => id));
    return { id: about.id, title: about.title, lessons, files: course.files };
}
