/** Links and modes in the guest's workspace, for which the agent has no operations of its own. */
import type { Agent } from "../../machine/agent/agent";
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import { WORKSPACE } from "./workspace";

export type GuestShell = Pick<Agent, "exec">;

/** Names are arguments, never part of the script. */
async function run(shell: GuestShell, script: string, args: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await shell.exec(["sh", "-ec", script, "sh", ...args]);
    if (code === 0) return stdout;
    throw new DrydockError(
        "workspace.command-failed",
        msg("The machine could not read or restore a link or mode: {output}", { output: stderr.trim() }),
        msg("Try again when no program is changing these files."),
    );
}

export async function readLinks(shell: GuestShell, paths: readonly string[]): Promise<string[]> {
    const absolute = paths.map(path => `${WORKSPACE}/${path}`);
    return (await run(shell, `for path; do readlink -n "$path"; printf '\\0'; done`, absolute)).split(
        "\0",
        paths.length,
    );
}

export async function makeLink(shell: GuestShell, path: string, target: string): Promise<void> {
    await run(shell, 'ln -sfn -- "$1" "$2"', [target, `${WORKSPACE}/${path}`]);
}

export async function setMode(shell: GuestShell, path: string, mode: number): Promise<void> {
    await run(shell, 'chmod "$1" "$2"', [mode.toString(8), `${WORKSPACE}/${path}`]);
}
