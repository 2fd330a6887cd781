/** The simple commands of a typed line, as bash would run them: through chains, pipes, loops and substitutions. */
import { forEachChild, parse, type Command, type SyntaxNode, type Word, type WordPart } from "unbash";

/**
 * What the line's exit status says about a command of it. "exact": it counts as the command's; in a chain
 * with `&&` that holds for each, since a failure does not tell which ran. "retried": the command was repeated until it succeeded. "hidden": nothing.
 */
export type StatusLink = "exact" | "retried" | "hidden";

export interface SimpleCommand {
    /** Without quotes and redirections; assignments before the program are words too. */
    words: string[];
    /** The files that its output is redirected to. */
    writes: string[];
    link: StatusLink;
    /** It is in `$(…)`. */
    nested: boolean;
}

/** Shell variables and, as "alias <name>", aliases. */
export type Variables = Map<string, string>;

/** Stands in a word for text that only the shell knew, such as the output of `$(…)`. From the private use area. */
export const UNKNOWN = "\ue000";

/** A line is cut off after so many characters, commands and rounds of a loop. */
const LIMITS = { characters: 20_000, commands: 200, rounds: 20 };

/**
 * With `variables`, words are expanded, and the line's assignments are added to them. Without, expansions stay as they
 * were typed. Never throws: of a malformed line it returns what can be read.
 */
export function simpleCommands(line: string, variables?: Variables): SimpleCommand[] {
    const reader = new ScriptReader(variables);
    reader.visit(parse(line.slice(0, LIMITS.characters)), "exact");
    return reader.commands;
}

/** Whether bash accepts it, and `simpleCommands` reads all of it. */
export const isReadable = (script: string): boolean =>
    script.length <= LIMITS.characters &&
    (parse(script).errors ?? []).length === 0 &&
    simpleCommands(script).length < LIMITS.commands;

/** How many times the shell shows a prompt while these lines are typed. */
export function countEntries(text: string): number {
    const { commands } = parse(text);
    return commands.filter((one, index) => index === 0 || text.slice(commands[index - 1]!.end, one.pos).includes("\n"))
        .length;
}

class ScriptReader {
    readonly commands: SimpleCommand[] = [];
    #depth = 0;
    #rounds = 0;

    constructor(private readonly variables: Variables | undefined) {}

    visit(node: SyntaxNode, link: StatusLink): void {
        if (this.commands.length >= LIMITS.commands) return;
        switch (node.type) {
            case "Script":
            case "CompoundList":
                return this.#lastDecides(node.commands, link);
            case "Statement":
                return this.visit(node.command, node.background ? "hidden" : link);
            case "Pipeline":
                return this.#lastDecides(
                    node.commands,
                    node.prefixes.some(({ type }) => type === "Negation") ? "hidden" : link,
                );
            case "AndOr": {
                const chained = node.operators.every(operator => operator === "&&");
                return node.commands.forEach(one => this.visit(one, chained ? link : "hidden"));
            }
            case "Subshell":
            case "BraceGroup":
                return this.visit(node.body, link);
            case "Redirected":
                return this.visit(node.command, link);
            case "While":
                this.visit(node.clause, node.kind === "until" ? "retried" : "hidden");
                return this.visit(node.body, "hidden");
            case "For":
                return this.#loop(node.name.value, node.wordlist ?? [], node.body);
            case "Function":
                // only a reader that looks at the text, not at what ran, sees what is merely defined
                return this.variables ? undefined : this.visit(node.body, "hidden");
            case "CommandExpansion":
            case "ProcessSubstitution":
                this.#depth++;
                if (node.script) this.visit(node.script, "hidden");
                this.#depth--;
                return;
            case "Command":
                forEachChild(node, child => this.visit(child, "hidden"));
                return this.#command(node, link);
            default:
                return forEachChild(node, child => this.visit(child, "hidden"));
        }
    }

    #lastDecides(nodes: readonly SyntaxNode[], link: StatusLink): void {
        nodes.forEach((node, index) => this.visit(node, index === nodes.length - 1 ? link : "hidden"));
    }

    #loop(name: string, list: readonly Word[], body: SyntaxNode): void {
        list.forEach(word => this.visit(word, "hidden"));
        if (!this.variables) return this.visit(body, "hidden");
        for (const value of list.flatMap(word => counted(word.text) ?? this.#expand(word))) {
            // nested loops multiply, also with no command in them
            if (++this.#rounds > LIMITS.commands) return;
            this.variables.set(name, value);
            this.visit(body, "hidden");
        }
    }

    #command({ name, prefix, args, redirects }: Command, link: StatusLink): void {
        const assigned = prefix.flatMap(one => (one.type === "Assignment" ? [this.#assignment(one)] : []));
        const typed = [...(name ? [name] : []), ...args].flatMap(one =>
            one.type === "Assignment" ? [this.#assignment(one)] : this.#expand(one),
        );
        const [program = "", ...rest] = typed;
        if (!name) this.#remember(assigned);
        else if (["export", "declare", "readonly"].includes(program)) this.#remember(rest);
        else if (program === "alias") this.#remember(rest.map(definition => `alias ${definition}`));
        const alias = this.variables?.get(`alias ${program}`);
        const words = [...assigned, ...(alias === undefined ? typed : [...alias.trim().split(/\s+/), ...rest])];
        const writes = redirects.flatMap(one =>
            one.type === "Redirect" && /^&?>[>|]?$/.test(one.operator) && one.target ? this.#expand(one.target) : [],
        );
        if (words.length > 0 && this.commands.length < LIMITS.commands)
            this.commands.push({ words, writes, link, nested: this.#depth > 0 });
    }

    #assignment({ name, value, text }: Extract<SyntaxNode, { type: "Assignment" }>): string {
        return value.type === "Word" ? `${name}=${this.#expand(value).join(" ")}` : text;
    }

    #remember(assignments: readonly string[]): void {
        for (const assignment of assignments) {
            const at = assignment.indexOf("=");
            if (at > 0) this.variables?.set(assignment.slice(0, at), assignment.slice(at + 1));
        }
    }

    /** A variable without quotes may hold several words: `$compose up`. */
    #expand({ value, parts }: Word): string[] {
        if (!this.variables || !parts) return [value];
        const text = this.#join(parts);
        const bare = parts.length === 1 && parts[0]!.type.endsWith("Expansion");
        return bare ? text.split(/\s+/).filter(word => word !== "") : [text];
    }

    /** Bounded, because `a=$a$a` doubles with each line. */
    #join(parts: readonly WordPart[]): string {
        return parts
            .reduce((text, part) => (text.length < LIMITS.characters ? text + this.#textOf(part) : text), "")
            .slice(0, LIMITS.characters);
    }

    #textOf(part: WordPart): string {
        switch (part.type) {
            case "Literal":
            case "Glob":
            case "SingleQuoted":
            case "AnsiCQuoted":
                return part.value;
            case "DoubleQuoted":
            case "LocaleString":
                return this.#join(part.parts);
            case "SimpleExpansion":
                return this.variables?.get(part.text.slice(1)) ?? UNKNOWN;
            case "ParameterExpansion":
                return (
                    (part.text === `\${${part.parameter}}` ? this.variables?.get(part.parameter) : undefined) ?? UNKNOWN
                );
            default:
                return UNKNOWN;
        }
    }
}

/** The numbers of `{1..3}`, `$(seq 3)` and `$(seq 1 3)`. */
function counted(word: string): string[] | undefined {
    const [, from = "1", to] = /^\{(\d+)\.\.(\d+)\}$/.exec(word) ?? /^\$\(seq (?:(\d+) )?(\d+)\)$/.exec(word) ?? [];
    if (to === undefined) return undefined;
    const length = Math.min(Math.max(Number(to) - Number(from) + 1, 0), LIMITS.rounds);
    return Array.from({ length }, (_, index) => String(Number(from) + index));
}
