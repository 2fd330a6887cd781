/** The check kind `command`: a command that the student ran in a terminal, in this step. */
import { authored, list, msg, sentences, type Translatable } from "../../../../shared/i18n/message";
import type { CheckContext, CheckKind, CheckResult, CommandRecord, RunningCommand } from "../../check";
import { endOf, whyItFailed } from "../../explain/command-error";
import { meant } from "../../explain/mistyped";
import { failer, pass } from "../../outcome";
import { operandsOf, sameProgram } from "../../shell/compare";
import { executedBy, executedIn, type Executed } from "../../shell/executed";
import type { Invocation } from "../../shell/invocation";
import { choicesOf, schema, type CommandSpec } from "./spec";
import { WantedCommand, type Line } from "./wanted";

const failures = {
    "command.never-ran": "The student has not run it in this step.",
    "command.earlier": "The student ran it before this step began.",
    "command.almost": "The student ran it with different flags or arguments, or a similar command.",
    "command.mistyped": "The student mistyped it.",
    "command.running": "It is still running in a terminal.",
    "command.failed": "The student ran it, and it failed.",
    "command.wrong-code": "The student ran it, and its exit status is not the expected one.",
    "command.wrong-output": "The student ran it, and it did not print what the step asks for.",
    "command.too-few": "The student has not run it often enough.",
};
const fail = failer(failures);

export const command: CheckKind<CommandSpec> = {
    name: "command",
    summary: "A command that the student ran in a terminal in this step, its exit status and its output.",
    schema,
    failures,
    describe: inWords,
    run,
};

/** Never the regular expression: nobody who learns Docker can read it. */
function inWords(spec: CommandSpec): Translatable {
    const [ran] = choicesOf(spec);
    if (spec.wanted !== undefined) return authored(spec.wanted);
    if (ran !== undefined) return msg("the command `{command}`", { command: ran });
    return spec.prints
        ? msg('a command that prints "{output}"', { output: list(spec.prints) })
        : msg("the command that the step describes");
}

/** The command that the student can be told to type: not one with wildcards. */
function exampleOf(spec: CommandSpec): string | undefined {
    const [ran] = choicesOf(spec);
    return spec.wanted !== undefined && /\*|\.\.\./.test(ran ?? "") ? undefined : ran;
}

type Typed = CommandRecord & Line;

async function run(spec: CommandSpec, context: CheckContext): Promise<CheckResult> {
    const { began } = context;
    const lines = [...executedIn(context.commands)].map(([record, executed]): Typed => ({ ...record, executed }));
    const recent = lines.filter(({ at }) => at > began);
    const running = context.running.map(one => ({ ...one, code: 0, executed: executedBy({ ...one, code: 0 }) }));
    const wanted = await WantedCommand.of(spec, [...recent, ...running], context);
    const named = spec.ran !== undefined || spec.matches !== undefined;
    const wantedCode = spec.code ?? (named ? 0 : "any");
    const endsRight = (status: Executed["status"]): boolean =>
        wantedCode === "any" || (status === "failed" ? wantedCode !== 0 : (status ?? 0) === wantedCode);
    // a log that is being followed has printed what it has printed
    const shown = spec.prints && spec.code === undefined ? running.filter(({ since }) => since > began) : [];
    const good = [...recent, ...shown].flatMap(line =>
        wanted.printedBy(line)
            ? wanted
                  .statusesIn(line)
                  .filter(endsRight)
                  .map(() => line)
            : [],
    );
    const often = spec.count ?? 1;
    if (good.length >= often)
        return pass(
            good.length === 0
                ? msg("No command is needed.")
                : msg("You ran `{command}`.", { command: good.at(-1)!.command.trim() }),
        );
    const expected = inWords(spec);
    const isIt = (line: Line): boolean => (named ? wanted.statusesIn(line).length > 0 : wanted.printedBy(line));
    const going = running.find(isIt);
    if (going) return stillRunning(going, expected);
    const last = recent.findLast(isIt);
    if (last && last === good.at(-1))
        return fail("command.too-few", {
            message: msg(
                "You ran `{command}` {count, plural, =1 {once} =2 {twice} other {# times}} in this step, but you need to run it {wanted, plural, =1 {once} =2 {twice} other {# times}}. Run it again.",
                { command: last.command.trim(), count: good.length, wanted: often },
            ),
            expected: msg("{wanted}, {count, plural, =1 {once} =2 {twice} other {# times}}", {
                wanted: expected,
                count: often,
            }),
            found: msg("{count, plural, =1 {once} =2 {twice} other {# times}}", { count: good.length }),
        });
    if (last && !wanted.statusesIn(last).some(endsRight)) return wrongEnd(last, wantedCode, context);
    if (last)
        return fail("command.wrong-output", {
            message: msg(
                "You ran `{command}`, but it did not print what this step asks for: {wanted}. Compare its output with the step's instructions, then run it again.",
                {
                    command: last.command.trim(),
                    wanted:
                        spec.wanted === undefined
                            ? msg('"{text}"', { text: list(spec.prints ?? []) })
                            : authored(spec.wanted),
                },
            ),
            expected,
            found: msg("other output"),
            excerpt: endOf(last),
        });
    const earlier = lines.findLast(line => isIt(line) && wanted.printedBy(line));
    const example = exampleOf(spec);
    return (
        mistyped(isIt, recent) ??
        almost(wanted, example === undefined ? expected : `\`${example}\``, recent) ??
        (earlier &&
            fail("command.earlier", {
                message: msg(
                    "You ran `{command}` before this step began. Run it again now: things have changed since.",
                    { command: earlier.command.trim() },
                ),
                expected: msg("{wanted}, in this step", { wanted: expected }),
                found: msg("run in an earlier step"),
            })) ??
        fail("command.never-ran", {
            message: sentences(
                example === undefined
                    ? msg("This step asks for {wanted}. Run it in a terminal.", { wanted: expected })
                    : msg("Run `{command}` in a terminal.", { command: example }),
                busyTerminal(context),
            ),
            expected,
            found: recent.at(-1)
                ? msg("the last command was `{command}`", { command: recent.at(-1)!.command.trim() })
                : msg("no command in this step"),
        })
    );
}

const stillRunning = ({ command: line, terminal }: RunningCommand, expected: Translatable) =>
    fail("command.running", {
        message: msg(
            "`{command}` is still running in terminal {terminal}. Wait for the prompt to return. If it does not exit on its own, press Ctrl+C there.",
            { command: line.trim(), terminal },
        ),
        expected,
        found: msg("still running"),
    });

async function wrongEnd(last: CommandRecord, wantedCode: number | "any", context: CheckContext): Promise<CheckResult> {
    const line = last.command.trim();
    if (wantedCode !== 0)
        return fail("command.wrong-code", {
            message: msg(
                "You ran `{command}`. It exited with status {status}, but this step asks for status {wanted}. Compare the command with the step's instructions.",
                { command: line, status: last.code, wanted: wantedCode },
            ),
            expected: msg("status {status}", { status: wantedCode }),
            found: msg("status {status}", { status: last.code }),
        });
    return fail("command.failed", {
        message: sentences(
            msg("You ran `{command}`, but it failed.", { command: line }),
            (await whyItFailed({ ...last, code: last.code || 1 }, context)) ??
                msg("The end of its output in the terminal shows why."),
        ),
        expected: msg("the command, without an error"),
        found: last.code === 0 ? msg("an error message") : msg("it exited with status {status}", { status: last.code }),
        excerpt: endOf(last),
    });
}

/** Nothing can be typed while a program holds the only terminal. */
function busyTerminal({ running }: CheckContext): Translatable | undefined {
    const [first] = running;
    if (!first) return undefined;
    return msg(
        "Terminal {terminal} is busy with `{command}`: open another one with the + button above it, or press Ctrl+C there to stop it.",
        { terminal: first.terminal, command: first.command.trim() },
    );
}

function mistyped(isIt: (line: Line) => boolean, recent: readonly CommandRecord[]): CheckResult | undefined {
    for (const record of recent.toReversed()) {
        const slip = meant(record);
        const line = slip && { command: slip.command, code: 0 };
        if (!line || !isIt({ ...line, executed: executedBy(line) })) continue;
        return fail("command.mistyped", {
            message: sentences(
                msg("You typed `{command}`.", { command: record.command.trim() }),
                slip.why,
                msg("Type `{command}`.", { command: slip.command }),
            ),
            expected: `\`${slip.command}\``,
            found: `\`${record.command.trim()}\``,
        });
    }
    return undefined;
}

/** The same command with something missing, or another one about the same thing: `kill` for `stop`. */
function almost(wanted: WantedCommand, expected: Translatable, recent: readonly Line[]): CheckResult | undefined {
    const one = wanted.choices[0]?.[0];
    if (!one) return undefined;
    const other = (
        differs: (given: Invocation, whole: Executed) => Translatable | undefined,
    ): CheckResult | undefined => {
        for (const { command: line, executed } of recent.toReversed())
            for (const whole of executed) {
                const words = differs(whole.invocation, whole);
                if (words === undefined) continue;
                return fail("command.almost", {
                    message: sentences(
                        msg("You ran `{command}`, but this step asks for {wanted}.", {
                            command: line.trim(),
                            wanted: expected,
                        }),
                        words,
                    ),
                    expected,
                    found: `\`${line.trim()}\``,
                });
            }
        return undefined;
    };
    const quoted = (parts: readonly string[]): Translatable => list(parts.map(part => `\`${part}\``));
    const difference = (given: Invocation, whole: Executed): Translatable | undefined => {
        const lacking = wanted.lackOf(one, whole);
        if (lacking.length > 0) return msg("Missing: {arguments}.", { arguments: quoted(lacking) });
        const unwanted = wanted.unwantedIn(given);
        return unwanted.length === 0 ? undefined : msg("Leave out: {flags}.", { flags: quoted(unwanted) });
    };
    const isDocker = ({ program }: Invocation): boolean => program.startsWith("docker ");
    const object = operandsOf(one).join(" ");
    return (
        other((given, whole) => (sameProgram(one, given) ? difference(given, whole) : undefined)) ??
        other(given =>
            isDocker(one) &&
            isDocker(given) &&
            !sameProgram(one, given) &&
            object !== "" &&
            operandsOf(given).join(" ") === object
                ? ""
                : undefined,
        )
    );
}
