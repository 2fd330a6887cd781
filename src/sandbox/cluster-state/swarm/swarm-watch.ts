/** Asks the hosts about their swarm. It avoids `/info`, for which an engine starts several programs. */
import * as v from "valibot";
import { limited } from "../../../shared/async/abort";
import { decodeText } from "../../../shared/bytes/bytes";
import { DrydockError, messageOf, textOf } from "../../../shared/errors";
import type { Host } from "../../../shared/domain/hosts";
import { msg } from "../../../shared/i18n/message";
import { Transport, type EngineSocket } from "../../../machine/docker/transport";
import type { FaultNode } from "../../network-faults/faults";
import { hostIn, nodesReply, servicesReply, tasksReply, unplacedIn, type Listing } from "./listing";
import type { Swarm, SwarmHost, SwarmProblem } from "./swarm";

/** For one request. A manager without quorum takes many times as long to say so. */
const TIMEOUT_MILLISECONDS = 4_000;

type Answer = { kind: "listing"; listing: Listing } | { kind: "worker" } | { kind: "none" } | SwarmProblem;

export class SwarmWatch {
    #swarm: Swarm | undefined;
    #hosts: readonly { name: Host; running: boolean }[] = [];
    /** It answered last, so it is asked first. */
    #manager: Host | undefined;
    #services: ReadonlyMap<string, string> = new Map();

    constructor(private readonly engineOf: (host: Host) => EngineSocket) {}

    /** undefined without hosts, and until they have been asked. */
    get swarm(): Swarm | undefined {
        return this.#swarm;
    }

    follow(nodes: readonly FaultNode[]): void {
        this.#hosts = nodes.flatMap(({ host, state }) => (host ? [{ name: host, running: state === "running" }] : []));
    }

    /** Asks one manager, and the hosts that its list does not account for. Rejects only if `signal` aborts. */
    async ask(signal: AbortSignal): Promise<void> {
        const hosts = this.#hosts;
        const running = hosts.filter(host => host.running).map(({ name }) => name);
        const order = running.sort((one, other) => Number(other === this.#manager) - Number(one === this.#manager));
        const listings: Listing[] = [];
        const roles = new Map<Host, SwarmHost["role"]>();
        const problems: SwarmProblem[] = [];
        const listed = (name: Host) => listings.map(listing => hostIn(listing, name)).find(host => host !== undefined);
        for (const name of order) {
            const known = listed(name);
            // a worker that is down may have left the swarm; a manager that is cut off would only time out
            if (known && (known.role !== "worker" || known.node?.state === "ready")) continue;
            const answer = await this.#askOne(name, signal);
            if (answer.kind === "listing") {
                if (listings.length === 0) this.#manager = name;
                listings.push(answer.listing);
            } else if (answer.kind === "worker" || answer.kind === "none") roles.set(name, answer.kind);
            else {
                problems.push(answer);
                if (answer.kind === "no-leader") roles.set(name, "manager");
            }
        }

        const last = listings.length === 0 ? this.#swarm : undefined;
        const shown = hosts.map(({ name }): SwarmHost => {
            const own = roles.get(name);
            const before = own === "none" ? undefined : last?.hosts.find(host => host.name === name);
            const known = listed(name) ?? before ?? { name, role: undefined, node: undefined, tasks: [] };
            // who led the swarm when it last answered may not lead it now
            return { ...known, role: own ?? (before?.role === "leader" ? "manager" : known.role) };
        });
        const inSwarm = shown.some(({ role }) => role !== undefined && role !== "none");
        const problem =
            problems.find(({ kind }) => kind === "no-leader") ??
            problems[0] ??
            (inSwarm ? ({ kind: "no-manager" } as const) : undefined);
        const swarm: Swarm =
            listings.length > 0
                ? { hosts: shown, unplaced: listings.flatMap(unplacedIn), problem: undefined }
                : { hosts: shown, unplaced: inSwarm ? (last?.unplaced ?? []) : [], problem };
        this.#swarm = hosts.length > 0 ? swarm : undefined;
    }

    async #askOne(host: Host, signal: AbortSignal): Promise<Answer> {
        const transport = new Transport(this.engineOf(host));
        const late = () =>
            new DrydockError("cluster.silent", msg("{host} does not respond.", { host }), msg("See whether it runs."));
        const get = async <Schema extends v.GenericSchema>(path: string, schema: Schema) => {
            const options = { milliseconds: TIMEOUT_MILLISECONDS, late, signal };
            const reply = await limited(signal => transport.ask(path, { signal }), options);
            return v.parse(schema, JSON.parse(decodeText(reply!.bytes)));
        };
        try {
            const nodes = await get("/nodes", nodesReply);
            const tasks = await get("/tasks", tasksReply);
            // a service cannot be renamed
            if (tasks.some(({ ServiceID }) => ServiceID !== "" && !this.#services.has(ServiceID))) {
                const services = await get("/services", servicesReply);
                this.#services = new Map(services.map(({ ID, Spec }) => [ID, Spec.Name]));
            }
            return { kind: "listing", listing: { nodes, tasks, services: this.#services } };
        } catch (thrown) {
            signal.throwIfAborted();
            return failureOf(host, thrown);
        }
    }
}

/** The engine tells these cases apart only in its message. */
function failureOf(host: Host, thrown: unknown): Answer {
    const message = messageOf(thrown);
    if (message.includes("docker swarm init")) return { kind: "none" };
    if (message.includes("Worker nodes")) return { kind: "worker" };
    if (message.includes("does not have a leader")) return { kind: "no-leader", host };
    const isLate = thrown instanceof DrydockError && thrown.code === "cluster.silent";
    return isLate || message.includes("DeadlineExceeded")
        ? { kind: "timeout", host }
        : { kind: "error", host, message: textOf(thrown) };
}
