/** A project's items, and written answers: tests and staff decide them, not the student's browser. */
import type { Board } from "../../../../classroom/api/feed";
import type { StepResult } from "../../../../classroom/api/model";
import { STATUS_WORDS } from "../../../../course/project/results";
import { english } from "../../../../shared/i18n/translate";
import { overrideWords } from "../../class/words";
import { copyWords } from "./words";

export interface ItemState {
    status: "passed" | "failed" | "held" | "open";
    /** For a cell of the grid. */
    text: string;
    words: string;
}

function findingOf({ pass, test, unmarked, isMarked, isMarkedDown, earned, verdict }: StepResult): ItemState {
    if (!pass) return { status: "open", text: "", words: "not submitted" };
    const tested = test && `test ${STATUS_WORDS[test.status]}`;
    if (isMarked) {
        const points = english("{count} {count, plural, one {point} other {points}}", { count: earned });
        const words = [tested, `marked by hand: ${points}`].filter(Boolean).join("; ");
        return { status: isMarkedDown ? "failed" : "passed", text: String(earned), words };
    }
    if (test && tested) {
        const status = test.status === "passed" ? "passed" : unmarked ? "held" : "failed";
        return { status, text: STATUS_WORDS[test.status], words: tested };
    }
    return verdict?.status === "not-verified"
        ? { status: "held", text: "not tested", words: "not tested yet" }
        : { status: "held", text: "to mark", words: "not marked yet" };
}

/** undefined for a step that the student's own checks decide. */
export function itemState(step: StepResult | undefined, isProject: boolean): ItemState | undefined {
    if (!step || !(isProject || step.unmarked || (step.isMarked && !step.override && !step.copy))) return undefined;
    const { override, copy, pass } = step;
    const found = findingOf(step);
    const late = pass?.lateness === "late" && "late";
    const words = [
        // `earned` is no longer what was marked
        step.isMarked && (override ?? (copy && copy !== "accepted")) ? "marked by hand" : found.words,
        late,
        copy && copyWords[copy].long,
        override && `overridden as ${overrideWords(override)}`,
    ];
    const { status, text }: Omit<ItemState, "words"> = override
        ? { status: override.passed ? "passed" : "failed", text: "override" }
        : copy && copy !== "accepted"
          ? { status: copy === "held" ? "held" : "failed", text: copyWords[copy].short }
          : found;
    return { status, text: [text, late].filter(Boolean).join(" · "), words: words.filter(Boolean).join("; ") };
}

/** A course has only a number for a hidden item; its title comes with the first run. Not for a projector. */
export function withItemTitles(board: Board): Board {
    const lessons = board.lessons.map(lesson => {
        if (!lesson.project) return lesson;
        const results = board.results.filter(one => one.lesson === lesson.id);
        const titleOf = (id: string): string | undefined =>
            results.find(({ steps }) => steps[id]?.test?.title)?.steps[id]!.test!.title;
        return { ...lesson, steps: lesson.steps.map(step => ({ ...step, title: titleOf(step.id) ?? step.title })) };
    });
    return { ...board, lessons };
}
