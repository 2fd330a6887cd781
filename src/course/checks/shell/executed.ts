/** What a typed line executed: each command, also those handed to a shell, with its exit status as far as that can be told. */
import type { CommandRecord } from "../check";
import { parseCommand } from "./command-line";
import { invocationOf, SHELL, type Invocation } from "./invocation";
import { simpleCommands, UNKNOWN, type SimpleCommand, type Variables } from "./script";
import { unwrap } from "./wrappers";

export interface Executed {
    /** Without `sudo` and the like. */
    words: string[];
    invocation: Invocation;
    writes: string[];
    /** "failed": with some status other than 0. undefined: the shell reports only that of the line's last command. */
    status: number | "failed" | undefined;
}

type Line = Pick<CommandRecord, "command" | "code" | "printed">;

const read = new WeakMap<CommandRecord, { executed: Executed[]; variables: Variables }>();

/** Each record with its commands. A variable that was set in a terminal holds for the later lines there. */
export function executedIn(records: readonly CommandRecord[]): Map<CommandRecord, Executed[]> {
    const terminals = new Map<number, Variables>();
    return new Map(
        records.map(record => {
            let known = read.get(record);
            if (!known) {
                const variables = new Map(terminals.get(record.terminal));
                known = { executed: executedBy(record, variables), variables };
                read.set(record, known);
            }
            terminals.set(record.terminal, known.variables);
            return [record, known.executed];
        }),
    );
}

export function executedBy(line: Line, variables: Variables = new Map()): Executed[] {
    const commands = simpleCommands(line.command, variables).flatMap(one => [one, ...handedOn(one, line, variables)]);
    const suspects = commands.filter(one => mayFail(one) && !(line.code === 0 && one.link !== "hidden"));
    return commands.map(command => {
        const { words, wrappers } = unwrap(command.words);
        const whole = wrappers.includes("xargs") ? [...words, UNKNOWN] : words;
        const status = statusOf(command, line, suspects);
        const stopped = status === INTERRUPTED || (status === TIMED_OUT && wrappers.includes("timeout"));
        const endless = wrappers.includes("watch") || ENDLESS.test(words.join(" "));
        return {
            words: whole,
            invocation: invocationOf(whole),
            writes: command.writes,
            status: stopped && endless ? 0 : status,
        };
    });
}

const INTERRUPTED = 130;
const TIMED_OUT = 124;

/** These go on until somebody stops them, which is no failure then. */
const ENDLESS = /^\S*docker\b.*\s(?:logs\s(?:.*\s)?(?:-\w*f|--follow)|stats|events|attach|up)\b/;

const ERROR =
    /^(?:docker: |Error(?: response from daemon)?: |ERROR: |denied: |unauthorized: |no such service|unknown (?:shorthand )?flag|Cannot connect to the Docker daemon)|: (?:command )?not found$/m;

const mayFail = ({ words }: SimpleCommand): boolean =>
    !/^(|echo|printf|true|:|cd|clear|sleep|export|head|tail|tee|sort|wc|less|more|cut)$/.test(
        unwrap(words).words[0] ?? "",
    ) && words.join(" ") !== "cat";

/** `suspects`: the commands that an error of the line may have come from. */
function statusOf(
    command: SimpleCommand,
    { code, printed = "" }: Line,
    suspects: readonly SimpleCommand[],
): Executed["status"] {
    const { link } = command;
    if (link === "exact") return code;
    if (link === "retried") return code === INTERRUPTED ? "failed" : 0;
    return suspects.length === 1 && suspects[0] === command && ERROR.test(printed) ? "failed" : undefined;
}

/** The commands that a shell got from this one: by `sh -c`, or typed at the prompt of `docker exec -it … sh`. */
function handedOn(
    { words: typed, writes, link }: SimpleCommand,
    { printed = "" }: Line,
    variables: Variables,
): SimpleCommand[] {
    const { words } = unwrap(typed);
    const { inner, program } = invocationOf(words);
    const inside = program.startsWith("docker") ? (inner ? parseCommand(words).words.slice(1) : []) : words;
    const outside = words.slice(0, words.length - inside.length);
    const [name = "", option = "", script] = inside;
    const behind = (text: string, before: readonly string[], own: boolean): SimpleCommand[] =>
        simpleCommands(text, new Map(variables)).map(one => ({
            ...one,
            words: [...before, ...one.words],
            writes: [...writes, ...one.writes],
            link: own || one.link === "hidden" ? "hidden" : link === "exact" ? one.link : link,
        }));
    const atPrompt = (prompt: RegExp, before: readonly string[]): SimpleCommand[] =>
        printed.split("\n").flatMap(shown => behind(prompt.exec(shown)?.[1] ?? "", before, true));
    if (SHELL.test(name) && /^-\w*c$/.test(option) && script !== undefined) return behind(script, outside, false);
    if (SHELL.test(name) && inside.length === 1) return atPrompt(/^(?:\S+ ?)?[#$] (.+)$/, outside);
    return name === "redis-cli" ? atPrompt(/^\S+> (.+)$/, words) : [];
}
