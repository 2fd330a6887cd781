/**
 * What a student has to do again in a fresh machine: after a reload the files and the passed steps are there, but the
 * containers and images of those steps are not, and the next step builds on them.
 */
import type { CommandRecord } from "../checks/check";
import type { Gap, LessonState } from "./runner";
import { parseCommand, splitLine } from "../checks/shell/command-line";
import type { Step } from "../format/lesson";
import { solveActions } from "../format/solve-script";

/** Subcommands of docker that only look. */
const looking = [
    ..."ps images logs inspect history top port stats diff info version events search".split(" "),
    ...["compose ps", "compose logs", "compose config", "compose images", "compose top", "network ls", "volume ls"],
    ...["network inspect", "volume inspect", "system df"],
];

/** A line that leaves nothing behind in the machine. */
export function onlyLooks(line: string): boolean {
    return splitLine(line)
        .map(parseCommand)
        .every(({ verb: [program, ...rest] }) =>
            program === "docker"
                ? looking.includes(rest.join(" "))
                : /^(ls|cat|head|tail|grep|curl|echo|clear|reset|pwd|whoami|which|history|less|wc)$/.test(
                      program ?? "",
                  ),
        );
}

/** A block to type, or a link to the preview or the Inspector. */
const SHOWS_MACHINE = /(?:```|~~~).* (?:run|copy)\b|\]\((?:port|inspector):/;

/** The step can be done without the machine. */
const onlyAsks = (step: Step): boolean =>
    step.expect.every(({ kind }) => kind === "answer") &&
    solveActions(step.solve).every(({ kind }) => kind !== "type") &&
    step.open === undefined &&
    !SHOWS_MACHINE.test(step.prose);

interface Passed {
    step: Step;
    /** Milliseconds since 1970; undefined: not passed. */
    passedAt: number | undefined;
}

/**
 * The commands, in order, that bring back what `step` builds on: those of the steps that it needs and that passed in an
 * earlier machine, or in a gap of this one, without those that it has seen all the same. `since`: when this machine
 * began.
 */
export function lostWork(
    step: Step,
    all: readonly Passed[],
    { since, gaps = [], commands }: { since: number; gaps?: readonly Gap[]; commands: readonly CommandRecord[] },
): string[] {
    if (onlyAsks(step)) return [];
    const isLost = (at: number) => at < since || gaps.some(({ from, to }) => at > from && at < to);
    const needed = new Set<string>();
    const visit = (id: string): void => {
        if (needed.has(id)) return;
        needed.add(id);
        for (const need of all.find(one => one.step.id === id)?.step.needs ?? []) visit(need);
    };
    step.needs.forEach(visit);
    const again = new Set(
        commands.filter(({ at, code }) => !isLost(at) && code === 0).map(({ command }) => command.trim()),
    );
    return all
        .filter(one => needed.has(one.step.id) && one.passedAt !== undefined && isLost(one.passedAt))
        .flatMap(one => linesOf(one.step))
        .filter(line => !again.has(line.trim()));
}

/** What a step's solution types and leaves something behind. */
const linesOf = (step: Step): string[] =>
    solveActions(step.solve).flatMap(action =>
        action.kind === "type" && !onlyLooks(action.line) ? [action.line] : [],
    );

/** The commands, in order, that do the passed steps again in a machine that has none of them. A challenge gives none. */
export const passedLines = ({ lesson, steps }: Pick<LessonState, "lesson" | "steps">): string[] =>
    lesson.challenge ? [] : lesson.steps.filter(({ id }) => steps[id]?.kind === "passed").flatMap(linesOf);
