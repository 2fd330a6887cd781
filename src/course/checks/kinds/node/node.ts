/** The check kind `node`: one node of a swarm, or how many there are, as a manager sees it. */
import * as v from "valibot";
import { list, msg, sentences, type Message, type Translatable } from "../../../../shared/i18n/message";
import type { SwarmNode } from "../../../../machine/docker/docker";
import type { CheckContext, CheckKind } from "../../check";
import { count, flag, pairs, text } from "../../fields";
import { noQuorum, swarmNodes } from "../../inspect/swarm-nodes";
import { pass, shellWords } from "../../outcome";
import { gravest, poll, transient, within, withinLimit, type Finding, type Problem } from "../../within";
import { fail, nodeFailures } from "./failures";

const oneOf = <const Words extends string[]>(words: Words, description: string) =>
    v.optional(v.pipe(v.picklist(words), v.description(description)));

const schema = v.pipe(
    v.strictObject({
        name: v.optional(text("Its host name. Without it, the check is about the whole swarm.")),
        exists: v.optional(flag("false: the swarm must not list it.")),
        role: oneOf(["manager", "worker"], "Its role."),
        state: oneOf(["ready", "down"], "Whether the managers hear from it. Default: either."),
        availability: oneOf(["active", "drain", "pause"], "Whether it takes tasks."),
        labels: v.optional(pairs("Labels that `docker node update` gave it.")),
        ready: v.optional(count("How many nodes of the swarm are ready.")),
        managers: v.optional(count("How many nodes of the swarm are managers, whether they run or not.")),
        quorum: v.optional(flag("false: the manager must say that the swarm has no leader.")),
        within,
    }),
    v.check(
        spec =>
            spec.name !== undefined ||
            [spec.exists, spec.role, spec.state, spec.availability, spec.labels].every(one => one === undefined),
        "needs a name for exists, role, state, availability and labels",
    ),
    v.check(
        spec => spec.quorum !== false || [spec.name, spec.ready, spec.managers].every(one => one === undefined),
        "cannot ask about nodes with quorum: false, because a swarm without a leader does not list them",
    ),
);

export type NodeSpec = v.InferOutput<typeof schema>;

export const node: CheckKind<NodeSpec> = {
    name: "node",
    summary: "A node of a swarm, or the number of its nodes and managers. The host that is asked must be a manager.",
    schema,
    failures: nodeFailures,
    describe,
    about: ({ name }) => (name === undefined ? "swarm" : `node ${name}`),
    limit: withinLimit,
    run: (spec, context) => poll(spec.within, context.signal, () => look(spec, context)),
};

const readyNodes = (count: number): Message =>
    msg("{count, plural, =0 {no ready nodes} one {one ready node} other {# ready nodes}}", { count });

const managerNodes = (count: number): Message =>
    msg("{count, plural, =0 {no managers} one {one manager} other {# managers}}", { count });

function describe({ name, exists, role, state, availability, ready, managers, quorum }: NodeSpec): Translatable {
    if (quorum === false) return msg("a swarm without a leader");
    if (name !== undefined) {
        if (exists === false) return msg("no node {name}", { name });
        const traits = [
            role && (role === "manager" ? msg("a manager") : msg("a worker")),
            state && (state === "ready" ? msg("ready", undefined, "swarm node") : msg("down", undefined, "swarm node")),
            availability && msg("set to {availability}", { availability }),
        ].filter(one => one !== undefined);
        return traits.length === 0
            ? msg("the node {name}", { name })
            : msg("the node {name}, {traits}", { name, traits: list(traits) });
    }
    const counts = [
        ...(ready === undefined ? [] : [readyNodes(ready)]),
        ...(managers === undefined ? [] : [managerNodes(managers)]),
    ];
    return counts.length === 0 ? msg("a swarm with a leader") : msg("a swarm with {nodes}", { nodes: list(counts) });
}

async function look(spec: NodeSpec, context: CheckContext): Promise<Finding> {
    const role = await context.docker.swarm.role(context.signal);
    if (role === "worker")
        return fail("node.not-a-manager", {
            message: msg(
                "This host is a worker, and only managers can list the nodes. On a manager, promote it with `docker node promote` and its name.",
            ),
            expected: msg("a manager"),
            found: msg("a worker"),
        });
    if (role === "none")
        return spec.exists === false
            ? pass(msg("There is no node {name}: this host is not part of a swarm.", { name: spec.name! }))
            : fail("node.no-swarm", {
                  message: msg(
                      "This host is not part of a swarm. Start a new one with `docker swarm init`, or join one with `docker swarm join`.",
                  ),
                  expected: msg("a manager of a swarm"),
                  found: msg("no swarm"),
              });
    const answer = await swarmNodes(context);
    if ("refusal" in answer)
        return spec.quorum === false && answer.leaderless
            ? pass(msg("The swarm has no leader."))
            : transient(fail("node.no-quorum", noQuorum(answer.refusal)));
    const { nodes } = answer;
    if (spec.quorum === false)
        return transient(
            fail("node.has-quorum", {
                message: msg(
                    "The swarm still has a leader: more than half of its managers are running. `docker node ls` shows which of them are reachable.",
                ),
                expected: msg("no leader"),
                found: msg("a leader"),
            }),
        );
    const problem = gravest([
        spec.name === undefined ? undefined : nodeProblem(spec, spec.name, nodes),
        countProblem(spec, nodes),
    ]);
    return problem ?? pass(msg("Found {description}.", { description: describe(spec) }));
}

function nodeProblem(spec: NodeSpec, name: string, nodes: readonly SwarmNode[]): Problem | undefined {
    // a host that has left and joined again is listed twice
    const entries = nodes.filter(one => one.name === name);
    const found = entries.find(one => one.state === "ready") ?? entries[0];
    if (spec.exists === false)
        return (
            found &&
            fail("node.still-there", {
                message:
                    found.state === "down"
                        ? msg(
                              "The node {name} is down, but the swarm still lists it. Remove it with `docker node rm {name}` on a manager.",
                              { name },
                          )
                        : msg(
                              "The node {name} is still in the swarm. Run `docker swarm leave` on {name}, and when it is down, `docker node rm {name}` on a manager.",
                              { name },
                          ),
                expected: msg("no such node"),
                found: name,
            })
        );
    if (!found)
        return fail("node.missing", {
            message: msg(
                "The swarm has no node {name}. On a manager, `docker swarm join-token {role}` prints the command to run on {name}.",
                { name, role: spec.role ?? "worker" },
            ),
            expected: name,
            found: nodes.length > 0 ? list(nodes.map(one => one.name)) : msg("no nodes"),
        });
    if (spec.role !== undefined && found.role !== spec.role)
        return fail("node.wrong-role", {
            message:
                spec.role === "manager"
                    ? msg(
                          "The node {name} is a worker, but this step asks for a manager. Change it with `docker node promote {name}` on a manager.",
                          { name },
                      )
                    : msg(
                          "The node {name} is a manager, but this step asks for a worker. Change it with `docker node demote {name}` on a manager.",
                          { name },
                      ),
            expected: spec.role,
            found: found.role,
        });
    if (spec.availability !== undefined && found.availability !== spec.availability)
        return fail("node.wrong-availability", {
            message: msg(
                "The availability of {name} is {found}, but this step asks for {wanted}. Change it with `docker node update --availability {wanted} {name}`.",
                { name, found: found.availability, wanted: spec.availability },
            ),
            expected: spec.availability,
            found: found.availability,
        });
    for (const [label, value] of Object.entries(spec.labels ?? {})) {
        const has = Object.hasOwn(found.labels, label) ? `${label}=${found.labels[label]}` : undefined;
        const wanted = `${label}=${value}`;
        if (has !== wanted)
            return fail("node.wrong-label", {
                message: sentences(
                    has === undefined
                        ? msg("The node {name} has no label {label}.", { name, label })
                        : msg("The node {name} has the label {label}.", { name, label: has }),
                    msg("Set it with `{command}`.", {
                        command: `docker node update --label-add ${shellWords([wanted])} ${name}`,
                    }),
                ),
                expected: wanted,
                found: has ?? msg("no such label"),
            });
    }
    if (spec.state === undefined || found.state === spec.state) return undefined;
    return transient(
        fail("node.wrong-state", {
            message:
                spec.state === "down"
                    ? msg(
                          "The swarm has not marked {name} as down. If you have just stopped it, wait a moment: the managers notice only when its heartbeats stop coming. `docker node ls` shows its status.",
                          { name },
                      )
                    : msg(
                          "The node {name} is not ready: the managers are not receiving its heartbeats. Start it if it is stopped, and wait until `docker node ls` shows it as Ready.",
                          { name },
                      ),
            expected: spec.state,
            found: found.state,
        }),
    );
}

function countProblem({ ready, managers }: NodeSpec, nodes: readonly SwarmNode[]): Problem | undefined {
    const managing = nodes.filter(one => one.role === "manager").length;
    const up = nodes.filter(one => one.state === "ready").length;
    const wrong = (counted: (count: number) => Message, found: number, wanted: number, advice: Message) =>
        fail("node.wrong-count", {
            message: sentences(
                msg("The swarm has {nodes}, but this step asks for {wanted}.", { nodes: counted(found), wanted }),
                advice,
            ),
            expected: counted(wanted),
            found: counted(found),
            excerpt: nodes.map(one => `${one.name}: ${one.role}, ${one.state}`).join("\n"),
        });
    if (ready !== undefined && nodes.length < ready)
        return wrong(
            readyNodes,
            up,
            ready,
            msg("`docker swarm join-token worker` prints the command that adds a host."),
        );
    if (managers !== undefined && managing !== managers)
        return wrong(
            managerNodes,
            managing,
            managers,
            msg("Change a node's role with `{command}`.", {
                command: `docker node ${managing < managers ? "promote" : "demote"} NAME`,
            }),
        );
    if (ready === undefined || up === ready) return undefined;
    const advice = msg("Look at `docker node ls`; it takes a moment to show that a host has started or stopped.");
    return transient(wrong(readyNodes, up, ready, advice));
}
