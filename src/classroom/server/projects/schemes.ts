/** A lesson's marking schemes become reusable comments. They are not published, so they come from the course's source. */
import { readUploaded } from "../../../authoring/read-lessons";
import { checkKinds } from "../../../course/checks/registry";
import type { Lesson } from "../../../course/format/lesson";
import { courseOf, inCourse } from "../../../course/format/lesson-address";
import { parseCourse } from "../../../course/format/parse/parse";
import type { Bytes } from "../../../shared/bytes/bytes";
import type { Classroom } from "../classroom";
import { packageOf } from "../courses/stored-courses";
import { addComment } from "./data/hand-marks";

/** The lessons that have been read, for each upload of a course, or else for the class. Reading parses the whole course. */
const read = new WeakMap<object, Set<string>>();

async function lessonIn(uploaded: Bytes, id: string): Promise<Lesson | undefined> {
    const { parts } = parseCourse((await readUploaded(uploaded)).files, checkKinds).course;
    return parts.flatMap(part => part.lessons).find(one => inCourse(courseOf(id), one.id) === id);
}

/** Each comment is added once. From then on it is the class's, so a revised course changes no mark. */
export async function importSchemes(room: Classroom, lesson: string): Promise<void> {
    const { db } = room;
    const course = courseOf(lesson) ?? "";
    const source = room.courses.get(course) ?? room;
    if (read.get(source)?.has(lesson)) return;
    const uploaded = packageOf(db, course);
    const found = await (uploaded ? lessonIn(uploaded, lesson) : room.sourceOf(lesson));
    const comments = found?.steps.flatMap(({ id: step, scheme = [] }) => scheme.map(one => ({ ...one, step }))) ?? [];
    if (comments.length > 0)
        await db.write(() => {
            for (const { step, id, ...comment } of comments)
                if (db.run("INSERT OR IGNORE INTO scheme_comments VALUES (?, ?, ?)", lesson, step, id) > 0)
                    addComment(db, lesson, step, comment);
        });
    read.set(source, new Set(read.get(source)).add(lesson));
}
