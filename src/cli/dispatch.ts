/** Finds the command, runs it and prints errors as sentences. */
import { DrydockError, messageOf } from "../shared/errors";
import type { Command } from "./command";

/** By name. Each is loaded only when needed. */
export type Commands = Record<string, () => Promise<Command>>;

/** Resolves to the exit status. `more`: further lines of the help. */
export async function dispatch(commands: Commands, argv: string[], more: readonly string[] = []): Promise<number> {
    try {
        return await run(commands, argv, more);
    } catch (thrown) {
        explain(thrown);
        return 1;
    }
}

async function run(commands: Commands, argv: string[], more: readonly string[]): Promise<number> {
    const [name, ...rest] = argv;
    if (name === undefined || name === "--help" || name === "-h" || name === "help") {
        console.log("Drydock: a real Docker engine in a browser tab.\n\nnpm run drydock -- <command> [options]\n");
        for (const load of Object.values(commands)) {
            const command = await load();
            console.log(`  ${command.name.padEnd(9)} ${command.summary}`);
        }
        console.log("\n`npm run drydock -- <command> --help` explains a command.");
        for (const line of more) console.log(line);
        return name === undefined ? 2 : 0;
    }
    const load = Object.hasOwn(commands, name) ? commands[name] : undefined;
    if (!load) {
        console.error(`There is no command "${name}". Choose from: ${Object.keys(commands).join(", ")}.`);
        return 2;
    }
    const command = await load();
    const ownArguments = rest.slice(0, rest.includes("--") ? rest.indexOf("--") : undefined);
    if (ownArguments.includes("--help") || ownArguments.includes("-h")) {
        console.log(command.help);
        return 0;
    }
    return command.run(rest);
}

/** "Unknown option '--jsn'", as Node says it: the caller's mistake, not the program's. */
const isAboutArguments = (thrown: unknown): thrown is Error =>
    thrown instanceof TypeError && "code" in thrown && String(thrown.code).startsWith("ERR_PARSE_ARGS");

function explain(thrown: unknown): void {
    if (isAboutArguments(thrown)) {
        console.error(`\n${thrown.message}\n--help after the command lists its options.   [cli.usage]`);
        return;
    }
    if (!(thrown instanceof DrydockError)) {
        console.error(thrown);
        return;
    }
    console.error(`\n${thrown.message}\n${thrown.advice}   [${thrown.code}]`);
    for (let cause = thrown.cause; cause !== undefined; cause = cause instanceof Error ? cause.cause : undefined)
        console.error(`  because: ${messageOf(cause)}`);
    if (process.env.DRYDOCK_DEBUG) console.error(thrown.stack);
}
