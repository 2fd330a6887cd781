import type { Lesson } from "../lesson";

/** Whether a student will probably use Compose here. The playground does not say, and anything can come there. */
export const usesCompose = ({ steps, withheld }: Pick<Lesson, "steps" | "withheld">): boolean =>
    steps.length === 0 || withheld?.compose === true || JSON.stringify(steps).includes("docker compose");
