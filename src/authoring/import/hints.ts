/** The three hints that a step needs, from vague to exact: from the source's tips and solution, the rest made up. */
import { parseCommand, splitLine } from "../../course/checks/shell/command-line";
import { fenceFor } from "./fence-words";
import type { ImportReport, Place } from "./report";

export interface Help {
    kind: "tip" | "solution";
    markdown: string;
}

const solutionWords = /solution|answer|solved|l[öo]sung|r[ée]ponse|respuesta|soluci[óo]n|soluzione|solu[çc][ãa]o/i;
const tipWords = /tip|hint|help|clue|nudge|hinweis|hilfe|indice|astuce|pista|ayuda|stuck|suggestion/i;

/** What a folded part is, by its summary; undefined for one that belongs to the prose ("Info"). */
export function helpKind(summary: string): Help["kind"] | undefined {
    if (solutionWords.test(summary)) return "solution";
    return tipWords.test(summary) ? "tip" : undefined;
}

export interface HintContext {
    title: string;
    commands: readonly string[];
    report: ImportReport;
    place: Place;
}

export function hintsFor(help: readonly Help[], { title, commands, report, place }: HintContext): string[] {
    const written = (kind: Help["kind"]) =>
        help.filter(one => one.kind === kind && one.markdown !== "").map(one => one.markdown);
    const tips = written("tip");
    const solution = written("solution").join("\n\n");
    const madeUp: string[] = [];
    const invent = (which: string, text: string) => {
        madeUp.push(which);
        return text;
    };
    const last = solution || (tips.length >= 3 ? tips.pop()! : undefined);
    const [first, ...others] = tips;
    const hints = [
        first ?? invent("first", `Read the step again. What is there at its end ("${title}") that is not there yet?`),
        others.length > 0 ? others.join("\n\n") : invent("second", inKinds(commands)),
        last ?? invent("third", exact(commands)),
    ];
    if (madeUp.length > 0)
        report.add(
            "import.made-up",
            place,
            madeUp.length === 3
                ? `The step "${title}" has no hints, so three were made up.`
                : `The step "${title}" lacks its ${madeUp.join(" and ")} hint, so ${madeUp.length === 1 ? "one was" : "two were"} made up.`,
            "Write three hints in checks.yaml, from vague to exact; the third may give the answer.",
        );
    return hints;
}

function inKinds(commands: readonly string[]): string {
    const kinds = [
        ...new Set(
            commands
                .flatMap(command => splitLine(command.split("\n")[0]!))
                .map(words => parseCommand(words).verb.join(" "))
                .filter(verb => /^[a-z][\w .-]*$/.test(verb)),
        ),
    ].slice(0, 5);
    return kinds.length === 0
        ? "Go through the step from its beginning and do one thing after the other. Which one have you not done?"
        : `What you need here: ${kinds.map(kind => `\`${kind}\``).join(", ")}.`;
}

function exact(commands: readonly string[]): string {
    const code = commands.join("\n");
    return commands.length === 0
        ? "The step's text names everything that is to be done. Do it in that order, then press Check."
        : `Type this:\n\n${fenceFor(code)}bash run\n${code}\n${fenceFor(code)}`;
}
