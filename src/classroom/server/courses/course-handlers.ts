/** Publishes and removes a class's own courses while the server runs. */
import pLimit from "p-limit";
import { courseOf } from "../../../course/format/lesson-address";
import type { courseRoutes } from "../../api/course-routes";
import { LIMITS } from "../../api/limits";
import { changeHandlers } from "../assignments/change-handlers";
import { haveSameIds, outlineOf } from "../assignments/course-outline";
import { linkedTargets } from "../assignments/picked-targets";
import { acceptChanges, followCourses } from "../assignments/pins";
import type { Classroom } from "../classroom";
import { lessonsOf } from "../data/progress";
import { unassign } from "../data/settings";
import { allStudents } from "../data/students";
import type { HandlersOf } from "../handlers";
import { refusal } from "../refusal";
import { requireFreeId } from "./serving";
import { deleteCourse, storeCourse } from "./stored-courses";
import { openUploaded, type UploadedCourse } from "./uploaded-course";

/** Two classes must not take one id at the same moment, and unpacking takes much memory. */
const inTurn = pLimit(1);

export const courseHandlers: HandlersOf<typeof courseRoutes> = {
    ...changeHandlers,

    "board/courses": (_, { room }) => ({ courses: [...room.courses.values()].map(({ about }) => about) }),

    "board/publish-course": ({ content, confirmed, keepMarks }, { room }) =>
        inTurn(async () => {
            const bytes = Buffer.from(content, "base64");
            const course = await openUploaded(bytes, room.now());
            const { id, publishedAt } = course.about;
            requireFreeId(room, id);
            requireSpace(room, course);
            const warnings = warningsFor(room, course);
            const isPublished = confirmed || warnings.length === 0;
            if (isPublished) {
                await room.db.write(() => storeCourse(room.db, id, publishedAt, bytes));
                room.courses.set(id, course);
                await (keepMarks ? keepMarking(room) : markByPublished(room, id));
            }
            return { isPublished, warnings };
        }),

    async "board/remove-course"({ id }, { room }) {
        await inTurn(async () => {
            await room.db.write(() => deleteCourse(room.db, id));
            if (room.courses.delete(id)) await markByPublished(room, id);
        });
        return {};
    },
};

function requireSpace(room: Classroom, { about: { id }, bytes }: UploadedCourse): void {
    const advice = "Remove a course that is no longer used.";
    if (!room.courses.has(id) && room.courses.size >= LIMITS.courses)
        throw refusal("class.quota", `A class has at most ${LIMITS.courses} courses of its own.`, advice);
    const others = room.classes
        .all()
        .flatMap(({ courses }) => [...courses.values()].filter(one => one.about.id !== id));
    if (others.reduce((sum, one) => sum + one.bytes, bytes) > LIMITS.allCourseBytes)
        throw refusal(
            "class.quota",
            `The courses of this server would exceed ${LIMITS.allCourseBytes / 1e6} MB.`,
            advice,
        );
}

function warningsFor({ db, courses, catalog }: Classroom, course: UploadedCourse): string[] {
    const earlier = courses.get(course.about.id);
    const begun = new Set(allStudents(db).flatMap(({ id }) => lessonsOf(db, id)));
    const marked = catalog.lessons.filter(({ id }) => courseOf(id) === course.about.id);
    const warnings = marked.flatMap(({ id, title, version, steps }) => {
        if (!begun.has(id)) return [];
        const next = course.lessons.find(one => one.id === id);
        if (!next) return `"${title}" is gone, so students' work in it no longer counts.`;
        if (next.version !== version) return `"${title}" has another version, so students start it again.`;
        const gone = steps.filter(step => !next.steps.some(one => one.id === step.id));
        return gone.map(step => `The step "${step.title}" of "${title}" is gone, with the points earned in it.`);
    });
    if (earlier && earlier.about.title !== course.about.title)
        warnings.push(`This file replaces "${earlier.about.title}", which has the same id. Passes in it carry over.`);
    if (!earlier && course.lessons.some(({ id }) => begun.has(id)))
        warnings.push("Students have worked in an earlier course with the same id. Their passes carry over.");
    const linked = linkedTargets(db);
    for (const [part, ids] of Object.entries(outlineOf(course.lessons).parts))
        if (linked.has(part) && !haveSameIds(catalog.outline.parts[part] ?? ids, ids))
            warnings.push(
                `The part "${course.lessons.find(({ id }) => id === ids[0])!.part}" now has different lessons, which changes its LMS links.`,
            );
    if (warnings.length > 0 && [...linked].some(target => isOfCourse(target, course.about.id)))
        warnings.push("The LMS gets the new marks, even where they are lower.");
    if (earlier?.about.hasHiddenChecks && !course.about.hasHiddenChecks)
        warnings.push("The published course has hidden checks, and this file has none.");
    return warnings;
}

const isOfCourse = (target: string, course: string): boolean =>
    courseOf(target.slice(target.indexOf(":") + 1)) === course;

async function keepMarking(room: Classroom): Promise<void> {
    const saved = followCourses(room);
    room.feeds.dropAll(); // boards reconnect, and get the lessons anew
    await saved;
}

/** Unlike an upgrade, publishing is the instructor's own decision, so it applies to the marks at once. */
function markByPublished(room: Classroom, course: string): Promise<void> {
    const { db, catalog } = room;
    const gone = catalog.lessons.filter(({ id }) => courseOf(id) === course && !catalog.current(id));
    return acceptChanges(
        room,
        target => isOfCourse(target, course),
        () => gone.forEach(({ id }) => unassign(db, id)),
    );
}
