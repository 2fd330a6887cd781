/** Reads course.yaml. */
import { courseSchema, type CourseAbout } from "../schema/course-schema";
import { textOf, type FileContent } from "../file-tree";
import { isNewerFormat } from "../format";
import type { Problem } from "../lesson";
import { YamlFile } from "../yaml/yaml-file";

/** Path in the files of a course, as `parseCourse` takes them. */
export const COURSE_FILE = "lessons/course.yaml";

/** The course's own file; undefined without one, or if it cannot be read, which becomes a problem. */
export function readCourseFile(files: ReadonlyMap<string, FileContent>, problems: Problem[]): CourseAbout | undefined {
    const content = files.get(COURSE_FILE);
    if (content === undefined) return undefined;
    const yaml = new YamlFile(COURSE_FILE, textOf(content)).noteSurprises();
    const about = yaml.value === undefined || isNewerFormat(yaml) ? undefined : yaml.check(courseSchema);
    problems.push(...yaml.problems);
    return about;
}
