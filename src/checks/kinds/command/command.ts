/** The check kind `command`: a command that the student ran in a terminal, in this step. */
import * as v from "valibot";
import type { CheckContext, CheckKind, CheckResult, CommandRecord, RunningCommand } from "../../check";
import { endOf, whyItFailed } from "../../explain/command-error";
import { lackOf, parseCommand, sameVerb, splitLine } from "../../shell/command-line";
import { count, pattern, text, wanted } from "../../fields";
import { meant } from "../../explain/mistyped";
import { failer, pass, spoken, times } from "../../outcome";
import { toPattern, type Pattern } from "../../patterns/patterns";

const schema = v.pipe(
    v.strictObject({
        ran: v.optional(
            text(
                "The command, such as `docker ps -a`. The order of flags, long flag names, additional flags, spaces and quotes make no difference.",
            ),
        ),
        matches: v.optional(pattern("A regular expression that the command line must match.")),
        wanted: wanted("`docker logs clock`, with or without `-f`"),
        code: v.optional(
            v.pipe(
                v.union([v.pipe(v.number(), v.integer()), v.literal("any")]),
                v.description("The exit status it must have; `any` for any. Default: 0."),
            ),
        ),
        count: v.optional(count("How many times at least, in this step. Default: 1.")),
    }),
    v.check(spec => spec.ran !== undefined || spec.matches !== undefined, "needs `ran` or `matches`"),
);

export type CommandSpec = v.InferOutput<typeof schema>;

const failures = {
    "command.never-ran": "The student has not run it in this step.",
    "command.earlier": "The student ran it before this step began.",
    "command.almost": "The student ran it with different flags or arguments, or a similar command.",
    "command.mistyped": "The student mistyped it.",
    "command.running": "It is still running in a terminal.",
    "command.failed": "The student ran it, and it failed.",
    "command.wrong-code": "The student ran it, and its exit status is not the expected one.",
    "command.too-few": "The student has not run it often enough.",
};
const fail = failer(failures);

export const command: CheckKind<CommandSpec> = {
    name: "command",
    summary: "A command that the student ran in a terminal in this step, and its exit status.",
    schema,
    failures,
    describe: inWords,
    run,
};

/** Never the regular expression: nobody who learns Docker can read it. */
function inWords({ wanted: words, ran }: CommandSpec): string {
    return words ?? (ran === undefined ? "the command that the text asks for" : `the command \`${ran}\``);
}

async function run(spec: CommandSpec, context: CheckContext): Promise<CheckResult> {
    const { commands, running, began } = context;
    const matching = spec.matches === undefined ? undefined : await toPattern(spec.matches);
    const fitting = commands.filter(record => isIt(spec, matching, record.command));
    const ran = fitting.filter(record => record.at > began);
    const wantedCode = spec.code ?? 0;
    const good = ran.filter(record => wantedCode === "any" || statusOf(record) === wantedCode);
    const often = spec.count ?? 1;
    if (good.length >= often) return pass(`You ran \`${good.at(-1)!.command.trim()}\`.`);
    const expected = inWords(spec);
    const going = running.find(one => isIt(spec, matching, one.command));
    if (going) return stillRunning(going, expected);
    const last = ran.at(-1);
    if (good.length > 0 && last === good.at(-1))
        return fail("command.too-few", {
            message: `You ran \`${last!.command.trim()}\` ${times(good.length)} in this step, and it is needed ${times(often)}. Run it again.`,
            expected: `${expected}, ${times(often)}`,
            found: times(good.length),
        });
    if (last) return wrongEnd(last, wantedCode, context);
    const earlier = fitting.at(-1);
    const recent = commands.filter(record => record.at > began);
    return (
        mistyped(spec, matching, recent) ??
        almost(spec, recent) ??
        (earlier &&
            fail("command.earlier", {
                message: `You ran \`${earlier.command.trim()}\` before this step began. Run it again now: things have changed since.`,
                expected: `${expected}, in this step`,
                found: "run in an earlier step",
            })) ??
        fail("command.never-ran", {
            message: `${spec.ran === undefined ? `This step asks for ${expected}. Run it` : `Run \`${spec.ran}\``} in a terminal.${busyTerminal(context)}`,
            expected,
            found: recent.at(-1)
                ? `the last command was \`${recent.at(-1)!.command.trim()}\``
                : "no command in this step",
        })
    );
}

/** These go on until somebody presses Ctrl+C, which is no failure then. */
const endless = /\bdocker\b.*\s(?:logs\s.*(?:-\w*f|--follow)|stats|events|attach|(?:compose\s.*)?up)\b/;

const statusOf = ({ command: line, code }: CommandRecord): number => (code === 130 && endless.test(line) ? 0 : code);

const stillRunning = ({ command: line, terminal }: RunningCommand, expected: string) =>
    fail("command.running", {
        message: `\`${line.trim()}\` is still running in terminal ${terminal}. Wait until the prompt is back. If the program never ends by itself, press Ctrl+C there.`,
        expected,
        found: "still running",
    });

async function wrongEnd(last: CommandRecord, wantedCode: number | "any", context: CheckContext): Promise<CheckResult> {
    const line = last.command.trim();
    if (wantedCode !== 0)
        return fail("command.wrong-code", {
            message: `You ran \`${line}\`. It ended with status ${last.code}, but this step asks for status ${wantedCode}. Compare the command with the text of the step.`,
            expected: `status ${wantedCode}`,
            found: `status ${last.code}`,
        });
    return fail("command.failed", {
        message: `You ran \`${line}\`, but it failed. ${(await whyItFailed(last, context)) ?? "Its last lines in the terminal say why."}`,
        expected: "the command, without an error",
        found: `it ended with status ${last.code}`,
        excerpt: endOf(last),
    });
}

/** Nothing can be typed while a program holds the only terminal. */
function busyTerminal({ running }: CheckContext): string {
    const [first] = running;
    if (!first) return "";
    return ` Terminal ${first.terminal} is busy with \`${first.command.trim()}\`: open another one with the plus above it, or press Ctrl+C there to end the program.`;
}

function isIt(spec: CommandSpec, matching: Pattern | undefined, line: string): boolean {
    if (matching && !matching.test(line.trim().replace(/[ \t]+/g, " "))) return false;
    if (spec.ran === undefined) return true;
    const given = splitLine(line).map(parseCommand);
    return splitLine(spec.ran)
        .map(parseCommand)
        .every(one => given.some(other => sameVerb(one, other) && lackOf(one, other).length === 0));
}

function mistyped(
    spec: CommandSpec,
    matching: Pattern | undefined,
    recent: readonly CommandRecord[],
): CheckResult | undefined {
    for (const record of recent.toReversed()) {
        const slip = meant(record);
        if (!slip || !isIt(spec, matching, slip.command)) continue;
        return fail("command.mistyped", {
            message: `You typed \`${record.command.trim()}\`. ${slip.why} Type \`${slip.command}\`.`,
            expected: `\`${slip.command}\``,
            found: `\`${record.command.trim()}\``,
        });
    }
    return undefined;
}

/** The same command with something missing, or another one about the same thing: `kill` for `stop`. */
function almost(spec: CommandSpec, recent: readonly CommandRecord[]): CheckResult | undefined {
    const one = spec.ran === undefined ? undefined : parseCommand(splitLine(spec.ran)[0] ?? []);
    if (!one) return undefined;
    const other = (differs: (given: ReturnType<typeof parseCommand>) => string | undefined) => {
        for (const record of recent.toReversed())
            for (const given of splitLine(record.command).map(parseCommand)) {
                const words = differs(given);
                if (words === undefined) continue;
                return fail("command.almost", {
                    message: `You ran \`${record.command.trim()}\`, but this step asks for \`${spec.ran}\`.${words}`,
                    expected: `\`${spec.ran!}\``,
                    found: `\`${record.command.trim()}\``,
                });
            }
        return undefined;
    };
    return (
        other(given => {
            const lacking = sameVerb(one, given) ? lackOf(one, given) : [];
            return lacking.length === 0 ? undefined : ` Missing: ${spoken(lacking.map(part => `\`${part}\``))}.`;
        }) ??
        other(given =>
            one.verb.length > 1 &&
            one.words.length > 0 &&
            given.verb[0] === one.verb[0] &&
            !sameVerb(one, given) &&
            given.words.join(" ") === one.words.join(" ")
                ? ""
                : undefined,
        )
    );
}
