/** Runs the computer's git. */
import { spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import { once } from "node:events";
import { devNull } from "node:os";
import { DrydockError } from "../../shared/errors";

export interface GitOptions {
    input?: Uint8Array | string;
    env?: NodeJS.ProcessEnv;
    /** Default: a minute. */
    milliseconds?: number;
}

/** Bytes. A few kilobytes of nested trees can list billions of files. */
const OUTPUT_LIMIT = 32 << 20;

/** For a student's repository: nobody's settings apply, and no object may take more than 256 MB. */
export const ISOLATED: NodeJS.ProcessEnv = {
    PATH: process.env.PATH,
    GIT_CONFIG_NOSYSTEM: "1",
    GIT_CONFIG_GLOBAL: devNull,
    GIT_NO_REPLACE_OBJECTS: "1",
    GIT_ALLOC_LIMIT: "256m",
};

/** Rejects with "git.missing". */
export async function startGit(
    args: readonly string[],
    { input, env = ISOLATED, milliseconds = 60_000 }: GitOptions = {},
): Promise<ChildProcessWithoutNullStreams> {
    const child = spawn("git", args, { env, timeout: milliseconds, killSignal: "SIGKILL" });
    await once(child, "spawn").catch((cause: unknown) => {
        throw new DrydockError("git.missing", "Projects need git, which could not be started.", "Install git.", {
            cause,
        });
    });
    // git may exit without reading all of it, and its status then says why
    child.stdin.on("error", () => undefined).end(input);
    return child;
}

/** Resolves to its output. Rejects with "git.missing" or "git.failed". */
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
    const why =
        bytes > OUTPUT_LIMIT
            ? "the repository is too large"
            : status === null
              ? "it timed out"
              : complaint.trim().replace(/\.$/, "");
    throw new DrydockError("git.failed", `git failed: ${why}.`, "Check the repository.");
}
