/** Commands as programs read them: a program with its subcommands, flags in one spelling, and the other words. */
import { composeOptions, flagAliases, globalOptions, groups, shortFlags, synonyms, valued } from "./docker-flags";
import { simpleCommands } from "./script";
import { unwrap } from "./wrappers";

export interface Command {
    /** Program and subcommands: ["docker", "run"]. */
    verb: string[];
    /** Flags in their short, sorted spelling: ["-d", "-p=5000:5000"]. Those before a subcommand keep their long one. */
    flags: string[];
    /** Everything else, in order. */
    words: string[];
}

/** The commands of a line, without those in `$(…)`. Each is a list of words without quotes and redirections. */
export const splitLine = (line: string): string[][] =>
    simpleCommands(line).flatMap(({ words, nested }) => (nested ? [] : [words]));

/** Parses the words of one command. Variable assignments and wrappers such as `sudo` are ignored. */
export function parseCommand(words: readonly string[]): Command {
    const [program, ...rest] = unwrap(words).words;
    if (program === undefined) return { verb: [], flags: [], words: [] };
    if (/(^|\/)docker-compose$/.test(program)) return parseDocker(["compose", ...rest]);
    return /(^|\/)docker$/.test(program) ? parseDocker(rest) : { verb: [program], ...parseFlags(rest, {}, false) };
}

/** After the name of the image, container or service, everything belongs to the program in the container. */
export const runsProgram = (subcommand: string): boolean => /^(create|(compose )?(run|exec))$/.test(subcommand);

function parseDocker(typed: readonly string[]): Command {
    const rest = [...typed];
    const before = takeOptions(rest, globalOptions);
    const first = rest.shift() ?? "";
    if (first === "compose") before.push(...takeOptions(rest, composeOptions));
    const two = groups.includes(first) && rest[0] !== undefined && !rest[0].startsWith("-");
    const said = two ? `${first} ${rest.shift()}` : first;
    const name = own(synonyms, said) ?? said;
    const { flags, words } = parseFlags(rest, own(shortFlags, name) ?? {}, runsProgram(name));
    return {
        verb: ["docker", ...name.split(" ")].filter(word => word !== ""),
        flags: [...before, ...flags].sort(),
        words,
    };
}

const own = <Value>(table: Record<string, Value>, key: string): Value | undefined =>
    Object.hasOwn(table, key) ? table[key] : undefined;

/** Removes the options that stand before a subcommand. They keep their long names: `-f` means another thing after it. */
function takeOptions(rest: string[], known: Record<string, string>): string[] {
    const flags: string[] = [];
    while (rest[0]?.startsWith("-")) {
        const word = rest.shift()!;
        const long = word.startsWith("--");
        const [name, given] = long
            ? splitOnce(word.slice(2))
            : [word[1] ?? "", word.slice(2).replace(/^=/, "") || undefined];
        const entry = Object.entries(known).find(([one, short]) => (long ? one : short.replace("=", "")) === name);
        const value = given ?? (entry?.[1].endsWith("=") ? rest.shift() : undefined);
        const spelled = entry || long ? `--${entry?.[0] ?? name}` : `-${name}`;
        flags.push(value === undefined ? spelled : `${spelled}=${value}`);
    }
    return flags;
}

function parseFlags(
    rest: readonly string[],
    known: Record<string, string>,
    stopsAtWord: boolean,
): Pick<Command, "flags" | "words"> {
    const flags: string[] = [];
    const words: string[] = [];
    const takesValue = (letter: string) => Object.values(known).includes(`${letter}=`);
    for (let at = 0; at < rest.length; at++) {
        const word = rest[at]!;
        if (word === "--") {
            words.push(...rest.slice(at + 1));
            break;
        }
        if (word.startsWith("--")) {
            const [name, given] = splitOnce(word.slice(2));
            const short = own(known, name);
            const wants = short
                ? short.endsWith("=")
                : valued.includes(name) && !(name === "pull" && known === shortFlags["build"]);
            const value = given ?? (wants ? rest[++at] : undefined);
            const spelled = short ? `-${short.replace("=", "")}` : `--${own(flagAliases, name) ?? name}`;
            flags.push(value === undefined || (!wants && value === "true") ? spelled : `${spelled}=${value}`);
        } else if (/^-[A-Za-z]/.test(word)) {
            for (let letter = 1; letter < word.length; letter++) {
                if (!takesValue(word[letter]!)) {
                    flags.push(`-${word[letter]}`);
                    continue;
                }
                const tail = word.slice(letter + 1).replace(/^=/, "");
                flags.push(`-${word[letter]}=${tail === "" ? (rest[++at] ?? "") : tail}`);
                break;
            }
        } else if (stopsAtWord) {
            words.push(...rest.slice(at));
            break;
        } else words.push(word);
    }
    return { flags: flags.sort(), words };
}

/** "a=b=c" -> ["a", "b=c"] */
export function splitOnce(word: string): [string, string | undefined] {
    const at = word.indexOf("=");
    return at < 0 ? [word, undefined] : [word.slice(0, at), word.slice(at + 1)];
}
