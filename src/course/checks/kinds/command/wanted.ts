/** Finds the command that a check asks for among those that a line executed. */
import { hasLine } from "../../../../shared/text/wildcards";
import type { CheckContext } from "../../check";
import { toPattern, type Pattern } from "../../patterns/patterns";
import { parseCommand } from "../../shell/command-line";
import { lackOf, sameProgram, sameWord, type Named } from "../../shell/compare";
import type { Executed } from "../../shell/executed";
import { invocationOf, type Invocation } from "../../shell/invocation";
import { simpleCommands } from "../../shell/script";
import { namedObjects } from "./names";
import { choicesOf, type CommandSpec } from "./spec";

export interface Line {
    command: string;
    code: number;
    printed?: string;
    executed: readonly Executed[];
}

interface Asked extends Invocation {
    /** The files that it must redirect its output to. */
    writes: string[];
}

export class WantedCommand {
    /** For each choice, the commands that must all be in one line. */
    readonly choices: Asked[][];
    #pattern: Pattern | undefined;
    #named: Named[] = [];

    private constructor(private readonly spec: CommandSpec) {
        this.choices = choicesOf(spec).map(line =>
            simpleCommands(line, new Map()).flatMap(({ words, writes, nested }) =>
                nested ? [] : [{ ...invocationOf(words), writes: writes.filter(file => file !== "/dev/null") }],
            ),
        );
    }

    /** Asks the engine for ids only if one of the `lines` could need them. */
    static async of(spec: CommandSpec, lines: readonly Line[], context: CheckContext): Promise<WantedCommand> {
        const wanted = new WantedCommand(spec);
        if (spec.matches !== undefined) wanted.#pattern = await toPattern(spec.matches);
        const near = (one: Invocation, { invocation }: Executed): boolean =>
            one.program.startsWith("docker") && sameProgram(one, invocation) && lackOf(one, invocation).length > 0;
        if (wanted.choices.flat().some(one => lines.some(({ executed }) => executed.some(other => near(one, other)))))
            wanted.#named = await namedObjects(context);
        return wanted;
    }

    /** The exit status of each time that the line ran it. */
    statusesIn(line: Line): Executed["status"][] {
        const matched = this.#pattern && this.#matchedIn(line, this.#pattern);
        if (this.choices.length === 0) return matched ?? [line.code];
        if (matched?.length === 0) return [];
        const found = this.choices.flatMap(commands => {
            const each = commands.map(one => line.executed.filter(other => this.#fits(one, other)));
            return each.every(some => some.length > 0) ? (each.at(-1) ?? []) : [];
        });
        return [...new Set(found)].map(({ status }) => status);
    }

    printedBy({ command, printed = "" }: Pick<Line, "command" | "printed">): boolean {
        const { prints = [] } = this.spec;
        const echoed = this.choices.length === 0 && prints.length > 0 && prints.every(text => hasLine(command, text));
        return !(echoed && ECHO.test(command)) && prints.every(text => hasLine(printed, text));
    }

    lackOf(wanted: Asked, { invocation, writes }: Executed): string[] {
        const files = wanted.writes.filter(file => !writes.some(other => sameWord(file, other)));
        return [...lackOf(wanted, invocation, this.#named), ...files.map(file => `> ${file}`)];
    }

    /** The flags of `without` that it has. */
    unwantedIn(given: Invocation): string[] {
        const flagsOf = (one: Invocation | undefined): string[] =>
            one?.arguments.flatMap(({ flag }) => flag ?? []) ?? [];
        const has = [...flagsOf(given), ...flagsOf(given.inner)];
        return (this.spec.without ?? []).filter(
            flag =>
                has.includes(flag) ||
                flagsOf(invocationOf([...given.program.split(" "), flag])).some(short =>
                    flagsOf(given).includes(short),
                ),
        );
    }

    #fits(wanted: Asked, given: Executed): boolean {
        return (
            sameProgram(wanted, given.invocation) &&
            this.lackOf(wanted, given).length === 0 &&
            this.unwantedIn(given.invocation).length === 0
        );
    }

    #matchedIn({ command, code, executed }: Line, pattern: Pattern): Executed["status"][] {
        // the last command's status counts as the line's, with Ctrl+C forgiven where it is no failure
        const last = executed.at(-1)?.status;
        if (pattern.test(command.trim().replace(/[ \t]+/g, " "))) return [last === 0 && code >= 124 ? 0 : code];
        return executed
            .filter(({ words }) => spellingsOf(words).some(one => pattern.test(one)))
            .map(({ status }) => status);
    }
}

/** `docker logs clock | grep tick` contains its text too, but does not make it up. */
const ECHO = /\b(echo|printf|yes)\b|<<|#/;

/** As typed; with Docker's flags in their short spelling; and without them. */
function spellingsOf(typed: readonly string[]): string[] {
    const { verb, flags, words } = parseCommand(typed);
    const short = flags.map(flag => flag.replace("=", " "));
    const others =
        verb[0] === "docker"
            ? [
                  [...verb, ...short, ...words],
                  [...verb, ...words],
              ]
            : [];
    return [typed, ...others].map(one => one.join(" "));
}
