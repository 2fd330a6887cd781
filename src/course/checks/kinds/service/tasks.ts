/** Why fewer tasks of a service run than a lesson asks for. */
import { sameImage } from "../../../../shared/domain/image-reference";
import { msg, sentences, type Message } from "../../../../shared/i18n/message";
import type { SwarmNode, SwarmService, SwarmTask } from "../../../../machine/docker/docker";
import { adviceFromLog } from "../../explain/app-log";
import type { CheckContext } from "../../check";
import { logOf } from "../../inspect/look";
import { lastLines } from "../../outcome";
import { transient, type Problem } from "../../within";
import { fail } from "./failures";
import { isUpdating } from "./settings";

const onTheWay = ["new", "allocated", "pending", "assigned", "accepted", "preparing", "ready", "starting"];

/** The exit code after `docker kill` or `docker rm -f`. */
const killed = 137;

/** Without those on nodes that are down: such a task keeps the state that its node last reported. */
export async function liveTasks(
    service: SwarmService,
    nodes: readonly SwarmNode[],
    context: CheckContext,
): Promise<SwarmTask[]> {
    const tasks = await context.docker.swarm.tasks(service.id, context.signal);
    return tasks.filter(task => !nodes.some(node => node.id === task.nodeId && node.state === "down"));
}

export const isRunning = (task: SwarmTask): boolean => task.state === "running" && task.desired === "running";

export async function tasksProblem(
    { name, replicas }: { name: string; replicas?: number | undefined },
    service: SwarmService,
    tasks: readonly SwarmTask[],
    context: CheckContext,
): Promise<Problem | undefined> {
    if (replicas !== undefined && service.replicas !== undefined && service.replicas !== replicas)
        return fail("service.wrong-replicas", {
            message: msg(
                "The service {name} is set to run {count, plural, =0 {no tasks} one {one task} other {# tasks}}, but this step asks for {wanted}. Change it with `docker service scale {name}={wanted}`.",
                { name, count: service.replicas, wanted: replicas },
            ),
            expected: taskCount(replicas),
            found: taskCount(service.replicas),
        });
    // a replacement is only wanted "ready" until its predecessor has stopped and the restart delay is over
    const current = tasks.filter(one => ["running", "ready"].includes(one.desired));
    const up = current.filter(isRunning);
    const running = up.filter(one => sameImage(one.image, service.image)).length;
    // a global service is told no number: it has a task on every machine
    const wanted = replicas ?? service.replicas ?? Math.max(1, current.length);
    if (running === wanted) return undefined;
    const common = { expected: runningCount(wanted), found: runningCount(running) };
    const count = { name, wanted, running, image: running < up.length ? service.image : undefined };
    const so = shortfall(count);
    const waiting = current.filter(one => onTheWay.includes(one.state));
    const unplaced = waiting.find(one => /no suitable node/.test(one.error));
    if (unplaced)
        return transient(
            fail("service.no-node", {
                ...common,
                excerpt: unplaced.error,
                message: sentences(
                    so,
                    msg(
                        "The swarm cannot find a node for the rest; the reason is below. Look at the nodes with `docker node ls`, and at the constraints and limits of the service.",
                    ),
                ),
            }),
            // an old task may still hold the port or the memory
            isUpdating(service) && /port|resources|replicas/.test(unplaced.error),
        );
    const failures = recentFailures(tasks);
    const failed = waiting.find(one => one.error !== "") ?? failures[0];
    if (failed?.containerId === "" && /no such image|pull access denied|manifest unknown|not found/i.test(failed.error))
        return fail("service.no-image", {
            ...common,
            excerpt: failed.error,
            message: sentences(
                so,
                msg(
                    "A node could not pull the image {image}. Check its name, and change it with `docker service update --image IMAGE {name}`.",
                    { image: service.image, name },
                ),
            ),
        });
    if (failed) {
        const again = failures.some(one => one !== failed && sameSlot(one, failed));
        const next = waiting.find(one => one !== failed && sameSlot(one, failed));
        // one end proves nothing once the replacement is starting: somebody may have killed the container
        if (again || !next || (next.desired === "ready" && failed.exitCode !== killed)) {
            // the engine has the log only if the task ran on this host
            const log = failed.containerId === "" ? "" : await logOf(context, failed.containerId);
            return transient(
                fail("service.failing", {
                    ...common,
                    excerpt: lastLines(`${log}\n${failed.error}`.trim()),
                    message: sentences(
                        so,
                        failed.containerId === ""
                            ? msg("The latest could not start, and the swarm is starting another.")
                            : msg("The latest exited with code {code}, and the swarm is starting another.", {
                                  code: failed.exitCode,
                              }),
                        log === "" && failed.containerId !== ""
                            ? msg(
                                  "Its error is below; `docker service ps {name}` lists all tasks, and `docker service logs {name}` shows their output.",
                                  { name },
                              )
                            : msg("Its error is below; `docker service ps {name}` lists all tasks.", { name }),
                        adviceFromLog(log),
                    ),
                }),
                next !== undefined && (!again || failed.exitCode === killed),
            );
        }
    }
    if (waiting.length > 0 || isUpdating(service))
        return transient(
            fail("service.starting", {
                ...common,
                message: sentences(
                    shortfallSoFar(count),
                    msg("The rest are being started. Wait a moment; `docker service ps {name}` shows their progress.", {
                        name,
                    }),
                ),
            }),
        );
    // the swarm may not have made the tasks yet
    return transient(
        fail("service.too-few", {
            ...common,
            message: sentences(so, msg("Look at `docker service ps {name}`.", { name })),
        }),
        !service.update.endsWith("paused"),
    );
}

const sameSlot = (a: SwarmTask, b: SwarmTask) => a.slot === b.slot && (a.slot !== 0 || a.nodeId === b.nodeId);

/** Newest first. A failure is history once a later task in its slot has run, or was made from other settings. */
function recentFailures(tasks: readonly SwarmTask[]): SwarmTask[] {
    const isHistory = (task: SwarmTask) =>
        tasks.some(
            later =>
                sameSlot(later, task) &&
                later.created > task.created &&
                (["running", "shutdown"].includes(later.state) || later.template !== task.template),
        );
    return tasks
        .filter(one => ["failed", "rejected", "complete"].includes(one.state))
        .filter(one => !isHistory(one) && !/no longer meets constraints/.test(one.error))
        .toSorted((a, b) => b.created.localeCompare(a.created));
}

interface Count {
    name: string;
    wanted: number;
    running: number;
    /** The service's image, if some tasks still run another. */
    image: string | undefined;
}

function shortfall({ name, wanted, running, image }: Count): Message {
    if (wanted === 1 && running === 0)
        return image === undefined
            ? msg("The task of the service {name} is not running.", { name })
            : msg("The task of the service {name} is not running {image}.", { name, image });
    return image === undefined
        ? msg(
              "The service {name} should run {wanted, plural, =0 {no tasks} one {one task} other {# tasks}}, but {running, plural, =0 {none is running} one {only one is running} other {# are running}}.",
              { name, wanted, running },
          )
        : msg(
              "The service {name} should run {wanted, plural, =0 {no tasks} one {one task} other {# tasks}}, but {running, plural, =0 {none is running {image}} one {only one is running {image}} other {# are running {image}}}.",
              { name, wanted, running, image },
          );
}

function shortfallSoFar({ name, wanted, running, image }: Count): Message {
    if (wanted === 1 && running === 0)
        return image === undefined
            ? msg("The task of the service {name} is not running so far.", { name })
            : msg("The task of the service {name} is not running {image} so far.", { name, image });
    return image === undefined
        ? msg(
              "The service {name} should run {wanted, plural, =0 {no tasks} one {one task} other {# tasks}}, but {running, plural, =0 {none is running} one {only one is running} other {# are running}} so far.",
              { name, wanted, running },
          )
        : msg(
              "The service {name} should run {wanted, plural, =0 {no tasks} one {one task} other {# tasks}}, but {running, plural, =0 {none is running {image}} one {only one is running {image}} other {# are running {image}}} so far.",
              { name, wanted, running, image },
          );
}

const taskCount = (count: number): Message =>
    msg("{count, plural, =0 {no tasks} one {one task} other {# tasks}}", { count });

const runningCount = (count: number): Message =>
    msg("{count, plural, =0 {no tasks running} one {one task running} other {# tasks running}}", { count });
