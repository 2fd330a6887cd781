/** Decisions on copies are stored by the steps that the class marks by, so they must follow an accepted course change. */
import { countedIn } from "../../grades/marking/mark";
import type { Decision } from "../../hand-in/copy-flags";
import { replacementsOf } from "../../outline/counted-work";
import type { ClassDatabase } from "../data/database";
import { evidenceOf } from "../evidence";
import type { CatalogLesson } from "./course-outline";

/**
 * By step of `next`. Only work that has already arrived was decided on. Of two decisions that lead to one step, a
 * refusal stands.
 */
export function carriedDecisions(
    db: ClassDatabase,
    student: number,
    pinned: CatalogLesson,
    next: CatalogLesson,
): Record<string, Decision> {
    const evidence = evidenceOf(db, student, pinned);
    const { passed } = countedIn(next, evidence).progress;
    const revision = { version: next.version, steps: next.steps.map(({ id }) => id) };
    const isOld = (id: string): boolean => pinned.steps.some(step => step.id === id);
    const carried = new Map<string, Decision>();
    for (const [step, decision] of Object.entries(evidence.decisions).filter(([id]) => isOld(id)))
        for (const id of replacementsOf(pinned, revision, step))
            if ((id === step || !isOld(id)) && Object.hasOwn(passed, id) && carried.get(id) !== "refused")
                carried.set(id, decision);
    return Object.fromEntries(carried);
}
