/** Runs programs as a user would: with none of the test runner's or npm's variables. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

export interface Place {
    cwd: string;
    env?: NodeJS.ProcessEnv;
}

export const plainEnvironment = (): NodeJS.ProcessEnv =>
    Object.fromEntries(
        Object.entries(process.env).filter(
            ([name]) => !/^(VITEST|TSX_|npm_(?!config_(registry|userconfig)$))|^(NODE_ENV|TEST|INIT_CWD)$/.test(name),
        ),
    );

/** The command line that runs `argv` without root: as nobody, if this process is root. */
export const unprivileged = (argv: string[]): string[] =>
    process.getuid?.() === 0 ? ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", ...argv] : argv;

/** Resolves to both streams, and rejects with them unless the program exits with `status`. */
export function run([program, ...argv]: string[], place: Place, status = 0): Promise<string> {
    return new Promise((resolve, reject) => {
        execFile(program!, argv, { env: plainEnvironment(), ...place, maxBuffer: 1 << 26 }, (error, stdout, stderr) => {
            if ((error ? error.code : 0) === status) resolve(stdout + stderr);
            else reject(new Error(`${program} ${argv.join(" ")}: ${error?.code ?? 0}\n${stdout}${stderr}`));
        });
    });
}

export interface Serving {
    url: string;
    /** Its line of JSON. */
    printed: Record<string, string>;
    pid: number;
    /** Its standard error so far. */
    said(): string;
    /** Resolves to its exit status. */
    stop(signal?: NodeJS.Signals): Promise<number | null>;
}

/** A server that prints its address as JSON. */
export async function serving([program, ...argv]: string[], place: Place): Promise<Serving> {
    const child = spawn(program!, argv, { env: plainEnvironment(), ...place, stdio: ["ignore", "pipe", "pipe"] });
    let said = "";
    child.stderr.on("data", (text: Buffer) => (said += text.toString()));
    const closed = once(child, "close") as Promise<[number | null]>;
    const stop = async (signal?: NodeJS.Signals): Promise<number | null> => {
        child.kill(signal);
        return (await closed)[0];
    };
    const [line] = (await Promise.race([once(createInterface({ input: child.stdout }), "line"), closed])) as [unknown];
    if (typeof line !== "string") throw new Error(`${program} printed no address:\n${said}`);
    const printed = JSON.parse(line) as Serving["printed"];
    return { url: printed.url!, printed, pid: child.pid!, said: () => said, stop };
}
