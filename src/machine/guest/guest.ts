/**
 * A running guest as the rest of the program uses it: machine, agent and engine client, with everything done that a
 * restore requires. The page and the command line open it in the same way.
 */
import { connectAgent } from "../agent/connect";
import type { Agent } from "../agent/agent";
import { until } from "../../shared/async/abort";
import { DrydockError } from "../../shared/errors";
import { Lifetime, type Stop } from "../../shared/async/lifetime";
import { Feed, Signal } from "../../shared/state/store";
import { msg } from "../../shared/i18n/message";
import { createDocker } from "../docker/client";
import type { Docker, DockerEvent } from "../docker/docker";
import type { Machine, MachineState } from "../machine";
import { followClock, setClock, type SetClock } from "./clock";

/** Bytes of fresh randomness mixed in after a restore. Without them, two restores would draw the same "random" keys. */
const SEED_BYTES = 32;

/** Enough for a lesson; a container in a restart loop must not fill the memory. */
const EVENTS_KEPT = 2_000;

export interface Guest {
    readonly machine: Machine;
    readonly agent: Agent;
    readonly docker: Docker;
    /** What the engine does, without our own containers. Followed from the first listener until `close`. */
    readonly events: Feed<DockerEvent>;
    /** The engine that sent events does not answer any more. If it has ended, the guest's init starts it again. */
    readonly engineLost: Signal<void>;
    /** Resolves when the engine answers: at once after a restore, some seconds after a cold boot. */
    engineReady(signal?: AbortSignal): Promise<void>;
    readonly close: Stop;
}

export interface GuestOptions {
    /** Answers the guest's requests to the outside world; left out where a gateway does that. */
    internet?: (request: Request) => Promise<Response> | Response;
    signal?: AbortSignal;
    /** A key that only this page has: terminals that were kept with the machine wait for it. */
    page?: string;
    setClock?: SetClock;
}

/** Resolves when the engine answers. */
export async function engineAnswers(docker: Docker, signal?: AbortSignal): Promise<void> {
    await until(async () => ((await docker.ping(signal)) ? true : undefined), {
        every: 500,
        timeout: 120_000,
        what: msg("The start of the Docker engine"),
        signal,
    });
}

/**
 * Starts `machine` unless it is running, and connects. A guest with a clock of its own gets fresh random numbers, and its
 * clock follows this computer's until `close`.
 */
export async function openGuest(machine: Machine, options: GuestOptions): Promise<Guest> {
    if (machine.state.kind === "off") await machine.start(options.signal);
    const agent = await connectAgent(machine.connect(), { signal: options.signal, page: options.page });
    const lifetime = new Lifetime();
    lifetime.add(() => agent.close());
    const follow = (state: MachineState) => agent.standStill(state.kind === "running" && state.warning !== undefined);
    lifetime.add(machine.subscribe(follow));
    follow(machine.state);
    try {
        if (machine.clock) {
            const set = options.setClock ?? setClock;
            // first, so that a freeze while the clock is being set is not missed
            lifetime.add(followClock(machine, agent, set));
            await Promise.all([
                set(agent, Date.now()),
                agent.reseed(crypto.getRandomValues(new Uint8Array(SEED_BYTES))),
            ]);
        }
        if (options.internet) lifetime.add(agent.serve(options.internet));
    } catch (thrown) {
        lifetime.end();
        throw thrown;
    }
    const docker = createDocker(agent);
    const engineLost = new Signal<void>();
    const onError = (thrown: unknown) => {
        if (thrown instanceof DrydockError && thrown.code === "docker.unreachable") engineLost.emit();
    };
    return {
        machine,
        agent,
        docker,
        events: followedEvents(docker, lifetime, onError),
        engineLost,
        engineReady: signal => engineAnswers(docker, signal),
        close: lifetime.end,
    };
}

/**
 * One stream from the engine for all listeners, opened for the first one: a guest that only runs a command needs none.
 */
export function followedEvents(
    docker: Pick<Docker, "events">,
    lifetime: Lifetime,
    onError?: (thrown: unknown) => void,
): Feed<DockerEvent> {
    const feed = new Feed<DockerEvent>(EVENTS_KEPT, () =>
        lifetime.add(docker.events(event => feed.emit(event), onError)),
    );
    return feed;
}
