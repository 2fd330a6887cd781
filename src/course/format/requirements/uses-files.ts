import type { Lesson } from "../lesson";
import { PLAYGROUND } from "../lesson-address";

/** Whether the student sees or writes files in this lesson; without any, an editor would be empty. */
export function usesFiles({ id, start, solution, open, introduction, steps, prepare, withheld }: Lesson): boolean {
    const scenes = [prepare, ...steps.map(step => step.prepare)];
    return (
        id === PLAYGROUND ||
        withheld?.files === true ||
        Object.keys({ ...start, ...solution }).length > 0 ||
        open.file !== undefined ||
        scenes.some(scene => scene?.files.some(({ path }) => !path.startsWith("/"))) ||
        [introduction, ...steps.flatMap(step => [step.prose, step.after ?? ""])].some(prose =>
            /^\s*(?:`{3,}|~{3,}).*\ssave=/m.test(prose),
        )
    );
}
