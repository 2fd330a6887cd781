/** The ports that the VM's engine does not know of: those on the lesson's hosts, and Kubernetes' NodePorts and Ingresses. */
import * as v from "valibot";
import type { Address, Agent } from "../../agent/agent";
import { limited } from "../../../shared/async/abort";
import { decodeText } from "../../../shared/bytes/bytes";
import { DrydockError, messageOf } from "../../../shared/errors";
import type { Host } from "../../../shared/domain/hosts";
import { msg } from "../../../shared/i18n/message";
import { Transport } from "../../docker/transport";
import { kubernetesSocket } from "./kubernetes-api";
import { onHost } from "./on-host";
import type { PublishedPort } from "./published-port";

export interface ClusterShape {
    hosts: readonly Host[];
    kubernetes: boolean;
}

/** A manager without quorum must not hold up the next reading for longer. */
const TIMEOUT_MILLISECONDS = 10_000;

const containersReply = v.array(
    v.object({
        Id: v.string(),
        Names: v.array(v.string()),
        Ports: v.nullish(v.array(v.object({ Type: v.string(), PublicPort: v.optional(v.number()) })), []),
    }),
);

const servicePort = v.object({
    Protocol: v.optional(v.string(), "tcp"),
    PublishedPort: v.optional(v.number()),
    PublishMode: v.optional(v.string(), "ingress"),
});

const servicesReply = v.array(
    v.object({
        ID: v.string(),
        Spec: v.object({ Name: v.string() }),
        Endpoint: v.optional(v.object({ Ports: v.optional(v.array(servicePort)) })),
    }),
);

const kubernetesReply = v.object({
    items: v.array(
        v.object({
            metadata: v.object({ name: v.string(), uid: v.string() }),
            spec: v.object({
                ports: v.optional(v.array(v.object({ protocol: v.string(), nodePort: v.optional(v.number()) })), []),
            }),
        }),
    ),
});

/** The Ingress controller lists a port of the VM for each host name: see vm-images/hub/kubernetes/source/addons/ingress. */
const ingressSocket: Address = { network: "unix", path: "/run/kubernetes-ingress.sock" };

const ingressReply = v.array(v.object({ ingress: v.string(), host: v.optional(v.string()), port: v.number() }));

/** What cannot be read keeps its last list: an unplugged host comes back, and services run on without a manager. */
export class ClusterPorts {
    readonly #containers = new Map<Host, PublishedPort[]>();
    readonly #outsideSwarm = new Set<Host>();
    #services: PublishedPort[] = [];
    #ingresses: PublishedPort[] = [];

    constructor(private readonly agent: Pick<Agent, "exec" | "http">) {}

    /** Never rejects. A port may be listed twice, for IPv4 and IPv6. */
    async read({ hosts, kubernetes }: ClusterShape, signal: AbortSignal): Promise<PublishedPort[]> {
        if (kubernetes) {
            [this.#services, this.#ingresses] = await Promise.all([
                this.#readNodePorts(signal).catch(() => this.#services),
                this.#readIngresses(signal).catch(() => this.#ingresses),
            ]);
            return [...this.#services, ...this.#ingresses];
        }
        await Promise.all(
            hosts.flatMap(host => [this.#readContainers(host, signal), this.#readServices(host, signal)]),
        );
        if (hosts.every(host => this.#outsideSwarm.has(host))) this.#services = [];
        return hosts.flatMap(on =>
            [...(this.#containers.get(on) ?? []), ...(this.#outsideSwarm.has(on) ? [] : this.#services)].map(port => ({
                ...port,
                on,
            })),
        );
    }

    async #readContainers(host: Host, signal: AbortSignal): Promise<void> {
        const containers = await this.#get(host, "/containers/json", containersReply, signal).catch(() => undefined);
        if (!containers) return;
        const ports = containers.flatMap(({ Id: id, Names: [name = ""], Ports }) =>
            Ports.flatMap(({ Type, PublicPort: port }) =>
                port && Type === "tcp" ? [{ port, container: name.replace(/^\//, ""), id }] : [],
            ),
        );
        this.#containers.set(host, ports);
    }

    /** Only the routing mesh's ports: one that is published in host mode belongs to a task's container. */
    async #readServices(host: Host, signal: AbortSignal): Promise<void> {
        try {
            const services = await this.#get(host, "/services", servicesReply, signal);
            this.#outsideSwarm.delete(host);
            this.#services = services.flatMap(({ ID: id, Spec, Endpoint }) =>
                (Endpoint?.Ports ?? []).flatMap(({ Protocol, PublishMode, PublishedPort: port }): PublishedPort[] =>
                    port && Protocol === "tcp" && PublishMode === "ingress"
                        ? [{ port, container: Spec.Name, id, service: true }]
                        : [],
                ),
            );
        } catch (thrown) {
            // only the message tells a worker from a host in no swarm
            const message = messageOf(thrown);
            if (message.includes("docker swarm init")) this.#outsideSwarm.add(host);
            else if (message.includes("Worker nodes")) this.#outsideSwarm.delete(host);
        }
    }

    async #readNodePorts(signal: AbortSignal): Promise<PublishedPort[]> {
        const { items } = await inTime(signal, async signal => {
            const request = new Request("http://localhost/api/v1/services", { signal });
            return v.parse(kubernetesReply, await (await this.agent.http(kubernetesSocket, request)).json());
        });
        return items.flatMap(({ metadata: { name, uid }, spec }) =>
            spec.ports.flatMap(({ protocol, nodePort: port }): PublishedPort[] =>
                port && protocol === "TCP" ? [{ port, container: name, id: uid, service: true }] : [],
            ),
        );
    }

    async #readIngresses(signal: AbortSignal): Promise<PublishedPort[]> {
        const sites = await inTime(signal, async signal => {
            const request = new Request("http://localhost/", { signal });
            return v.parse(ingressReply, await (await this.agent.http(ingressSocket, request)).json());
        });
        return sites.map(({ ingress, host, port }) => ({ port, container: ingress, id: ingress, ingress: { host } }));
    }

    async #get<Schema extends v.GenericSchema>(host: Host, path: string, schema: Schema, signal: AbortSignal) {
        const reply = await inTime(signal, signal => new Transport(onHost(this.agent, host)).ask(path, { signal }));
        return v.parse(schema, JSON.parse(decodeText(reply!.bytes)));
    }
}

function inTime<T>(signal: AbortSignal, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const late = () => new DrydockError("cluster.silent", msg("The cluster does not respond."), msg("Try again."));
    return limited(work, { milliseconds: TIMEOUT_MILLISECONDS, late, signal });
}
