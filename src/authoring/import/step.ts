/** What a step needs besides its prose: checks, and the lines of its solution. */
import { splitLine } from "../../checks/shell/command-line";
import { onlyReads } from "./reading";
import type { ImportReport, Place } from "./report";
import { asOneLine, waits } from "./shell-lines";
import type { Typed } from "./prose";

export interface StepChecks {
    expect: Record<string, unknown>[];
    questions?: Record<string, unknown>;
    /** To be added to the solution. */
    solve: string[];
}

/** A script of the source as a check. Scripts that ask for bash, or for nothing, get bash: `sh` is a smaller shell here. */
export function scriptCheck(title: string, script: string): Record<string, unknown> {
    const [, interpreter = "bash"] = /^#!\s*(?:\/usr\/bin\/env\s+)?(?:\S*\/)?(\w+)/.exec(script) ?? [];
    const body = script.replace(/^#!.*\n/, "").trim();
    const end = ["VERIFY", "END_OF_VERIFY"].find(word => !body.split("\n").includes(word)) ?? "END_OF_THE_SCRIPT";
    const run =
        interpreter === "sh" || interpreter === "dash"
            ? body
            : `${interpreter} /proc/self/fd/3 3<<'${end}'\n${body}\n${end}`;
    return { script: { name: `what the step "${title}" asks for`, reads: onlyReads(body), run: `${run}\n` } };
}

/** For a step whose source checks nothing: that the student has typed its last command, or says to have read it. */
export function madeUpChecks(
    title: string,
    commands: readonly Typed[],
    { report, place }: { report: ImportReport; place: Place },
): StepChecks {
    const [last] = commands
        .filter(({ command }) => !command.includes("\n") && splitLine(command).length > 0)
        .toSorted((one, other) => Number(waits(one.command) === undefined) - Number(waits(other.command) === undefined))
        .slice(-1);
    if (last) {
        const ends = waits(last.command) === undefined;
        report.add(
            "import.made-up",
            last,
            `Nothing checks the step "${title}", so it passes when the student has run \`${last.command}\`.`,
            "Check what the command has brought about instead: container, image, http, file or script in checks.yaml.",
        );
        return { expect: [{ command: { ran: last.command, ...(!ends && { code: "any" }) } }], solve: [] };
    }
    report.add(
        "import.made-up",
        place,
        `The step "${title}" has nothing to check and nothing to run, so it asks whether the student has read it.`,
        "Ask about what was read (questions and answer in checks.yaml), or move the text into another step.",
    );
    return {
        questions: { read: { ask: "Have you read this part?", choices: ["Yes, go on", "Not yet"] } },
        expect: [
            { answer: { question: "read", accept: "Yes, go on", explain: 'Read it first, then choose "Yes, go on".' } },
        ],
        solve: ["#: answer read = Yes, go on"],
    };
}

/** Commands, and other lines with where they come from, as lines of solve.sh. What no machine can type stays as a comment. */
export function solveLines(
    title: string,
    commands: readonly Typed[],
    { report, place, others = [] }: { report: ImportReport; place: Place; others?: { text: string; line: number }[] },
): string[] {
    const typed = commands.map(({ command, file, line }) => {
        const reason = waits(command);
        if (reason === undefined) return { text: asOneLine(command), line };
        const shown = command.replace(/\n/g, " ");
        report.add(
            "import.left-out",
            { file, line },
            `\`${shown}\` ${reason}, so solve.sh has it only as a comment.`,
            "Write lines into solve.sh that bring about the same and end, or leave it out if no check needs it.",
        );
        return { text: `# ${shown}   (${reason})`, line };
    });
    const lines = [...others, ...typed].toSorted((one, other) => one.line - other.line).map(({ text }) => text);
    if (lines.some(line => !/^#(?!:)/.test(line))) return lines;
    report.add(
        "import.made-up",
        place,
        `The source does not say what is to be typed in the step "${title}", so its solution does nothing.`,
        `Write the lines that pass it into solve.sh, below "## step:", instead of \`true\`.`,
    );
    return [...lines, "true"];
}
