/**
 * Things that stop a student whatever the step asks for: the command went to the wrong place, or the disk is full. Told in
 * place of a check's own reason, which would send them looking for something else. Only what the terminals prove.
 */
import { msg } from "../../../shared/i18n/message";
import type { CheckContext } from "../check";
import { failer, type Fail } from "../outcome";

/** Codes with their meanings, for the reference. An author cannot replace these sentences: they are not about the lesson. */
export const hindrances = {
    "machine.disk-full": "The student's last command failed because the VM's disk is full.",
    "terminal.in-container": "The student typed Docker's commands into a shell inside a container.",
} as const;

const fail = failer(hindrances);

/** What a shell without Docker says when it is asked for it. */
const noDocker = /\bdocker(?:-compose)?: (?:command )?not found/;

const intoContainer = /\bdocker(?:-|\s+)(?:.*\s)?(?:run|exec|attach|start)\s/;

export function hindranceOf({
    commands,
    running,
    began,
}: Pick<CheckContext, "commands" | "running" | "began">): Fail | undefined {
    const inside = running.find(
        one =>
            intoContainer.test(one.command) &&
            noDocker.test(one.printed) &&
            !commands.some(other => other.at > one.since), // they have found another terminal
    );
    if (inside)
        return fail("terminal.in-container", {
            message: msg(
                "Terminal {terminal} is in a container's shell, where Docker is not installed. Leave it with `exit`, then type the command again.",
                { terminal: inside.terminal },
            ),
            expected: msg("the command at the VM's own prompt"),
            found: msg("typed in `{command}`", { command: inside.command.trim() }),
        });
    const last = commands.at(-1);
    if (!last || last.code === 0 || last.at <= began) return undefined;
    if (/no space left on device/i.test(last.printed ?? ""))
        return fail("machine.disk-full", {
            message: msg(
                "The VM's disk is full, so `{command}` failed. `docker system df` shows what is using the space; `docker system prune -af` removes stopped containers and unused images. Then run your command again.",
                { command: last.command.trim() },
            ),
            expected: msg("free space on the disk"),
            found: "no space left on device",
        });
    if (intoContainer.test(last.command) && noDocker.test(last.printed ?? ""))
        return fail("terminal.in-container", {
            message: msg(
                "You typed a Docker command in a container's shell, where Docker is not installed. Now that you have left that shell, run the command again.",
            ),
            expected: msg("the command at the VM's own prompt"),
            found: msg("typed in `{command}`", { command: last.command.trim() }),
        });
    return undefined;
}
