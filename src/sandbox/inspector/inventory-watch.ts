import type { Agent } from "../../machine/agent/agent";
import { delay } from "../../shared/async/abort";
import { asDrydockError, isAbort } from "../../shared/errors";
import { Lifetime, type Stop } from "../../shared/async/lifetime";
import { Rereading } from "../../shared/state/rereading";
import type { Feed } from "../../shared/state/store";
import { WhileWatched } from "../../shared/state/while-watched";
import { msg } from "../../shared/i18n/message";
import type { Docker, DockerEvent } from "../../machine/docker/docker";
import { changeOf, partToRead, type Change, type Part } from "./changes";
import { nothing, type Inventory } from "./inventory";
import { Loads } from "./loads";

/** Events come in bursts: one `docker run` causes five. */
const GATHER_MILLISECONDS = 100;

/** While a command runs, the picture follows in steps of this: each reading makes the command slower. Its end brings the last one. */
const GATHER_IN_COMMAND_MILLISECONDS = 1_000;

const LOADS_MILLISECONDS = 5_000;

/** After looking at the loads, the machine has this many times as long to itself. */
const REST_FACTOR = 10;

/** No loads are read before a command has run for this long. Most end earlier; a server in the foreground does not. */
const LONG_COMMAND_MILLISECONDS = 15_000;

export interface InventoryGuest {
    agent: { files: Pick<Agent["files"], "read"> };
    docker: {
        containers: Pick<Docker["containers"], "list">;
        networks: Pick<Docker["networks"], "list">;
        volumes: Pick<Docker["volumes"], "list">;
    };
    events: Pick<Feed<DockerEvent>, "listen">;
}

/** Follows what the engine holds while somebody subscribes. */
export class InventoryWatch extends WhileWatched<InventoryGuest, Inventory> {
    #rereading: Rereading | undefined;
    /** Commands under way in terminals, and when the last one began. */
    #commands = 0;
    #lastCommand = 0;

    /** `visible`: whether anybody can see the page now; a hidden one does not ask for loads. */
    constructor(private readonly visible: () => boolean) {
        super(nothing);
    }

    commandStarted(): void {
        this.#commands++;
        this.#lastCommand = performance.now();
    }

    commandEnded(): void {
        this.#commands = Math.max(0, this.#commands - 1);
        this.#rereading?.soon(GATHER_MILLISECONDS);
    }

    get #busy(): boolean {
        return this.#commands > 0 && performance.now() - this.#lastCommand < LONG_COMMAND_MILLISECONDS;
    }

    protected follow({ agent, docker, events }: InventoryGuest): Stop {
        const lifetime = new Lifetime();
        const abort = new AbortController();
        const { signal } = abort;
        lifetime.add(() => abort.abort());
        lifetime.add(() => this.tell({ changes: [] })); // no news for whoever looks next
        const tell = (news: Partial<Inventory>) => {
            if (!signal.aborted) this.tell(news);
        };

        let old = new Set<Part>(["networks", "volumes", "containers"]);
        let changes: Change[] = [];
        const rereading = new Rereading(async () => {
            if (old.size === 0) return;
            const parts = old;
            const happened = changes;
            old = new Set();
            changes = [];
            try {
                const news: Partial<Inventory> = {};
                if (parts.has("containers")) news.containers = await docker.containers.list({ all: true, signal });
                if (parts.has("networks")) news.networks = await docker.networks.list(signal);
                if (parts.has("volumes")) news.volumes = await docker.volumes.list(signal);
                tell({ ...news, known: true, problem: undefined, changes: happened });
            } catch (thrown) {
                if (isAbort(thrown)) return;
                for (const part of parts) old.add(part);
                changes = [...happened, ...changes];
                const problem = asDrydockError(
                    thrown,
                    "lab.unread",
                    msg("The engine's containers, networks and volumes could not be read."),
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
            events.listen(event => {
                const change = changeOf(event);
                if (!change) return;
                changes.push(change);
                old.add(partToRead(change));
                rereading.soon(this.#commands > 0 ? GATHER_IN_COMMAND_MILLISECONDS : GATHER_MILLISECONDS);
            }),
        );
        rereading.soon(0);

        const loads = new Loads(agent.files);
        const weigh = async () => {
            for (let rest = GATHER_IN_COMMAND_MILLISECONDS; ;) {
                await delay(rest, signal);
                rest = LOADS_MILLISECONDS;
                const running = this.state.containers.filter(({ state }) => state === "running").map(({ id }) => id);
                if (!this.visible() || this.#busy || running.length === 0) continue;
                const began = performance.now();
                try {
                    await loads.read(running, signal);
                    tell({ loads: loads.all });
                } catch (thrown) {
                    if (isAbort(thrown)) throw thrown;
                    // the containers' list says what is wrong with the engine
                }
                rest = Math.max(rest, REST_FACTOR * (performance.now() - began));
            }
        };
        weigh().catch((thrown: unknown) => {
            if (!signal.aborted) console.warn("The containers' loads are no longer read.", thrown);
        });
        return lifetime.end;
    }
}
