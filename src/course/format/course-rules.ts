/** What a course's rules make of a lesson. */
import type { CourseAbout } from "./schema/course-schema";
import type { Lesson } from "./lesson";

export type CourseRules = Pick<CourseAbout, "language" | "gate" | "practice" | "scoring">;

/** With a gate each step needs the one before it; in practice no step has points. */
export function underRules(lesson: Lesson, { language, gate, practice, scoring }: CourseRules): Lesson {
    const before = (index: number) => (gate && !lesson.project && index > 0 ? [lesson.steps[index - 1]!.id] : []);
    return {
        ...lesson,
        language,
        practice: practice || lesson.drill === true,
        ...(scoring && { scoring }),
        steps: lesson.steps.map((step, index) => ({
            ...step,
            points: practice ? 0 : step.points,
            needs: [...new Set([...step.needs, ...before(index)])],
        })),
    };
}
