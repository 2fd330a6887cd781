import type { Agent } from "../../../machine/agent/agent";
import { openShell } from "../../../machine/agent/shell";
import type { Workload } from "./workloads/workload";

const FOLDER = "/tmp/work";

/** Milliseconds. Only a command that hangs takes so long, and it would hold up the build for ever. */
const COMMAND_TIMEOUT = 30 * 60_000;

/** Goes on after a command has failed. Resolves to a sentence for each that has. */
export async function runWorkload(
    agent: Agent,
    { cluster, files, commands }: Workload,
    progress?: (line: string) => void,
): Promise<string[]> {
    for (const { path, content } of cluster?.scene.files ?? []) await agent.files.write(path, content);
    for (const [path, text] of Object.entries(files)) await agent.files.write(`${FOLDER}/${path}`, text);
    const shell = await openShell(agent, { columns: 100, rows: 30 });
    shell.output.pipeTo(new WritableStream()).catch(() => undefined); // it ends with the guest
    await shell.run(`mkdir -p ${FOLDER} && cd ${FOLDER}`);
    const typed = [...(cluster?.scene.run ?? []), ...commands];
    const failures: string[] = [];
    for (const [done, command] of typed.entries()) {
        progress?.(`running command ${done + 1} of ${typed.length}`);
        const { code, output } = await shell.run(command, AbortSignal.timeout(COMMAND_TIMEOUT));
        if (code !== 0) failures.push(`"${command}" exited with status ${code}: ${output.slice(-500).trim()}`);
    }
    return failures;
}
