/** The places where a class appears in the page. Outside a class they are empty, and none of its code is loaded. */
import { getContext, type Component } from "svelte";
import type { CheckReport } from "./classroom";

export interface ClassSlots {
    /** In the header of every page. */
    readonly Tools: Component;
    /** Below that header. */
    readonly Strip: Component;
    /** In the terminal's pane, after the student's own. */
    readonly Terminal: Component;
    /** In the status line. */
    readonly Status: Component;
    /** Above the list of courses. */
    readonly Card: Component;
    /** Below a lesson's title, or with `step` in that step. */
    readonly Notes: Component<{ lesson: string; step?: string }>;
    /** In a lesson that staff mark: its feedback, and a project's repository. */
    readonly OwnWork: Component<{ lesson: string }>;
    /** The page of one exam. */
    readonly Exam: Component<{ id: string }>;
    /** The signed-in student's; undefined before joining. */
    readonly name: string | undefined;
    /** Such as "submitted", for a project of the student's or a lesson with feedback. It takes the place of passed steps. */
    standing(lesson: string): string | undefined;
    /** Opens the form that reports a check to the instructor. */
    report(check: Omit<CheckReport, "message">): void;
}

export const CLASS_SLOTS = Symbol("class slots");

export const getClassSlots = (): ClassSlots | undefined => getContext<ClassSlots | undefined>(CLASS_SLOTS);
