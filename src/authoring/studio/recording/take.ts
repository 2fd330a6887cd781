/** A take: what an author has recorded and said about it, until it is written into the lesson. It is stored as it is. */
import * as v from "valibot";
import { parseCommand, splitLine } from "../../../course/checks/shell/command-line";
import { opensShell, scriptedShell } from "../../../course/proposals/container-shell";
import { lineProblem } from "../../lint/lint-typed";

const commandSchema = v.object({
    kind: v.literal("command"),
    isKept: v.boolean(),
    command: v.string(),
    terminal: v.number(),
    /** undefined while it runs. */
    code: v.optional(v.number()),
    printed: v.string(),
    /** `answer`: a text in the output. `others`: wrong choices, one in each line. */
    prediction: v.optional(v.object({ ask: v.string(), answer: v.string(), others: v.string() })),
});

const saveSchema = v.object({
    kind: v.literal("save"),
    isKept: v.boolean(),
    path: v.string(),
    content: v.custom<Uint8Array>(ArrayBuffer.isView),
    /** The workspace had no such file. */
    isNew: v.boolean(),
    /** Students begin with it. */
    isStartFile: v.boolean(),
});

export const takeSchema = v.object({
    format: v.literal(1),
    id: v.string(),
    /** The lesson's. */
    folder: v.string(),
    /** The lesson's id, by which it is found after its folder was renamed. undefined if another lesson has it too. */
    lesson: v.optional(v.string()),
    kind: v.picklist(["step", "setup", "right", "wrong"]),
    /** The id of the step that this is a way through, or that it comes before; undefined: it comes last. */
    step: v.optional(v.string()),
    actions: v.array(v.variant("kind", [commandSchema, saveSchema])),
    /** undefined until they have been proposed. `yaml`: one entry of `expect`. `byDefault`: the tick that was proposed. */
    checks: v.optional(
        v.array(
            v.object({
                yaml: v.string(),
                isTicked: v.boolean(),
                isEdited: v.optional(v.boolean()),
                byDefault: v.optional(v.boolean()),
            }),
        ),
    ),
    title: v.string(),
    text: v.string(),
    /** Its commands and files go only into the solution. */
    isOwnWork: v.boolean(),
    /** Of a wrong way: commands, one in each line. */
    undo: v.string(),
});

export type Take = v.InferOutput<typeof takeSchema>;
export type CommandAction = v.InferOutput<typeof commandSchema>;
export type SaveAction = v.InferOutput<typeof saveSchema>;
export type Action = CommandAction | SaveAction;

/** The exit status after Ctrl-C. */
const INTERRUPTED = 130;

/** It waits for keys, so no solution can type it as it is. */
export const isEndless = ({ command, code }: CommandAction): boolean =>
    code === undefined ||
    code === INTERRUPTED ||
    opensShell({ command }) ||
    lineProblem({ text: command, file: "", line: 1 })?.code === "lesson.endless-line" ||
    /\bkubectl\b.* (edit|-w|--watch|-it .*\b(ba)?sh$)( |$)/.test(command);

export const programOf = (command: string): string => parseCommand(splitLine(command)[0] ?? [""]).verb[0] ?? "";

/** What a solution types for it; undefined if it cannot repeat it. */
export const scriptedCommand = (action: CommandAction): string | undefined =>
    isEndless(action) ? scriptedShell(action.command, action.code === undefined) : action.command;

/** Those that a solution repeats, as their author did them. */
export const repeated = (actions: readonly Action[]): Action[] =>
    actions.filter(action => action.isKept && (action.kind === "save" || scriptedCommand(action) !== undefined));

/** The same, as a solution does them. */
export const replayed = (actions: readonly Action[]): Action[] =>
    repeated(actions).map(action =>
        action.kind === "save" ? action : { ...action, command: scriptedCommand(action)! },
    );

type Check = NonNullable<Take["checks"]>[number];

/** The checks after a new proposal. The author's edits and ticks stay, but a tick that was only proposed does not. */
export function withProposals(
    earlier: readonly Check[],
    proposed: readonly Pick<Check, "yaml" | "isTicked">[],
): Check[] {
    const chosen = earlier.filter(({ isTicked, byDefault, isEdited }) => !isEdited && isTicked !== byDefault);
    return [
        ...proposed.map(one => chosen.find(({ yaml }) => yaml === one.yaml) ?? { ...one, byDefault: one.isTicked }),
        ...earlier.filter(({ isEdited }) => isEdited),
    ];
}

const NOT_FOUND = 127;

/** Equal for two lists that leave a guest in the same state. A command that the shell did not find has changed nothing. */
export const effectOf = (actions: readonly Action[]): string =>
    JSON.stringify(
        actions.flatMap(action => {
            if (action.kind === "save") return `#: save ${action.path}`;
            return action.code === NOT_FOUND && splitLine(action.command).length === 1 ? [] : action.command;
        }),
    );
