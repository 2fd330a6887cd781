/**
 * The running sandbox, built from the real parts: a machine, the guest opened on it, files and checks attached. A
 * restart replaces the machine; files, progress and panes stay.
 */
import type { ExecOptions, ExecResult } from "../../../machine/agent/agent";
import type { ShellMemory } from "../../../machine/agent/shell";
import { abortable, delay } from "../../../shared/async/abort";
import { deferred, type Deferred } from "../../../shared/async/deferred";
import { asDrydockError, DrydockError, isAbort } from "../../../shared/errors";
import { Lifetime, type Stop } from "../../../shared/async/lifetime";
import { Signal, Store } from "../../../shared/state/store";
import { msg } from "../../../shared/i18n/message";
import { ClusterWatch } from "../../../sandbox/cluster-state/cluster-watch";
import { clockSetterFor } from "../../../machine/guest/clock";
import type { ClusterShape } from "../../../machine/guest/cluster-access/cluster-ports";
import { onHost } from "../../../machine/guest/cluster-access/on-host";
import { previewAddress } from "../../../machine/guest/cluster-access/preview-address";
import type { DockerEvent } from "../../../machine/docker/docker";
import { openGuest, type Guest } from "../../../machine/guest/guest";
import { renamePreloadedImages } from "../../../machine/guest/preloaded-images";
import { LabWatch } from "../../../sandbox/inspector/inspector-watch";
import { definitionOf, hostOfTerminal, hostsOf } from "../../../course/format/cluster-setup/cluster";
import { ROLE_PROBES } from "../../../course/format/cluster-setup/registry";
import { usesCompose } from "../../../course/format/requirements/uses-compose";
import type { MachineNeeds } from "../../../course/format/lesson-address";
import { ownPythonHost } from "../../../sandbox/internet/own-host";
import { withUnpackedPulls } from "../../../sandbox/pulls/with-unpacked-pulls";
import type { GuestPorts } from "../../../sandbox/preview/ask";
import type { PreviewBridge } from "../../../sandbox/preview/bridge";
import type { Network, Sandbox, SandboxState, Stall, TerminalShell } from "../../ui/sandbox";
import type { KeptPoint, PointLabel } from "../../../machine/checkpoints";
import {
    capability,
    isResumed,
    startedFrom,
    unknownInstructionIn,
    type Machine,
    type MachineState,
} from "../../../machine/machine";
import { isBusy } from "../../../machine/busy";
import { takePrepared } from "../../../course/runner/prebuilt-lesson";
import { GuestWatch } from "../../../machine/guest/guest-watch";
import { Lull } from "../../../machine/guest/idle";
import { InputHold } from "../checkpoints/input-hold";
import { LessonInGuest, type GuestLesson } from "../lesson/lesson-in-guest";
import { mark } from "../startup/marks";
import type { PageNetwork } from "./network";
import { newLife, type MachineLife } from "./machine-life";
import { SessionShells, type ShellOpeners, type ShellPlace } from "./session-shells";
import { startMachine, type Starting } from "../startup/starting";
import { WarmUpRounds } from "../../../machine/guest/warm-up/rounds";
import type { Lesson } from "../../../course/format/lesson";

export interface SessionOptions extends ShellOpeners {
    /** Creates a fresh machine, not started. */
    createMachine(needs: MachineNeeds): Machine;
    /** What the start of a fresh machine waits for. */
    beforeStart?(): Promise<void>;
    /** What the machine given to `start` was made for. */
    needs: MachineNeeds;
    network: Network & Pick<PageNetwork, "internet" | "setMachine" | "attach" | "setLesson">;
    /** The id of the lesson's course, if the student has imported that. */
    importedCourseOf?: (lesson: Lesson) => string | undefined;
    /** Whether the open lesson gets the real images in place of the catalogue's. */
    usesRealImages?: () => boolean;
    /** As in `Sandbox`. */
    native?: boolean;
    lesson: GuestLesson;
    openPreview(ports: GuestPorts): PreviewBridge;
    /** Opens the guest; the real agent's if left out. */
    openGuest?: typeof openGuest;
}

/** For at most this long, nothing else competes with the first prompt for the processor. */
const PROMPT_MILLISECONDS = 5_000;

/**
 * Ports, checks and warm-up wait until the student has been idle for this long: they make a first command take half as
 * long again.
 */
const LULL_MILLISECONDS = 1_200;

/** HTTP methods that should change nothing. A page that polls with one must not cause checkpoints. */
const SAFE_METHODS = ["GET", "HEAD", "OPTIONS"];

export class Session implements Sandbox {
    readonly preview: PreviewBridge;
    readonly network: Network;
    readonly native: boolean;
    readonly #options: SessionOptions;
    readonly #lesson: LessonInGuest;
    #needs: MachineNeeds;
    readonly #state = new Store<SandboxState>({ kind: "starting", stage: "emulator", loaded: 0, total: 0 });
    readonly stall = new Store<Stall | undefined>(undefined);
    readonly outOfMemory = new Signal<void>();
    readonly cluster = new ClusterWatch(() => !document.hidden, onHost, ROLE_PROBES);
    readonly lab = new LabWatch(() => !document.hidden);
    readonly #watch = new GuestWatch(
        () => !document.hidden,
        () => this.#clusterShape(),
    );
    readonly #warmUp = new WarmUpRounds({
        pythonHost: ownPythonHost,
        visible: () => !document.hidden,
        usesCompose: () => usesCompose(this.#lesson.lesson.engine.state.lesson),
    });
    readonly #shells: SessionShells;
    #lull = new Lull();
    #guest = promised<Guest>();
    /** No prompt appears before the student's files are there. */
    #filesReady = promised<void>();
    /** The first prompt of this machine. */
    #prompted = promised<void>();
    readonly #calm = promised<void>();
    #life = newLife();
    /** A command of the student's has begun, or ended. */
    readonly worked = new Signal<{ command: string; running: boolean }>();
    /** The student has changed the machine without a terminal: through the preview or the Cluster panel. */
    readonly changed = new Signal<void>();
    /** A terminal has received input: for a running command, or else at the shell's prompt. */
    readonly typed = new Signal<{ running: boolean }>();
    readonly inputHold = new InputHold();
    /** Another machine takes the place of the last one. */
    readonly renewed = new Signal<void>();
    /** The open lesson and its VM's base, as `prefetchListPath` takes it; no base for a prebuilt cluster. undefined while a machine starts. */
    readonly inUse = new Store<{ lesson: Lesson; base: string | undefined } | undefined>(undefined);
    #end: Stop = () => undefined;
    #stopWarmUp: Stop = () => undefined;

    constructor(options: SessionOptions) {
        this.#options = options;
        this.#lesson = new LessonInGuest(options.lesson);
        this.#needs = options.needs;
        this.network = options.network;
        this.native = options.native ?? false;
        this.#begin();
        this.cluster.ran.listen(() => this.changed.emit());
        const agent = async (signal: AbortSignal) => (await abortable(this.#guest.promise, signal)).agent;
        const address = (port: number) =>
            previewAddress(port, this.#clusterShape().hosts, this.cluster.previewOn.state);
        this.preview = options.openPreview({
            http: async (port, request) => {
                const response = await (await agent(request.signal)).http(address(port), request);
                if (!SAFE_METHODS.includes(request.method)) this.changed.emit();
                return response;
            },
            dial: async (port, signal) => (await agent(signal)).dial(address(port), signal),
            publisher: () => {
                const { hosts, kubernetes } = this.#clusterShape();
                if (kubernetes) return "kubernetes";
                return hosts.some(host => host === this.cluster.previewOn.state) ? "swarm" : "docker";
            },
        });
        this.#shells = new SessionShells(options, {
            guest: () => this.#guest.promise,
            filesReady: () => this.#filesReady.promise,
            hostOf: terminal => hostOfTerminal(this.#needs.cluster, terminal),
            prompted: () => this.#seePrompt(),
            typed: running => this.typed.emit({ running }),
            started: command => {
                this.#lull.commandStarted();
                this.lab.commandStarted();
                this.#warmUp.commandStarted();
                this.worked.emit({ command, running: true });
            },
            over: () => {
                this.#lull.commandEnded();
                this.lab.commandEnded();
                this.#warmUp.commandEnded();
            },
            ended: command => {
                this.cluster.commandEnded();
                this.#watch.readCluster();
                this.#lesson.lesson.engine.commandEnded(command);
                this.worked.emit({ command: command.command, running: false });
            },
        });
    }

    get state(): SandboxState {
        return this.#state.state;
    }

    subscribe(listener: (state: SandboxState) => void): Stop {
        return this.#state.subscribe(listener);
    }

    get ports() {
        return this.#watch.ports;
    }

    get usage() {
        return this.#watch.usage;
    }

    /** Resolves when a machine has started and the student pauses: other work no longer makes a first command slower. */
    get calm(): Promise<void> {
        return this.#calm.promise;
    }

    get warmUp() {
        return this.#warmUp.state;
    }

    /** Follows a machine until it is ready. Never rejects; the state says how it ended. */
    async start({ machine, started, life, point }: Starting): Promise<void> {
        const lifetime = new Lifetime();
        const abort = new AbortController();
        this.#lull = new Lull();
        this.#end = lifetime.end;
        lifetime.add(() => void machine.stop());
        lifetime.add(machine.subscribe(state => this.#follow(state)));
        let oomKills = 0;
        lifetime.add(
            machine.subscribe(state => {
                if (state.kind !== "running" || (state.oomKills ?? 0) === oomKills) return;
                oomKills = state.oomKills!;
                this.outOfMemory.emit();
            }),
        );
        lifetime.add(() => abort.abort());
        this.#follow(machine.state);
        try {
            await abortable(started, abort.signal);
            mark("machine");
            this.#life = life && isResumed(machine) ? life : newLife();
            this.#noteLesson(this.#lesson.lesson);
            this.#stage("agent");
            const open = this.#options.openGuest ?? openGuest;
            this.#options.network.setMachine?.({
                isOutdated: machine.state.kind === "running" && machine.state.isOutdated === true,
            });
            const { network } = this.#options;
            const isProject = (): boolean => this.#lesson.lesson.engine.state.lesson.project === true;
            const internet = network.internet && withUnpackedPulls(network.internet, () => this.guest, isProject);
            const setClock = clockSetterFor(definitionOf(this.#lesson.lesson.engine.state.lesson.cluster));
            const guest = await open(machine, { internet, signal: abort.signal, page: this.#life.key, setClock });
            lifetime.add(guest.close);
            void guest.agent.end.then(reason => abort.signal.aborted || this.#fail(reason));
            if (network.attach) lifetime.add(await network.attach(guest.agent.connections));
            abort.signal.throwIfAborted();
            this.#stage("files");
            this.#guest.resolve(guest); // the first shell starts meanwhile
            lifetime.add(() => this.#lesson.leave());
            if (startedFrom(machine, "prepared")) takePrepared(this.#lesson.lesson);
            await abortable(this.#lesson.join(guest, this.#life), abort.signal);
            mark("files");
            this.#ready(machine, false);
            this.#filesReady.resolve();
            await guest.engineReady(abort.signal);
            mark("engine");
            await this.#makeWayForRealImages(guest);
            const { mirror } = this.#options.network;
            if (mirror) lifetime.add(mirror.choice.subscribe(() => void this.#makeWayForRealImages(guest)));
            this.#lesson.engineUp();
            this.#ready(machine, true);
            lifetime.add(guest.engineLost.listen(() => void this.#awaitEngine(guest, abort.signal)));
            lifetime.add(this.cluster.start(guest));
            lifetime.add(this.lab.start(guest));
            await Promise.race([this.#prompted.promise, delay(PROMPT_MILLISECONDS, abort.signal)]);
            this.#loadModules(machine, this.#lesson.lesson);
            lifetime.add(guest.events.listen(event => this.#loadPulledModule(machine, event)));
            await this.#lull.reached(LULL_MILLISECONDS, abort.signal);
            this.#calm.resolve();
            machine.tuning?.prefetch();
            const fresh = this.#needs.cluster && startedFrom(machine, "prepared") ? undefined : "main";
            const base = point && isResumed(machine) ? point.image : fresh;
            this.inUse.set({ lesson: this.#lesson.lesson.engine.state.lesson, base });
            lifetime.add(() => this.inUse.set(undefined));
            lifetime.add(this.#watch.start(guest));
            await abortable(this.#lesson.lesson.scenes.calm(abort.signal), abort.signal);
            this.#watch.readCluster(); // the lesson's setup may have published ports
            // a cluster needs the CPU and the memory itself, and the warm-up needs the catalogue's images
            if (machine.tuning && !this.#needs.cluster && !this.hasRealImages)
                lifetime.add((this.#stopWarmUp = this.#warmUp.start(guest)));
            this.#lesson.lesson.engine.checkSoon();
        } catch (thrown) {
            if (abort.signal.aborted || isAbort(thrown)) return;
            this.#fail(thrown);
        }
    }

    openShell(place: ShellPlace): Promise<TerminalShell> {
        return this.#shells.open(place);
    }

    resumeShell(place: ShellPlace, memory: ShellMemory): Promise<TerminalShell | undefined> {
        return this.#shells.resume(place, memory);
    }

    async exec(argv: string[], options: ExecOptions = {}): Promise<ExecResult> {
        await abortable(this.#filesReady.promise, options.signal);
        return (await this.#guest.promise).agent.exec(argv, options);
    }

    giveWay(): Promise<void> {
        this.#lull.acted();
        return this.#warmUp.giveWay();
    }

    /** Changes to another lesson on the same machine. Resolves when its files are in the guest, if there is one. */
    async change(lesson: GuestLesson): Promise<void> {
        this.#noteLesson(lesson);
        await this.#lesson.change(lesson);
        if (this.state.kind === "ready") await this.#makeWayForRealImages(await this.guest);
        if (this.inUse.state) this.inUse.set({ ...this.inUse.state, lesson: lesson.engine.state.lesson });
        if (this.state.kind === "ready") this.#loadModules((await this.guest).machine, lesson);
        lesson.engine.checkSoon();
    }

    /** Before the lesson runs anything: an imported course must not get the student's internet access. */
    #noteLesson({ engine }: GuestLesson): void {
        const { lesson } = engine.state;
        const course = this.#options.importedCourseOf?.(lesson);
        const { imported = [] } = this.#life;
        if (course !== undefined && !imported.includes(course))
            this.#life = { ...this.#life, imported: [...imported, course] };
        this.#options.network.setLesson?.(lesson, this.#life.imported ?? []);
    }

    #loadModules({ tuning }: Machine, { engine }: GuestLesson): void {
        void tuning?.loadModules(engine.state.lesson.requires.images);
    }

    /** A real image has other programs than the catalogue's of the same name. */
    #loadPulledModule({ tuning }: Machine, { type, action, id }: DockerEvent): void {
        if (type === "image" && action === "pull" && !this.hasRealImages) void tuning?.loadModules([id]);
    }

    /**
     * Keeps the machine as it is now. `page` adds what another page needs to go on from there. Rejects as `Checkpoints.keep`
     * does, or if there is no machine.
     */
    async keep(label: PointLabel, page: (life: MachineLife) => string): Promise<KeptPoint> {
        const { machine } = await this.#guest.promise;
        await this.giveWay();
        return capability(machine, "checkpoints").keep(label, () => page(this.#life));
    }

    /** Whether the machine computes, as a server that waits does not. Takes a second. */
    async busy(): Promise<boolean> {
        const { machine } = await this.#guest.promise;
        return isBusy(capability(machine, "tuning"));
    }

    get life(): MachineLife {
        return this.#life;
    }

    get hasRealImages(): boolean {
        return this.#options.usesRealImages?.() ?? false;
    }

    /** What the machine was made for. */
    get needs(): MachineNeeds {
        return this.#needs;
    }

    /** That of the current machine, once it answers. */
    get guest(): Promise<Guest> {
        return this.#guest.promise;
    }

    /** Ends the machine. `needs`: those of the next one that `start` gets. */
    stop(needs = this.#needs): void {
        this.#needs = needs;
        this.renewed.emit();
        this.#renew(new DOMException("The machine is being restarted.", "AbortError"));
        this.#begin();
    }

    async restart(needs = this.#needs): Promise<void> {
        this.stop(needs);
        await this.start(startMachine(this.#options.createMachine(needs), undefined, this.#options.beforeStart?.()));
    }

    /** `memory`: MB. */
    resize(memory: number): Promise<void> {
        return this.restart({ ...this.#needs, memory });
    }

    async #makeWayForRealImages({ agent }: Guest): Promise<void> {
        if (!this.hasRealImages) return;
        this.#stopWarmUp();
        await renamePreloadedImages(agent).catch((thrown: unknown) =>
            console.warn("The preloaded images keep their names.", thrown),
        );
    }

    #clusterShape(): ClusterShape {
        const { cluster } = this.#lesson.lesson.engine.state.lesson;
        return { hosts: hostsOf(cluster), kubernetes: cluster?.kubernetes === true };
    }

    #follow(state: MachineState): void {
        this.#tellStall("warning" in state ? state.warning : undefined);
        if (state.kind === "starting") this.#state.set(state);
        else if (state.kind === "failed") this.#fail(state.error);
        const [shown, unknownInstruction] = [this.#state.state, unknownInstructionIn(state)];
        if (shown.kind === "ready" && unknownInstruction && unknownInstruction !== shown.unknownInstruction)
            this.#state.set({ ...shown, unknownInstruction });
    }

    #tellStall(error: DrydockError | undefined): void {
        const since = this.stall.state?.since ?? Date.now();
        this.stall.set(error && { error, since });
    }

    #begin(): void {
        this.#stage(this.native ? "agent" : "emulator");
    }

    #stage(stage: "emulator" | "agent" | "files"): void {
        this.#state.set({ kind: "starting", stage, loaded: 0, total: 0 });
    }

    #ready(machine: Machine, docker: boolean): void {
        const fallback = machine.state.kind === "running" ? machine.state.fallback : undefined;
        this.#state.set({ kind: "ready", docker, fallback, unknownInstruction: unknownInstructionIn(machine.state) });
    }

    /** The engine has ended while the machine runs. */
    async #awaitEngine(guest: Guest, signal: AbortSignal): Promise<void> {
        const { state } = this.#state;
        if (state.kind !== "ready" || !state.docker) return;
        this.#state.set({ ...state, docker: false, engineEnded: engineEnded() });
        try {
            await guest.engineReady(signal);
            this.#ready(guest.machine, true);
        } catch (thrown) {
            if (!signal.aborted) this.#state.set({ ...state, docker: false, engineEnded: engineStaysAway(thrown) });
        }
    }

    #fail(thrown: unknown): void {
        if (this.#state.state.kind === "failed") return; // the first reason counts
        const error = asDrydockError(
            thrown,
            "session.failed",
            msg("The machine could not be started."),
            msg("Restart it. If that does not help, reload the page."),
        );
        this.#renew(error);
        this.#guest.reject(error);
        this.#state.set({ kind: "failed", error });
    }

    #seePrompt(): void {
        mark("prompt");
        this.#prompted.resolve();
    }

    /** Drops the old promises and makes new ones; anything waiting for them gets the reason. */
    #renew(reason: unknown): void {
        this.#guest.reject(reason);
        this.#filesReady.reject(reason);
        this.#end();
        this.#tellStall(undefined);
        this.#guest = promised<Guest>();
        this.#filesReady = promised<void>();
        this.#prompted = promised<void>();
    }
}

const engineEnded = () =>
    new DrydockError(
        "docker.ended",
        msg("The Docker engine has exited. It is starting again."),
        msg(
            "Wait until the status line says that it is ready. Containers that were running have stopped: `docker ps -a` lists them, and `docker start` with a name starts one again.",
        ),
    );

const engineStaysAway = (cause: unknown) =>
    new DrydockError(
        "docker.stays-away",
        msg("The Docker engine has exited and will not restart."),
        msg("Save what you need from the terminal, then restart the machine. Files in the editor are kept."),
        { cause },
    );

/** A deferred promise that may reject without anybody waiting for it. */
function promised<T>(): Deferred<T> {
    const made = deferred<T>();
    made.promise.catch(() => undefined); // callers that wait still get the error
    return made;
}
