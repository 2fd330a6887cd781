/** What a draft holds, mistakes or not, without parsing its lessons. */
import { readCourseFile } from "../../../course/format/parse/course-file";
import { CourseFiles } from "../../../course/format/read/course-files";
import { decodeFile } from "../../../course/format/read/decode";
import { standardPath } from "../../../course/format/read/names";
import { tidy } from "../../../course/format/read/tidy";
import type { CourseAbout } from "../../../course/format/schema/course-schema";
import { YamlFile } from "../../../course/format/yaml/yaml-file";
import { isFields } from "../../../course/format/yaml/yaml-shape";
import type { DraftFiles } from "../../../shared/storage/saved-drafts";

export interface Heading {
    /** Below the course's. */
    folder: string;
    /** Of its lesson.md or part.yaml. */
    path: string;
    id: string;
    title: string;
    summary: string;
    /** The id in `start.from`. */
    startsFrom: unknown;
}

export const courseFilesOf = (files: Iterable<[string, Uint8Array]>): CourseFiles =>
    CourseFiles.from(new Map([...files].map(([path, bytes]) => [`lessons/${path}`, bytes])));

/** Only the files of the course itself and of its parts, which is quick. */
export const aboveLessons = (files: DraftFiles): CourseFiles =>
    courseFilesOf([...files].filter(([path]) => path.split("/").length < 3));

export const aboutCourse = (files: DraftFiles): CourseAbout | undefined =>
    readCourseFile(courseFilesOf([...files].filter(([path]) => standardPath(path) === "course.yaml")), []);

export const lessonsIn = (files: DraftFiles): Heading[] => headings(files, /^([^/]+\/[^/]+)\/lesson\.md$/);
export const partsIn = (files: DraftFiles): Heading[] => headings(files, /^([^/]+)\/part\.yaml$/);

function headings(files: DraftFiles, pattern: RegExp): Heading[] {
    return [...files.keys()].sort().flatMap(path => {
        const folder = pattern.exec(standardPath(path))?.[1];
        if (folder === undefined) return [];
        const { id, title, summary, start } = fieldsOf(standardPath(path), files.get(path)!);
        const text = (value: unknown): string => (typeof value === "string" ? value : folder);
        return {
            folder,
            path,
            id: text(id),
            title: text(title),
            summary: text(summary),
            startsFrom: isFields(start) && start.from,
        };
    });
}

/** The outline is read again after each save. */
const known = new WeakMap<Uint8Array, Record<string, unknown>>();

function fieldsOf(path: string, bytes: Uint8Array): Record<string, unknown> {
    if (!known.has(bytes)) {
        const text = tidy(path, decodeFile(bytes).text);
        const { value } = new YamlFile(path, path.endsWith(".md") ? (text.split(/^---$/m)[1] ?? "") : text);
        known.set(bytes, isFields(value) ? value : {});
    }
    return known.get(bytes)!;
}
