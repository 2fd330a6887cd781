/** Does what the host page asks of a sandbox that is ready. */
import { FILE_LIMIT, WORKSPACE } from "../../../course/workspace/workspace";
import { decodeText, readAll } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import type { CheckResult, ExecResult } from "../../embed/api";
import type { Request } from "../../embed/protocol";
import { reached } from "../../ui/common/reached";
import { commandsIn } from "./commands";
import type { Parts } from "./compose";
import { checkResult } from "./events";

/** Requests that have no result yet, and commands that wait for a prompt. */
export const MOST_WAITING = 100;

/** Bytes of each stream of `exec`. */
const OUTPUT_LIMIT = 1 << 20;

export const busy = (): DrydockError =>
    new DrydockError("embed.busy", `${MOST_WAITING} requests are already waiting.`, "Wait for them to end.");

export async function perform(parts: Parts, request: Exclude<Request, { kind: "theme" | "focus" }>): Promise<unknown> {
    const { workbench, opened } = parts;
    await workbench.editor.saveAll();
    switch (request.kind) {
        case "write":
            return opened.workspace.write(request.path, request.content);
        case "read": {
            // from the guest: the page hears of a command's files only some time after the command has ended
            const { agent } = await parts.session.guest;
            return decodeText(await agent.files.read(`${WORKSPACE}/${request.path}`, { limit: FILE_LIMIT }));
        }
        case "run": {
            const { command, terminal, interrupt } = request;
            if (workbench.terminals.tabs.flatMap(tab => tab.queued).length >= MOST_WAITING) throw busy();
            // each would resolve only at the next prompt, which a server in the foreground never gives
            for (const [index, one] of commandsIn(command).entries())
                void workbench.run(one, { terminal, interrupt: interrupt && index === 0 });
            return undefined;
        }
        case "exec":
            return exec(parts, request.command);
        case "check":
            return check(parts);
        case "preview":
            return workbench.preview.open(request.port, request.path);
    }
}

async function exec({ session }: Parts, command: string): Promise<ExecResult> {
    await session.giveWay();
    const { agent } = await session.guest;
    const process = await agent.spawn(["bash", "--login", "-c", command], { cwd: WORKSPACE });
    process.stdin.close().catch(() => undefined); // it has already exited
    const read = async (stream: ReadableStream<Uint8Array>): Promise<string> =>
        decodeText(await readAll(stream, OUTPUT_LIMIT));
    try {
        const [code, stdout, stderr] = await Promise.all([process.exit, read(process.stdout), read(process.stderr)]);
        return { code, stdout, stderr };
    } catch (cause) {
        process.kill("KILL");
        if (!(cause instanceof RangeError)) throw cause;
        const message = `The command printed more than ${OUTPUT_LIMIT >> 20} MiB, and was stopped.`;
        throw new DrydockError("embed.output-too-large", message, "Send its output to a file.", { cause });
    }
}

async function check({ workbench, opened: { engine } }: Parts): Promise<CheckResult> {
    const step = engine.state.lesson.steps.at(-1);
    if (!step) throw new DrydockError("embed.no-step", "There is no step to check.", "Give the element a lesson.");
    await workbench.lesson.check(step);
    // a check that the reader has asked for may still be running
    await reached(engine, ({ steps }) => steps[step.id]!.kind !== "checking");
    return checkResult(engine.state.steps[step.id]!);
}
