/** A step from its converted text: its checks, its hints and the lines of its solution. */
import { simpleCommands } from "../../course/checks/shell/script";
import type { FileContent } from "../../course/format/file-tree";
import { saveLine, type Scene, type StepDraft } from "./draft";
import { hintsFor, type Help } from "./hints";
import type { Quiz } from "./killercoda/katacoda-quiz";
import { addFile } from "./lesson-files";
import type { Prose, Typed } from "./prose";
import { onlyReads } from "./reading";
import type { ImportReport, Place } from "./report";
import { asOneLine, waits } from "./shell-lines";
import { nameFor } from "./words";

export interface StepSource extends Pick<Prose, "markdown" | "commands" | "saved"> {
    id: string;
    title: string;
    /** Of its entry in the source's list. */
    place: Place;
    /** Its texts, in the order in which their commands and files come. */
    files: string[];
    help: Help[];
    /** What the lesson's introduction has the student type and save before this step. */
    before?: Pick<Prose, "commands" | "saved"> | undefined;
    /** The script that checks it. */
    verify?: string | undefined;
    quizzes?: Quiz[];
    scene?: Scene | undefined;
}

/** Makes the steps of one lesson, in their order. */
export class StepBuilder {
    readonly #questions = new Set<string>();
    /** What the steps so far have saved, by path. */
    readonly #saved = new Map<string, string>();

    /** `files`: the lesson's, into whose folder solution/ the saved files go. */
    constructor(
        private readonly files: Map<string, FileContent>,
        private readonly report: ImportReport,
    ) {}

    build(source: StepSource): StepDraft {
        const { id, title, place, markdown, scene, help, verify, before } = source;
        const { report } = this;
        const quizzes = [...(source.quizzes ?? [])];
        const expect = verify === undefined ? [] : [scriptCheck(title, verify)];
        if (expect.length + quizzes.length === 0) expect.push(...this.#madeUpChecks(source));
        if (expect.length + quizzes.length === 0) quizzes.push(confirmation(source, report));
        const asked = quizzes.map(quiz => ({
            ...quiz,
            name: nameFor(source.quizzes?.length ? "quiz" : "read", this.#questions, "question"),
        }));

        const saves = [...(before?.saved ?? []), ...source.saved].map(({ path, code, place }) => {
            this.#saved.set(path, code);
            return { from: addFile(this.files, "solution", path, code), path, ...place };
        });
        const typed = [...(before?.commands ?? []), ...source.commands];
        const solve = [
            ...saves.map(save => ({ ...save, text: saveLine(save) })),
            ...typed.map(one => ({ ...one, text: solveLine(one, report) })),
        ]
            .sort(
                (one, other) =>
                    source.files.indexOf(one.file) - source.files.indexOf(other.file) || one.line - other.line,
            )
            .map(({ text }) => text)
            .concat(asked.map(({ name, answer }) => `#: answer ${name} = ${answer}`));
        if (solve.every(line => /^#(?!:)/.test(line))) {
            report.add(
                "import.made-up",
                place,
                `The source does not say what is to be typed in the step "${title}", so its solution does nothing.`,
                `Write the lines that pass it into solve.sh, below "## step:", instead of \`true\`.`,
            );
            solve.push("true");
        }
        return {
            id,
            title,
            place: source.files[0] === undefined ? place : { file: source.files[0], line: 1 },
            markdown,
            scene,
            ...(asked.length > 0 && { questions: Object.fromEntries(asked.map(one => [one.name, one.question])) }),
            expect: [...expect, ...asked.map(({ name, right }) => ({ answer: { question: name, ...right } }))],
            hints: hintsFor(help, { title, commands: source.commands.map(({ command }) => command), report, place }),
            solve,
            saves: saves.map(({ from, path }) => ({ from, path })),
        };
    }

    /** For a step whose source checks nothing. Only what its solution does: the last command that it types, or its files. */
    #madeUpChecks({ title, commands, saved }: StepSource): Record<string, unknown>[] {
        const last = outsideContainers(commands).findLast(
            ({ command }) =>
                !command.includes("\n") &&
                waits(command) === undefined &&
                simpleCommands(command, new Map()).some(({ nested }) => !nested),
        );
        if (last) {
            this.report.add(
                "import.made-up",
                last,
                `Nothing checks the step "${title}", so it passes when the student has run \`${last.command}\`.`,
                "Check what the command has brought about instead: container, image, http, file or script in checks.yaml.",
            );
            return [{ command: { ran: last.command } }];
        }
        return [...new Map(saved.map(({ path, code }) => [path, code]))].flatMap(([path, code]) => {
            const earlier = this.#saved.get(path) ?? this.files.get(`start/${path}`);
            if (typeof earlier !== "string") return [{ file: { path } }];
            // that the file exists would hold before the student has done anything
            const added = code.split("\n").find(line => !spaced(earlier).includes(spaced(line)));
            return added === undefined ? [] : [{ file: { path, contains: added.trim() } }];
        });
    }
}

/** Without what is typed at a container's prompt, where a `command` check of the VM's shell would not find it. */
function outsideContainers(commands: readonly Typed[]): Typed[] {
    let inside = false;
    return commands.filter(({ command }) => {
        if (/\bdocker\b/.test(command)) inside = waits(command) === "waits for keys";
        else if (command === "exit") inside = false;
        return !inside;
    });
}

/** As the `file` check compares text. */
const spaced = (text: string): string => text.replace(/\s+/g, " ").trim();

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

/** The question for a step in which nothing can be checked. */
function confirmation({ title, place, commands, saved }: StepSource, report: ImportReport): Quiz {
    const reads = commands.length + saved.length === 0;
    report.add(
        "import.made-up",
        place,
        reads
            ? `The step "${title}" has nothing to check and nothing to run, so it asks whether the student has read it.`
            : `The step "${title}" has no command or file that a check can ask for, so it asks whether the student has done it.`,
        reads
            ? "Ask about what was read (questions and answer in checks.yaml), or move the text into another step."
            : "Check what the step brings about instead (checks.yaml), and write lines into solve.sh that do it.",
    );
    const answer = "Yes, go on";
    return {
        question: { ask: `Have you ${reads ? "read" : "done"} this part?`, choices: [answer, "Not yet"] },
        right: { accept: answer, explain: `${reads ? "Read" : "Do"} it first, then choose "${answer}".` },
        answer,
    };
}

/** What no machine can type stays as a comment. */
function solveLine({ command, file, line }: Typed, report: ImportReport): string {
    const reason = waits(command);
    if (reason === undefined) return asOneLine(command);
    const shown = command.replace(/\n/g, " ");
    report.add(
        "import.left-out",
        { file, line },
        `\`${shown}\` ${reason}, so solve.sh has it only as a comment.`,
        "Write lines into solve.sh that bring about the same and end, or leave it out if no check needs it.",
    );
    return `# ${shown}   (${reason})`;
}
