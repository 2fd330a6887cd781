import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, openSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { root } from "../../src/shared/node/project";

/** See isolated.sh. `pid` is for nsenter. */
export async function runIsolated(argv: string[], { log }: { log: string }) {
    mkdirSync(dirname(log), { recursive: true });
    const output = openSync(log, "w");
    const script = join(root, "tests/sandboxes/isolated.sh");
    const child = spawn(script, argv, { stdio: ["pipe", output, output, "pipe"], detached: true });
    closeSync(output);
    const exited = once(child, "exit");
    const pid = Number(await text(child.stdio[3] as Readable));
    if (!pid) throw new Error(`The namespaces could not be made; see ${log}`);
    return {
        pid,
        async stop() {
            child.stdin!.destroy();
            await exited;
        },
    };
}
