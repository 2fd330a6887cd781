/** Runs the computer's git. */
import { spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import { once } from "node:events";
import { DrydockError } from "../../shared/errors";

export interface GitOptions {
    input?: Uint8Array | string;
    env?: NodeJS.ProcessEnv;
    /** Default: a minute. */
    milliseconds?: number;
    /** Kills git. With it, git has no terminal, and the processes that git has started are killed too. */
    signal?: AbortSignal;
}

/** Bytes. A few kilobytes of nested trees can list billions of files. */
const OUTPUT_LIMIT = 32 << 20;

/** For a student's repository: nobody's settings apply, and no object may take more than 256 MB. */
export const ISOLATED: NodeJS.ProcessEnv = {
    PATH: process.env.PATH,
    GIT_CONFIG_NOSYSTEM: "1",
    // Git for Windows translates this name, and refuses Node's `devNull`
    GIT_CONFIG_GLOBAL: "/dev/null",
    GIT_NO_REPLACE_OBJECTS: "1",
    GIT_ALLOC_LIMIT: "256m",
};

function killGroup(leader: number): void {
    try {
        process.kill(-leader, "SIGKILL");
    } catch {
        // the leader was its only process
    }
}

/** Rejects with "git.missing". */
export async function startGit(
    args: readonly string[],
    { input, env = ISOLATED, milliseconds = 60_000, signal }: GitOptions = {},
): Promise<ChildProcessWithoutNullStreams> {
    const isGroup = signal !== undefined && process.platform !== "win32";
    const child = spawn("git", args, { env, timeout: milliseconds, killSignal: "SIGKILL", detached: isGroup });
    await once(child, "spawn").catch((cause: unknown) => {
        throw new DrydockError("git.missing", "Projects need git, which could not be started.", "Install git.", {
            cause,
        });
    });
    const kill = (): void => void child.kill("SIGKILL");
    signal?.addEventListener("abort", kill);
    child.once("exit", (_status, killedBy) => {
        signal?.removeEventListener("abort", kill);
        if (isGroup && killedBy) killGroup(child.pid!);
    });
    // git may exit without reading all of it, and its status then says why
    child.stdin.on("error", () => undefined).end(input);
    return child;
}

/** Resolves to its output. Rejects with "git.missing", "git.too-large" or "git.failed". */
export async function runGit(args: readonly string[], options?: GitOptions): Promise<Buffer> {
    const child = await startGit(args, options);
    const output: Buffer[] = [];
    let [bytes, complaint] = [0, ""];
    child.stdout.on("data", (chunk: Buffer) =>
        (bytes += chunk.byteLength) > OUTPUT_LIMIT ? child.kill("SIGKILL") : output.push(chunk),
    );
    child.stderr.on("data", (chunk: Buffer) => (complaint = (complaint + chunk.toString()).slice(-300)));
    const [status] = (await once(child, "close")) as [number | null];
    if (status === 0 && bytes <= OUTPUT_LIMIT) return Buffer.concat(output);
    if (bytes > OUTPUT_LIMIT)
        throw new DrydockError("git.too-large", "git failed: the repository is too large.", "Check the repository.");
    const why = status === null ? "it timed out" : complaint.trim().replace(/\.$/, "");
    throw new DrydockError("git.failed", `git failed: ${why}.`, "Check the repository.");
}
