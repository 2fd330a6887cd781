/** Why a container is not in the state it should be in. */
import { msg, sentences, type Translatable } from "../../../../shared/i18n/message";
import type { ContainerDetails } from "../../../../machine/docker/docker";
import type { CheckContext, RunningCommand } from "../../check";
import { fail } from "./failures";
import { adviceFromLog } from "../../explain/app-log";
import { PORT_TAKEN } from "../../explain/command-error";
import { parseCommand, splitLine } from "../../shell/command-line";
import { imageDetails, allContainers, callOf, logOf } from "../../inspect/look";
import type { Fail } from "../../outcome";

interface Wanted {
    image?: string | undefined;
    state?: ContainerDetails["state"] | undefined;
    exitCode?: number | undefined;
}

export async function stateProblem(
    wanted: Wanted,
    details: ContainerDetails,
    context: CheckContext,
): Promise<Fail | undefined> {
    const { name, state } = details;
    const command = state === "created" && details.error === "" ? startingIn(context, details) : undefined;
    if (command && wanted.state !== "created")
        return fail("container.starting", {
            message: msg(
                "The container {container} is still starting in terminal {terminal}. Wait a moment, then check again.",
                { container: name, terminal: command.terminal },
            ),
            expected: wanted.state ?? msg("a container that was started"),
            found: state,
        });
    if (wanted.state === "running" && state === "running") return oldImage(wanted, details, context);
    if (wanted.state === "running") return notRunning(details, context);
    if (state === "running" && (wanted.state === "exited" || wanted.exitCode !== undefined))
        return fail("container.running", {
            message: sentences(
                msg("The container {container} is still running.", { container: name }),
                wayToEnd(name, wanted.exitCode),
            ),
            expected: wanted.exitCode === undefined ? "exited" : msg("exit code {code}", { code: wanted.exitCode }),
            found: state,
        });
    if (wanted.state !== undefined && wanted.state !== state)
        return fail(state === "running" ? "container.running" : "container.wrong-state", {
            message: sentences(
                msg('The container {container} is in the state "{state}", but this step asks for "{wanted}".', {
                    container: name,
                    state,
                    wanted: wanted.state,
                }),
                waysTo[wanted.state]?.(name),
            ),
            expected: wanted.state,
            found: state,
        });
    if (wanted.exitCode !== undefined && details.exitCode !== wanted.exitCode) {
        const log = await logOf(context, details.id);
        return fail("container.wrong-exit-code", {
            message: sentences(
                msg(
                    "The container {container} exited with code {code}, but this step asks for {wanted}. Remove it, and run one whose command exits with {wanted}.",
                    { container: name, code: details.exitCode, wanted: wanted.exitCode },
                ),
                log !== "" && msg("Its last lines of output are below."),
            ),
            expected: msg("exit code {code}", { code: wanted.exitCode }),
            found: msg("exit code {code}", { code: details.exitCode }),
            excerpt: log,
        });
    }
    return undefined;
}

/** Who asks for an exit code wants the program to end by itself; from 129 on a signal has ended it. */
function wayToEnd(name: string, exitCode: number | undefined): Translatable {
    if (exitCode === undefined) return msg("Stop it with `docker stop {container}`.", { container: name });
    if (exitCode > 128) return msg("Kill it with `docker kill {container}`.", { container: name });
    return msg("Wait until it has exited, then check again: `docker wait {container}` tells you when.", {
        container: name,
    });
}

/** How a container gets into a state. */
const waysTo: Partial<Record<ContainerDetails["state"], (name: string) => Translatable>> = {
    paused: name => msg("`docker pause {container}` pauses it while it is running.", { container: name }),
    exited: name => msg("`docker stop {container}` stops it while it is running.", { container: name }),
    created: () => msg("`docker create` makes a container without starting it."),
};

async function oldImage(wanted: Wanted, details: ContainerDetails, context: CheckContext): Promise<Fail | undefined> {
    if (wanted.image === undefined) return undefined;
    const image = await imageDetails(context, wanted.image);
    if (!image || image.id === details.imageId) return undefined;
    return fail("container.old-image", {
        message: msg(
            "The container {container} is still running an older build of {image}. Remove it with `docker rm -f {container}` and run it again: a container keeps the image it was created from.",
            { container: details.name, image: wanted.image },
        ),
        expected: msg("a container from the current {image}", { image: wanted.image }),
        found: msg("a container from an older build"),
    });
}

async function notRunning(details: ContainerDetails, context: CheckContext): Promise<Fail> {
    const { name, image, state, exitCode, error } = details;
    const expected = "running";
    if (state === "created") return notStarted(details, context);
    if (state === "paused")
        return fail("container.paused", {
            message: msg("The container {container} is paused. Resume it with `docker unpause {container}`.", {
                container: name,
            }),
            expected,
            found: state,
        });
    const log = await logOf(context, details.id);
    if (details.oomKilled)
        return fail("container.out-of-memory", {
            message: msg(
                "The kernel killed the container {container} because it used more memory than its limit of {limit} MB. Remove it and run it again with a higher limit after `-m`, or make it use less memory.",
                { container: name, limit: details.memoryLimit >> 20 },
            ),
            expected,
            found: msg("exit code {code}", { code: exitCode }),
            excerpt: log,
        });
    if (state === "restarting")
        return fail("container.restarting", {
            message: sentences(
                msg("The container {container} keeps restarting: it exits with code {code} each time.", {
                    container: name,
                    code: exitCode,
                }),
                log !== "" && msg("Its last lines of output are below."),
                adviceFromLog(log) ||
                    msg("Fix the error that they report, remove {container}, and run it again.", { container: name }),
            ),
            expected,
            found: state,
            excerpt: log,
        });
    if (error !== "") return notStarted(details, context);
    // 128 + SIGKILL, 128 + SIGTERM: what docker stop, kill and rm leave behind
    if ((exitCode === 137 || exitCode === 143) && !/Traceback|Error/.test(log))
        return fail("container.stopped", {
            message: msg(
                "The container {container}, image {image}, was stopped. Start it again with `docker start {container}`.",
                { container: name, image },
            ),
            expected,
            found: msg("stopped, exit code {code}", { code: exitCode }),
            excerpt: log,
        });
    if (wasInterrupted(details, context))
        return fail("container.interrupted", {
            message: msg(
                "You interrupted the container {container} with Ctrl+C: it ran in the foreground. Remove it with `docker rm {container}` and run it again with `-d` before {image}. Then it keeps running while you use the terminal.",
                { container: name, image },
            ),
            expected,
            found: msg("interrupted with Ctrl+C"),
            excerpt: log,
        });
    const said = log === "" ? msg("It printed nothing.") : msg("Its last lines of output are below.");
    const advice = misplacedFlag(details) || adviceFromLog(log) || endedByItself(exitCode, name);
    return fail("container.exited", {
        message: sentences(
            msg("The container {container}, image {image}, exited with code {code}.", {
                container: name,
                image,
                code: exitCode,
            }),
            said,
            advice,
        ),
        expected,
        found: msg("exited with code {code}", { code: exitCode }),
        excerpt: log,
    });
}

/** "docker run IMAGE -p 5000:5000" passes -p to the program. */
export function misplacedFlag({ image, command }: ContainerDetails): Translatable | undefined {
    const at = command.findIndex(
        (word, index) =>
            /^(-d|--name|--rm|-it|-p\d*:?\d*|--publish)$/.test(word) &&
            (word !== "-p" || /^\d+:\d+$/.test(command[index + 1] ?? "")),
    );
    if (at < 0) return undefined;
    return msg(
        "You wrote `{option}` after {image}, so it was passed to the program in the container. Put Docker's options before the image name.",
        { option: command[at]!, image },
    );
}

function endedByItself(exitCode: number, name: string): Translatable {
    if (exitCode !== 0)
        return msg(
            "`docker logs {container}` shows everything it printed. Fix the cause, remove the container, and run a new one.",
            { container: name },
        );
    return msg(
        "A container runs only as long as its main process, and this one has exited. Run one whose command keeps running: check what you typed after the image name, or ENTRYPOINT and CMD in the Dockerfile.",
    );
}

type Which = Pick<ContainerDetails, "name" | "image" | "id">;

/** A command that goes on and starts this container. */
export const startingIn = ({ running }: CheckContext, which: Which): RunningCommand | undefined =>
    running.find(({ command }) => startOf(command, which) !== undefined);

/** The command of a line that starts this container, if it does: "run", "start" or "attach", and whether it stays with it. */
function startOf(line: string, { name, image, id }: Which): { stays: boolean } | undefined {
    for (const words of splitLine(line)) {
        const { verb, flags } = parseCommand(words);
        if (verb[0] !== "docker" || !["run", "start", "attach"].includes(verb[1] ?? "")) continue;
        const names = words.some(word => word === name || word === `--name=${name}` || isIdOf(word, id));
        if (!names && (words.some(word => word.startsWith("--name")) || !words.includes(image))) continue;
        return { stays: verb[1] === "run" ? !flags.includes("-d") : verb[1] === "attach" || flags.includes("-a") };
    }
    return undefined;
}

const isIdOf = (word: string, id: string) => word.length > 3 && id.startsWith(word);

/** 130: the program ended by the signal of Ctrl+C. Others, such as Flask, end well; then the terminal shows ^C. */
function wasInterrupted(details: ContainerDetails, { commands }: CheckContext): boolean {
    if (details.exitCode === 130) return true;
    const last = commands.findLast(({ command }) => startOf(command, details));
    return (
        last !== undefined &&
        startOf(last.command, details)!.stays &&
        (last.code === 130 || /\^C/.test(last.printed ?? ""))
    );
}

/** A container that runs, but holds the student's terminal. */
export function foregroundProblem(details: ContainerDetails, { running }: CheckContext): Fail | undefined {
    const holding = running.find(({ command }) => startOf(command, details)?.stays);
    if (!holding) return undefined;
    const { name } = details;
    return fail("container.holds-terminal", {
        message: msg(
            "The container {container} is running in the foreground, attached to terminal {terminal}. Press Ctrl+C there, remove it with `docker rm -f {container}`, and run it again with `-d`.",
            { container: name, terminal: holding.terminal },
        ),
        expected: msg("running in the background"),
        found: msg("running in the foreground"),
    });
}

async function notStarted(details: ContainerDetails, context: CheckContext): Promise<Fail> {
    const { name, error } = details;
    const expected = "running";
    if (error === "")
        return fail("container.not-started", {
            message: msg(
                "The container {container} was created but not started. Start it with `docker start {container}`.",
                { container: name },
            ),
            expected,
            found: details.state,
        });
    const taken = PORT_TAKEN.exec(error);
    if (taken) {
        const port = Number(taken[1] ?? taken[2]);
        const holder = (await allContainers(context)).find(
            one => one.id !== details.id && one.ports.some(binding => binding.hostPort === port),
        );
        return fail("container.port-taken", {
            message: holder
                ? msg(
                      "The container {container} could not start: host port {port} is already in use by the container {holder}. Remove that container with `docker rm -f {holder}`, or choose another port. Then remove {container} and run it again.",
                      { container: name, port, holder: callOf(holder) },
                  )
                : msg(
                      "The container {container} could not start: host port {port} is already in use by another process. Stop that process, or choose another port. Then remove {container} and run it again.",
                      { container: name, port },
                  ),
            expected,
            found: msg("not started"),
            excerpt: error,
        });
    }
    if (/executable file not found|no such file or directory|cannot find|not found/i.test(error)) {
        const program =
            /"([^"]+)": (?:executable file not found|stat)/.exec(error)?.[1] ??
            /executable file `?([^`' ]+)/.exec(error)?.[1];
        return fail("container.program-missing", {
            message: sentences(
                program
                    ? msg('The container {container} could not start: the image has no program "{program}".', {
                          container: name,
                          program,
                      })
                    : msg("The container {container} could not start: the image has no program of that name.", {
                          container: name,
                      }),
                msg(
                    "Look at ENTRYPOINT and CMD in the Dockerfile, and at what you typed after the image name. Then remove {container} and run it again.",
                    { container: name },
                ),
            ),
            expected,
            found: msg("not started"),
            excerpt: error,
        });
    }
    return fail("container.not-started", {
        message: msg(
            "The engine could not start the container {container}. Its message is below. Fix the cause, remove the container with `docker rm {container}`, and run it again.",
            { container: name },
        ),
        expected,
        found: msg("not started"),
        excerpt: error,
    });
}
