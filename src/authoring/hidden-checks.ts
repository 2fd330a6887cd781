import { HIDDEN_FILE, withHidden } from "../lesson/hidden";
import { lessonFolders } from "./read-lessons";
import { inCourse, readCourses } from "./course-folder";
import { chooseLessons, type Choice } from "./solve-choice";

/**
 * As `chooseLessons`, with hidden checks as each step's own, so that `solve` proves them too. A lesson with a mistake in
 * its hidden.yaml is unreadable: it would pass without the checks that could not be read.
 */
export async function chooseWithHidden(courses: readonly string[], words: readonly string[]): Promise<Choice> {
    const { lessons, unreadable, problems } = await chooseLessons(courses, words);
    const broken = problems.filter(({ file, note }) => !note && file.endsWith(`/${HIDDEN_FILE}`));
    const folders = broken.length === 0 ? [] : await readCourses(courses);
    const isBroken = (course: string, id: string): boolean =>
        folders.some(({ folder, shown, files }) => {
            const file = `${lessonFolders(files).get(id)}/${HIDDEN_FILE}`;
            return folder === course && broken.some(one => one.file === inCourse(shown, { ...one, file }).file);
        });
    return {
        lessons: lessons.map(({ lesson, course, variants, classmate }) => ({
            lesson: withHidden(lesson),
            course,
            ...(variants && { variants: variants.map(withHidden) }),
            ...(classmate && { classmate: withHidden(classmate) }),
        })),
        unreadable: [
            ...unreadable,
            ...lessons.flatMap(one => (isBroken(one.course, one.lesson.id) ? one.lesson.id : [])),
        ],
        problems,
    };
}
