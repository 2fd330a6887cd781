/**
 * The rule by which no work is lost between lessons. Each lesson resumes from the newest checkpoint of the VM that it was
 * last in. It takes over the running VM only if it has none, or if that VM continues it. The VM is saved before any route, and what could not be saved is
 * named in a question first.
 */
import { msg, sentences, list, type Message } from "../../../shared/i18n/message";
import { t, translate } from "../../../shared/i18n/translate";
import type { Lesson } from "../../../course/format/lesson";
import type { MachineNeeds } from "../../../course/format/lesson-address";
import type { Asked } from "../../ui/common/question.svelte";
import { lessonTranslations } from "../../ui/translation/lesson-translations.svelte";
import { canTakeOver, freshQuestion, needsOf } from "../session/machine-needs";

export interface Destination {
    lesson: Lesson;
    step: string | undefined;
}

export type Route =
    /** On this page, in the running machine. */
    | (Destination & { kind: "share" })
    /** On this page, in a new machine, since the lesson does not fit the running one. */
    | (Destination & { kind: "fresh" })
    /** A page load, which restores the lesson's checkpoint. */
    | (Destination & { kind: "resume" })
    /** A page load into or out of a drill, which shares its page with nothing. `move`: as below. */
    | (Destination & { kind: "drill"; move: Asked | undefined })
    /** A page load, from the VM to a sandbox on the server or back. */
    | (Destination & { kind: "move"; move: Asked })
    /** A page load into a link or the studio. */
    | { kind: "exit" };

/** The page that the student is leaving. */
export interface Origin {
    lesson: Lesson;
    /** What its machine was made for. */
    needs: MachineNeeds;
    /** Only the VM has checkpoints. */
    machine: "vm" | "sandbox" | "native";
}

/** What is known of the lesson that the student wants. */
export interface Arrival {
    /** "continued": the running VM started from it, or saved it. */
    checkpoint: "none" | "continued" | "other";
    /** The question to ask if it cannot run where this page's machine does. */
    move: Asked | undefined;
}

export function planRoute(from: Origin, to: Destination, { checkpoint, move }: Arrival): Route {
    if (from.lesson.drill || to.lesson.drill) return { kind: "drill", ...to, move };
    if (move) return { kind: "move", ...to, move };
    const fits = !projectBetween(from, to) && canTakeOver(capacityOf(from), needsOf(to.lesson));
    if (fits && checkpoint !== "other") return { kind: "share", ...to };
    return { kind: checkpoint === "none" ? "fresh" : "resume", ...to };
}

/** A project shares no machine: a process that another lesson left running there could use the project's repository. */
const projectBetween = (from: Origin, to: Destination): Lesson | undefined =>
    [to.lesson, from.lesson].find(({ project }) => project);

/** All sandboxes have the same memory, and a lesson that needs more has moved to the tab. */
const capacityOf = ({ needs, machine }: Origin): MachineNeeds =>
    machine === "sandbox" ? { ...needs, memory: Infinity } : needs;

/** What the student must agree to before anything is saved. undefined: nothing. */
export function confirmationOf(route: Route, from: Origin): Asked | undefined {
    switch (route.kind) {
        case "share":
        case "resume":
        case "exit":
            return undefined;
        case "move":
            return route.move;
        case "fresh":
            return freshQuestion(route.lesson, capacityOf(from), {
                onServer: from.machine === "sandbox",
                isSaved: from.machine === "vm",
                project: projectBetween(from, route),
            });
        case "drill":
            if (from.lesson.drill || from.machine === "vm") return undefined;
            return route.move ?? drillOnServer(route.lesson);
    }
}

/** What is still unsaved after the page has tried to save everything. */
export interface Unsaved {
    /** The browser does not have all files and progress. */
    files: boolean;
    /** Titles of the lessons whose checkpoints lack work. */
    lessons: readonly string[];
}

/** Names what the route would lose. undefined: nothing. */
export function warningOf(route: Route, { files, lessons }: Unsaved): Asked | undefined {
    if (route.kind === "share") return undefined;
    const losses: Message[] = [];
    if (files && route.kind !== "fresh")
        losses.push(
            msg("This browser has not saved your files and progress, so your changes in this tab will be lost."),
        );
    if (lessons.length > 0)
        losses.push(
            msg(
                "The machine could not be saved, so your latest changes to the containers and images of {lessons} will be lost.",
                { lessons: list(lessons.map(title => msg('"{title}"', { title }))) },
            ),
        );
    if (losses.length === 0) return undefined;
    return {
        title: t("Leave without saving?"),
        text: translate(sentences(...losses)),
        yes: t("Leave anyway"),
        no: t("Stay here"),
        danger: true,
    };
}

/** From one drill to another: the next page removes the checkpoints of this one. */
export const endsAttempt = (route: Route, from: Origin): boolean =>
    route.kind === "drill" && Boolean(from.lesson.drill && route.lesson.drill);

const drillOnServer = (drill: Lesson): Asked => ({
    title: t("Start the drill on a fresh machine?"),
    text: t(
        '"{title}" gets a machine of its own. It replaces this one, so the containers and images that you made are lost. Files and progress are kept.',
        { title: lessonTranslations.shown(drill).title },
    ),
    yes: t("Start the drill"),
    no: t("Stay here"),
    danger: true,
});
