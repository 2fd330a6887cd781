/** A class server in a process of its own. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { secretIn } from "../../src/classroom/api/codes";
import { PORTABLE_MAIN } from "../../src/cli/commands/site/site-portable";
import { root } from "../../src/shared/node/project";
import { writePortable } from "../../src/hosting/portable/write-portable";
import { writeSmallSite } from "./small-site";
import type { ClassAccess } from "./students";

export interface ClassProcess extends ClassAccess {
    pid: number;
    /** What it has printed to stderr. */
    errors(): string;
    /** Resolves to its exit status. */
    stop(signal?: NodeJS.Signals): Promise<number | null>;
}

export const realClass = (): string[] => [process.execPath, "--import", "tsx", join(root, "src/cli/main.ts"), "class"];

/** Makes `folder` a portable folder of the small site, which needs no VM image and starts quickly. Returns the command. */
export async function smallClass(folder: string): Promise<string[]> {
    await writePortable(writeSmallSite(folder), PORTABLE_MAIN, new Map());
    return [process.execPath, join(folder, "portable/server.mjs"), "class"];
}

/** Rejects with what it printed if it exits before it is ready. */
export async function spawnClass([program, ...rest]: string[], data: string): Promise<ClassProcess> {
    const options = ["--data", data, "--host", "127.0.0.1", "--port", "0", "--json"];
    const child = spawn(program!, [...rest, ...options], { cwd: root, stdio: ["ignore", "pipe", "pipe"] });
    let errors = "";
    child.stderr.on("data", (chunk: Buffer) => (errors += chunk.toString()));
    const exited = once(child, "close") as Promise<[number | null]>;
    const ready = once(createInterface(child.stdout), "line") as Promise<[string]>;
    const [line] = await Promise.race([ready, exited]);
    if (typeof line !== "string") throw new Error(errors);
    const { url, id, joinCode, board } = JSON.parse(line) as ClassAccess & { board: string };
    return {
        url,
        id,
        joinCode,
        secret: secretIn(new URL(board).hash)!,
        pid: child.pid!,
        errors: () => errors,
        async stop(signal = "SIGTERM") {
            child.kill(signal);
            return (await exited)[0];
        },
    };
}
