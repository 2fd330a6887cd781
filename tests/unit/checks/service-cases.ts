/** A swarm as the checks see it, and the ways in which a service can be wrong. */
import type { SwarmTask } from "../../../src/docker/docker";
import { port, type World } from "./fakes";

export const task = (change: Partial<SwarmTask> = {}): SwarmTask => ({
    id: "t",
    slot: 1,
    state: "running",
    desired: "running",
    error: "",
    exitCode: 0,
    containerId: "c",
    created: "2026-12-01T10:00:00Z",
    ...change,
});
export const web = { id: "s1", name: "web", image: "nginx:1.29", replicas: 2, ports: [port(8000, 80)] };

export const swarm = (tasks: SwarmTask[], change: Partial<typeof web> = {}): World => ({
    swarm: { role: "manager", services: [{ ...web, ...change }], tasks: { s1: tasks } },
});
export const both = [task(), task({ slot: 2 })];

/** `said`: a part of the sentence. */
export const serviceFailing: [code: string, fields: object, world: World, said: string][] = [
    ["service.no-swarm", { name: "web" }, {}, "Make it the manager of a new swarm with `docker swarm init`."],
    ["service.not-a-manager", { name: "web" }, { swarm: { role: "worker" } }, "Type the commands on a manager."],
    ["service.missing", { name: "db" }, swarm(both), "There is no service db. Create it with `docker service create"],
    ["service.missing", { name: "wev" }, swarm(both), "There is no service wev, but there is web."],
    ["service.missing", { name: "web" }, swarm(both, { name: "shop_web" }), "but there is shop_web"],
    ["service.still-there", { name: "web", exists: false }, swarm(both), "`docker service rm web`"],
    ["service.wrong-image", { name: "web", image: "nginx:1.30" }, swarm(both), "--image nginx:1.30 web"],
    [
        "service.wrong-replicas",
        { name: "web", replicas: 3 },
        swarm(both),
        "keeps 2 tasks running, but this step asks for 3. Change it with `docker service scale web=3`.",
    ],
    [
        "service.starting",
        { name: "web" },
        swarm([task(), task({ state: "preparing" })]),
        "only one is running so far. The rest are being started.",
    ],
    [
        "service.no-node",
        { name: "web" },
        swarm([task(), task({ state: "pending", error: "no suitable node (scheduling constraints not satisfied)" })]),
        "`docker node ls`",
    ],
    [
        "service.no-image",
        { name: "web" },
        swarm([task({ state: "rejected", desired: "shutdown", error: "No such image: nginx:1.29", containerId: "" })]),
        "but none is running. A node could not get the image nginx:1.29.",
    ],
    [
        "service.failing",
        { name: "web" },
        swarm([
            task(),
            task({ state: "failed", desired: "shutdown", error: "task: non-zero exit (1)", exitCode: 1 }),
            task({ state: "ready", desired: "ready" }),
        ]),
        "with code 1, and the swarm starts another.",
    ],
    [
        "service.failing",
        { name: "web" },
        swarm([task(), task({ state: "complete", desired: "shutdown" })]),
        "The latest exited with code 0",
    ],
    ["service.too-few", { name: "web" }, swarm([task()]), "Look at `docker service ps web`."],
    [
        "service.not-published",
        { name: "web", publishes: { 80: 80 } },
        swarm(both),
        "it publishes 8000:80. Publish it with `docker service update --publish-add 80:80 web`.",
    ],
];
