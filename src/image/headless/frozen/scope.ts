/**
 * Which course's frozen projects a headless guest gets. A scope and not an option: the lesson runner opens guests at
 * several depths and knows lessons only, not their courses.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import type { FrozenCourse } from "../../../sandbox/internet/frozen/files";

const scope = new AsyncLocalStorage<readonly FrozenCourse[]>();

/** Every guest that `work` opens has them. */
export const withFrozenCourses = <T>(courses: readonly FrozenCourse[], work: () => T): T => scope.run(courses, work);

export const frozenCoursesInScope = (): readonly FrozenCourse[] => scope.getStore() ?? [];
