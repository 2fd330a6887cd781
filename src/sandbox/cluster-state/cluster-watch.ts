import { delay } from "../../shared/async/abort";
import { asDrydockError, isAbort } from "../../shared/errors";
import { HOSTS, type Host, type Place } from "../../shared/domain/hosts";
import { Lifetime, type Stop } from "../../shared/async/lifetime";
import type { Program } from "../../shared/domain/program-probe";
import { Rereading } from "../../shared/state/rereading";
import { Signal, Store, type Feed } from "../../shared/state/store";
import { WhileWatched } from "../../shared/state/while-watched";
import { msg } from "../../shared/i18n/message";
import type { Docker, DockerEvent } from "../../machine/docker/docker";
import type { EngineSocket } from "../../machine/docker/transport";
import type { FaultChange, Faults } from "../network-faults/faults";
import { createFaults } from "../network-faults/guest-faults";
import type { Cluster, ClusterState } from "./cluster";
import { labmq } from "./labmq";
import { labmr } from "./labmr";
import { ProgramWatch, type AskingAgent } from "./program-watch";
import { StoreWatch } from "./store-watch";
import { SwarmWatch } from "./swarm/swarm-watch";
import { etcd, nats, redis } from "./systems/roles";

/** Events come in bursts: `docker compose up` causes dozens, and each reading makes it slower. */
const GATHER_MILLISECONDS = 1_000;

/** After a command, the machine has time. */
const AFTER_COMMAND_MILLISECONDS = 250;

/** Containers are asked at most this often. */
const ASK_MILLISECONDS = 2_000;

/** The pause between two readings of the swarm. */
const SWARM_MILLISECONDS = 3_000;

/** While the machine is busy, answers take longer. Then it gets this many times as long to itself. */
const REST_FACTOR = 4;

/** One container that does not answer must not make the news of the others much older than this. */
const LONGEST_REST_MILLISECONDS = 10_000;

export interface ClusterGuest {
    agent: AskingAgent;
    docker: { containers: Pick<Docker["containers"], "list" | "inspect"> };
    events: Pick<Feed<DockerEvent>, "listen">;
    engineLost: Pick<Signal<void>, "listen">;
}

const nothing: ClusterState = {
    faults: undefined,
    problem: undefined,
    stores: [],
    ring: undefined,
    brokers: [],
    masters: [],
    systems: new Map(),
    roles: [],
    swarm: undefined,
};

/** One for all machines of a session. It follows the machine while somebody subscribes. */
export class ClusterWatch extends WhileWatched<ClusterGuest, ClusterState> implements Cluster {
    /** The commands behind a change that has been made. */
    readonly ran = new Signal<readonly string[]>();
    readonly previewOn = new Store<Place>(HOSTS[0]);
    #faults: Faults | undefined;
    /** Containers or their networks may have changed since they were read. */
    #changed = true;
    #rereading: Rereading | undefined;

    /** `visible`: whether anybody can see the page now; a hidden one asks for nothing. `onHost` reaches a host's engine. */
    constructor(
        private readonly visible: () => boolean,
        private readonly onHost: (agent: ClusterGuest["agent"], host: Host) => EngineSocket,
        /** For the servers of data systems. */
        private readonly probes: readonly Program<unknown>[] = [],
    ) {
        super(nothing);
    }

    override start(guest: ClusterGuest): Stop {
        this.#faults = createFaults(guest);
        const stop = super.start(guest);
        return () => {
            this.#faults = undefined;
            stop();
        };
    }

    /** A command has ended in a terminal: it may have changed the firewall or a queue, of which nobody tells. */
    commandEnded(): void {
        this.#rereading?.soon(AFTER_COMMAND_MILLISECONDS);
    }

    commands(change: FaultChange): readonly string[] {
        try {
            return this.#faults?.commands(change) ?? [];
        } catch {
            return []; // the container has stopped: `make` says so
        }
    }

    async make(change: FaultChange): Promise<void> {
        const commands = this.commands(change);
        const changes = commands.some(command => command.startsWith("docker "));
        try {
            await this.#faults?.make(change);
            this.ran.emit(commands);
        } finally {
            this.#changed ||= changes; // the engine's own news may come a little later
            await this.#rereading?.now();
        }
    }

    protected follow({ agent, events, engineLost }: ClusterGuest): Stop {
        const faults = this.#faults!;
        const lifetime = new Lifetime();
        const abort = new AbortController();
        const { signal } = abort;
        lifetime.add(() => abort.abort());
        const stores = new StoreWatch(agent);
        const brokers = new ProgramWatch(agent, labmq);
        const masters = new ProgramWatch(agent, labmr);
        const systems = new Map(this.probes.map(probe => [probe, new ProgramWatch(agent, probe)]));
        const servers = [redis, etcd, nats].map(program => new ProgramWatch(agent, program));
        const programs = [stores, brokers, masters, ...systems.values(), ...servers];
        const hosts = new SwarmWatch(host => this.onHost(agent, host));
        const tell = (news: Partial<ClusterState>) => {
            if (signal.aborted) return;
            const answers = { stores: stores.found, ring: stores.ring, brokers: brokers.found, masters: masters.found };
            this.tell({
                ...answers,
                systems: new Map([...systems].map(([probe, { found }]) => [probe, found])),
                roles: servers.flatMap(({ found }) => found),
                ...news,
            });
        };

        this.#changed = true;
        const rereading = new Rereading(async () => {
            const changed = this.#changed;
            this.#changed = false;
            try {
                const state = await faults.read(signal, !changed);
                const others = state.nodes.filter(({ host }) => host === undefined);
                for (const program of programs) program.follow(others);
                hosts.follow(state.nodes);
                tell({ faults: state, problem: undefined });
            } catch (thrown) {
                this.#changed = true;
                if (isAbort(thrown)) return;
                const problem = asDrydockError(
                    thrown,
                    "cluster.unread",
                    msg("The containers could not be read."),
                    msg("The next command in a terminal tries again."),
                );
                tell({ problem });
            }
        });
        this.#rereading = rereading;
        lifetime.add(() => {
            rereading.stop();
            this.#rereading = undefined;
        });
        lifetime.add(
            events.listen(({ type, action }) => {
                // health checks run commands all the time
                if (type !== "network" && (type !== "container" || action.startsWith("exec_"))) return;
                this.#changed = true;
                rereading.soon(GATHER_MILLISECONDS);
            }),
        );

        lifetime.add(engineLost.listen(() => void (this.#changed = true)));

        const firstReading = rereading.now();
        const ask = async () => {
            await firstReading;
            for (;;) {
                const began = performance.now();
                if (this.visible()) {
                    await Promise.all(programs.map(program => program.ask(signal)));
                    tell({});
                }
                const rest = Math.min(LONGEST_REST_MILLISECONDS, REST_FACTOR * (performance.now() - began));
                await delay(Math.max(ASK_MILLISECONDS, rest), signal);
            }
        };
        // A loop of its own: a manager that times out must not delay the programs' answers.
        const askSwarm = async () => {
            await firstReading;
            for (;;) {
                if (this.visible()) {
                    await hosts.ask(signal);
                    if (hosts.swarm !== this.state.swarm) tell({ swarm: hosts.swarm });
                }
                await delay(SWARM_MILLISECONDS, signal);
            }
        };
        Promise.all([ask(), askSwarm()]).catch((thrown: unknown) => {
            if (!signal.aborted) console.warn("The containers are no longer asked.", thrown);
        });
        return lifetime.end;
    }
}
