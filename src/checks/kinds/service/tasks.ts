/** Why fewer tasks of a service run than a lesson asks for. */
import type { SwarmService, SwarmTask } from "../../../docker/docker";
import { adviceFromLog } from "../../explain/app-log";
import type { CheckContext } from "../../check";
import { logOf } from "../../inspect/look";
import { lastLines, type Fail } from "../../outcome";
import { fail } from "./failures";

const onTheWay = ["new", "allocated", "pending", "assigned", "accepted", "preparing", "ready", "starting"];

export async function tasksProblem(
    { name, replicas }: { name: string; replicas?: number | undefined },
    service: SwarmService,
    tasks: readonly SwarmTask[],
    context: CheckContext,
): Promise<Fail | undefined> {
    if (replicas !== undefined && service.replicas !== undefined && service.replicas !== replicas)
        return fail("service.wrong-replicas", {
            message: `The service ${name} keeps ${count(service.replicas)} running, but this step asks for ${replicas}. Change it with \`docker service scale ${name}=${replicas}\`.`,
            expected: count(replicas),
            found: count(service.replicas),
        });
    const current = tasks.filter(one => one.desired === "running");
    const running = current.filter(one => one.state === "running").length;
    // a global service is told no number: it has a task on every machine
    const wanted = replicas ?? service.replicas ?? Math.max(1, current.length);
    if (running === wanted) return undefined;
    const common = { expected: `${count(wanted)} running`, found: `${count(running)} running` };
    const so =
        wanted === 1
            ? `The task of the service ${name} is not running`
            : `The service ${name} should run ${count(wanted)}, but ${running === 0 ? "none is" : running === 1 ? "only one is" : `${running} are`} running`;
    const newest = tasks.toSorted((a, b) => b.created.localeCompare(a.created));
    const stuck = newest.find(one => one.desired === "running" && one.state !== "running" && one.error !== "");
    const failed = stuck ?? newest.find(one => ["failed", "rejected", "complete"].includes(one.state));
    const excerpt = failed?.error ?? "";
    if (/no suitable node/.test(excerpt))
        return fail("service.no-node", {
            ...common,
            excerpt,
            message: `${so}. The swarm finds no node for the rest; its reason is below. Look at the nodes with \`docker node ls\`, and at the constraints and limits of the service.`,
        });
    if (/no such image|pull access denied|manifest unknown|not found/i.test(excerpt) && failed?.containerId === "")
        return fail("service.no-image", {
            ...common,
            excerpt,
            message: `${so}. A node could not get the image ${service.image}. Check its name, and change it with \`docker service update --image IMAGE ${name}\`.`,
        });
    if (failed) {
        const log = failed.containerId === "" ? "" : await logOf(context, failed.containerId);
        return fail("service.failing", {
            ...common,
            excerpt: lastLines(`${log}\n${excerpt}`.trim()),
            message:
                `${so}. The latest ${failed.containerId === "" ? "could not start" : `exited with code ${failed.exitCode}`}, and the swarm starts another. What it said is below; \`docker service ps ${name}\` lists all tasks. ${adviceFromLog(log)}`.trim(),
        });
    }
    if (current.some(one => onTheWay.includes(one.state)))
        return fail("service.starting", {
            ...common,
            message: `${so} so far. The rest are being started. Wait a little; \`docker service ps ${name}\` shows how far they are.`,
        });
    return fail("service.too-few", {
        ...common,
        message: `${so}. Look at \`docker service ps ${name}\`.`,
    });
}

const count = (tasks: number) => (tasks === 1 ? "one task" : `${tasks || "no"} tasks`);
