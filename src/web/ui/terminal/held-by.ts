import { parseCommand, splitLine } from "../../../course/checks/shell/command-line";

/** Programs with a prompt of their own. */
const talking = [
    ..."bash sh ash dash su ssh python python3 node irb psql mysql mariadb sqlite3 redis-cli mongo".split(" "),
];

/**
 * Whether a command that holds a terminal waits for what the student types, as a shell in a container does: then it ends when
 * they leave it, and Ctrl+C does not help.
 */
export function waitsForInput(command: string): boolean {
    return splitLine(command).some(words => {
        const { verb, flags, words: rest } = parseCommand(words);
        const name = verb.join(" ");
        if (/^docker (run|exec|start|attach)$/.test(name)) return flags.includes("-i") || name === "docker attach";
        if (name === "docker compose") return /^(run|exec)$/.test(rest[0] ?? "") && talking.includes(rest.at(-1) ?? "");
        if (/^docker compose (run|exec)$/.test(name)) return talking.includes(rest.at(-1) ?? "");
        return talking.includes(name) && rest.length === 0;
    });
}
