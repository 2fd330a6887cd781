/** What the interface shows of a running guest without being asked: published ports, processor and memory. */
import { isAbort } from "../../shared/errors";
import { VM } from "../../shared/domain/hosts";
import { Lifetime, type Stop } from "../../shared/async/lifetime";
import { Rereading } from "../../shared/state/rereading";
import { Store, type Feed } from "../../shared/state/store";
import type { Docker, DockerEvent } from "../docker/docker";
import type { Agent } from "../agent/agent";
import { ClusterPorts, type ClusterShape } from "./cluster-access/cluster-ports";
import type { PublishedPort } from "./cluster-access/published-port";

/** How often the status line updates. Each question costs the guest about a million instructions. */
const USAGE_MILLISECONDS = 2_000;

/** Events come in bursts: one `docker run` causes five. */
const GATHER_MILLISECONDS = 250;

export interface GuestUsage {
    /** Share 0..1. */
    processor: number;
    /** Bytes. */
    memoryUsed: number;
    memoryTotal: number;
}

export type { PublishedPort };

/** The parts of a guest that are watched. */
export interface WatchedGuest {
    agent: Pick<Agent, "usage" | "exec" | "http">;
    docker: { containers: Pick<Docker["containers"], "list"> };
    events: Pick<Feed<DockerEvent>, "listen">;
}

export class GuestWatch {
    readonly ports = new Store<readonly PublishedPort[]>([]);
    readonly usage = new Store<GuestUsage | undefined>(undefined);
    #ofEngine: readonly PublishedPort[] = [];
    #ofCluster: readonly PublishedPort[] = [];
    #clusterReading: Rereading | undefined;

    /** `visible`: whether anybody can see the figures now; a hidden page asks for nothing. `cluster`: the lesson's. */
    constructor(
        private readonly visible: () => boolean,
        private readonly cluster: () => ClusterShape = () => ({ hosts: [], kubernetes: false }),
    ) {}

    /** Call when a command has ended: the VM's engine has no events for what happens in a cluster. */
    readCluster(): void {
        this.#clusterReading?.soon(GATHER_MILLISECONDS);
    }

    /** Watches a guest whose engine answers, until the returned stop is called; after that nothing is shown. */
    start({ agent, docker, events }: WatchedGuest): Stop {
        const lifetime = new Lifetime();
        const abort = new AbortController();
        lifetime.add(() => abort.abort());
        lifetime.add(() => {
            this.#ofEngine = this.#ofCluster = [];
            this.ports.set([]);
            this.usage.set(undefined);
        });

        let gathering: ReturnType<typeof setTimeout> | undefined;
        const refresh = () => {
            clearTimeout(gathering);
            gathering = setTimeout(() => void this.#readPorts(docker, abort.signal), GATHER_MILLISECONDS);
        };
        lifetime.add(() => clearTimeout(gathering));
        lifetime.add(
            events.listen(({ type }) => {
                if (type === "container") refresh();
            }),
        );
        refresh();

        const clusterPorts = new ClusterPorts(agent);
        const reading = new Rereading(() => this.#readClusterPorts(clusterPorts, abort.signal));
        this.#clusterReading = reading;
        lifetime.add(() => {
            reading.stop();
            this.#clusterReading = undefined;
        });
        this.readCluster();

        const timer = setInterval(() => {
            if (this.visible()) void this.#readUsage(agent, abort.signal);
        }, USAGE_MILLISECONDS);
        lifetime.add(() => clearInterval(timer));
        void this.#readUsage(agent, abort.signal);
        return lifetime.end;
    }

    async #readPorts(docker: WatchedGuest["docker"], signal: AbortSignal): Promise<void> {
        try {
            const containers = await docker.containers.list({ signal });
            if (signal.aborted) return;
            const place: Pick<PublishedPort, "on"> = this.cluster().hosts.length > 0 ? { on: VM } : {};
            this.#ofEngine = containers.flatMap(({ id, names, ports }) =>
                ports.flatMap(({ hostPort: port, protocol }) =>
                    port !== undefined && protocol === "tcp" ? [{ port, container: names[0] ?? "", id, ...place }] : [],
                ),
            );
            this.#tellPorts();
        } catch (thrown) {
            // the next event asks again; the machine's own state reports that it died
            if (!isAbort(thrown)) console.warn("The list of ports could not be read.", thrown);
        }
    }

    async #readClusterPorts(ports: ClusterPorts, signal: AbortSignal): Promise<void> {
        const cluster = this.cluster();
        if (cluster.hosts.length === 0 && !cluster.kubernetes) return;
        const found = await ports.read(cluster, signal);
        if (signal.aborted) return;
        this.#ofCluster = found;
        this.#tellPorts();
    }

    #tellPorts(): void {
        const found = new Map([...this.#ofEngine, ...this.#ofCluster].map(one => [`${one.on ?? VM}:${one.port}`, one]));
        this.ports.set([...found.values()].sort((one, other) => one.port - other.port));
    }

    async #readUsage(agent: WatchedGuest["agent"], signal: AbortSignal): Promise<void> {
        try {
            const { processor, memoryTotal, memoryAvailable } = await agent.usage();
            if (!signal.aborted) this.usage.set({ processor, memoryTotal, memoryUsed: memoryTotal - memoryAvailable });
        } catch {
            if (!signal.aborted) this.usage.set(undefined); // show nothing until an answer comes
        }
    }
}
