/** Commands that open a shell in a container. What is typed there is not recorded, and its exit status is arbitrary. */
import { parseCommand, splitLine } from "../checks/shell/command-line";

const SHELL = /^(\/(usr\/)?bin\/)?(ba|a|da|z)?sh$/;

/**
 * What a solution types in place of such a command: one that needs no keys, and that a `command` check still accepts.
 * undefined for any other command. `staysOpen`: the author has not left the shell.
 */
export function scriptedShell(command: string, staysOpen = false): string | undefined {
    const [only, ...more] = splitLine(command);
    // words can be appended only to a command that ends with its own last word
    if (!only || more.length > 0 || !command.trimEnd().replace(/["']$/, "").endsWith(only.at(-1)!)) return undefined;
    const { verb, flags, words } = parseCommand(only);
    const name = verb.join(" ");
    const hasTerminal = /^docker compose (run|exec)$/.test(name)
        ? !flags.includes("-T")
        : /^docker (run|exec)$/.test(name) && flags.includes("-i") && flags.includes("-t");
    if (!hasTerminal || flags.includes("-d")) return undefined;
    const withOption = (option: string): string => command.replace(/\srun(?=\s)/, `$& ${option}`);
    const namesShell = words.length === 2 && SHELL.test(words[1]!);
    if (name === "docker run" && (namesShell || words.length === 1) && staysOpen) return withOption("-d");
    if (namesShell) return `${command.trimEnd()} -c exit`;
    // the image's default command, which may be any program with a prompt
    return name === "docker run" && words.length === 1 ? withOption("--entrypoint true") : undefined;
}

export const opensShell = ({ command }: { command: string }): boolean => scriptedShell(command) !== undefined;
