/** Runs a step's checks on whichever guest is there at the moment: before the machine is up, and after it restarts. */
import type { Agent, GuestFiles } from "../../machine/agent/agent";
import { DrydockError } from "../../shared/errors";
import { delay, within } from "../../shared/async/abort";
import type { Stop } from "../../shared/async/lifetime";
import type { MissedImage } from "../../shared/domain/missing-image";
import type { Feed } from "../../shared/state/store";
import { msg } from "../../shared/i18n/message";
import type { ExpectationResult, RunningCommand, SuiteReport } from "../checks/check";
import { withoutTexts } from "../checks/runner/results";
import { runChecks, type CheckSources } from "../checks/runner/run";
import { createDocker } from "../../machine/docker/client";
import type { Docker, DockerEvent } from "../../machine/docker/docker";
import { onHost } from "../../machine/guest/cluster-access/on-host";
import type { Expectation } from "../format/lesson";
import type { Tried } from "./author";
import type { CheckStep, Observed } from "./runner";
import { noted, type Seen } from "./seen";
import { WORKSPACE } from "../workspace/workspace";

/** The parts of a guest that the checks look at. */
export interface CheckedGuest {
    agent: Agent;
    docker: Docker;
    events: Feed<DockerEvent>;
}

export interface StepChecker {
    readonly check: CheckStep;
    /**
     * The guest to look at from now on; its engine must answer. Earlier events do not count. The returned stop detaches
     * it.
     */
    attach(guest: CheckedGuest): Stop;
    /** Runs checks for their author: each with everything that it saw. Rejects as `check` does. */
    tryOut(expect: readonly Expectation[], observed: Observed, signal: AbortSignal): Promise<Tried[]>;
    /** What the checks would look at now. Throws if no guest is attached. */
    readonly sources: (observed: Observed) => CheckSources;
}

/** What happens outside the guest, or in no lesson's own part of it. */
export interface Surroundings {
    /** What the guest asked for and the sandbox does not have, oldest first. */
    missedImages?: () => readonly MissedImage[];
    /** What goes on in the student's terminals. */
    running?: () => readonly RunningCommand[];
    suiteReport?: () => SuiteReport | undefined;
}

/** How long after a command its events may still arrive. On a busy computer they trail the prompt by some 5 ms. */
const EVENT_LAG_MILLISECONDS = 100;

const PING_TIMEOUT_MILLISECONDS = 1_000;

export function createStepChecker({
    missedImages = () => [],
    running = () => [],
    suiteReport,
}: Surroundings = {}): StepChecker {
    let guest: CheckedGuest | undefined;
    /** When an event arrived, by the page's clock: the guest's may be behind, and commands are timed by the page. */
    const arrived = new WeakMap<DockerEvent, number>();
    /** The position in the guest's events at which this lesson joined. */
    let mark = 0;
    const sourcesNow = ({ commands, answers, began }: Observed): CheckSources => {
        if (!guest)
            throw new DrydockError(
                "check.no-machine",
                msg("The machine is not ready yet."),
                msg("Check again when the status line says that the engine is ready."),
            );
        const { agent, docker, events } = guest;
        return {
            docker,
            workspace: below(agent.files),
            exec: agent.exec.bind(agent),
            http: agent.http.bind(agent),
            onHost: host => {
                const there = onHost(agent, host);
                return { ...there, docker: createDocker(there) };
            },
            commands,
            answers,
            running: running(),
            events: events.since(mark).map(event => ({ ...event, time: arrived.get(event) ?? event.time })),
            began,
            missedImages: missedImages(),
            suiteReport: suiteReport?.(),
        };
    };
    /** Events and the terminal are separate streams, and `solve` or a replay checks as soon as it sees the prompt. */
    const awaitEvents = async ({ commands }: Observed, signal: AbortSignal): Promise<void> => {
        const exited = commands.at(-1)?.at ?? -Infinity;
        const age = Date.now() - exited;
        if (!guest || age < 0 || age >= EVENT_LAG_MILLISECONDS) return;
        const { docker, events } = guest;
        const known = events.count;
        await delay(EVENT_LAG_MILLISECONDS - age, signal);
        // A round trip lets a starved engine catch up. The checks themselves report one that does not respond.
        await within(docker.ping(signal), PING_TIMEOUT_MILLISECONDS, "A ping").catch(() => undefined);
        // otherwise they would count for the next step, which begins with these checks
        for (const event of events.since(known)) arrived.set(event, exited);
    };
    return {
        sources: sourcesNow,
        attach(attached) {
            guest = attached;
            mark = attached.events.count;
            const stopEvents = attached.events.listen(event => void arrived.set(event, Date.now()));
            return () => {
                stopEvents();
                if (guest === attached) guest = undefined;
            };
        },
        async check(step, observed, { signal, stopAtFailure, readsOnly, onStart }) {
            await awaitEvents(observed, signal);
            const sources = sourcesNow(observed);
            const enough = new AbortController();
            const results: ExpectationResult[] = [];
            const onResult = (result: ExpectationResult) => {
                results.push(result);
                const { status } = result.result;
                if (stopAtFailure && (status === "fail" || status === "error")) enough.abort();
            };
            try {
                return await runChecks(step.expect, sources, {
                    signal: AbortSignal.any([signal, enough.signal]),
                    why: step.why,
                    ...(readsOnly && { readsOnly }),
                    onStart,
                    onResult,
                });
            } catch (thrown) {
                signal.throwIfAborted();
                if (enough.signal.aborted) return results;
                throw thrown;
            }
        },
        async tryOut(expect, observed, signal) {
            await awaitEvents(observed, signal);
            const tried: Tried[] = [];
            for (const expectation of expect) {
                const seen: Seen[] = [];
                const [result] = await runChecks([expectation], noted(sourcesNow(observed), seen), { signal });
                tried.push({ result: withoutTexts(result!), seen });
            }
            return tried;
        },
    };
}

/** Access to the workspace's files by relative path. */
function below(files: GuestFiles): Pick<GuestFiles, "read" | "stat" | "list"> {
    const at = (path: string) => (path === "" || path === "." ? WORKSPACE : `${WORKSPACE}/${path}`);
    return {
        read: (path, options) => files.read(at(path), options),
        stat: path => files.stat(at(path)),
        list: (path, options) => files.list(at(path), options),
    };
}
