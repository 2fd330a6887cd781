/** Decides which of a guest's connections go to real hosts, and tells its terminal once about each host that is out of reach. */
import type { ConnectionHandler, GuestConnections, OutgoingConnection } from "../../machine/agent/agent";
import type { Stop } from "../../shared/async/lifetime";
import type { Duplex } from "../../shared/bytes/duplex";
import { DrydockError, isAbort } from "../../shared/errors";
import { translate } from "../../shared/i18n/translate";
import { Signal, Store, type Readable } from "../../shared/state/store";
import { hubHosts } from "../internet/hub/hosts";
import type { Internet } from "../internet/internet";
import { OTHER_REGISTRIES } from "../internet/mirror/mirror";
import { untold } from "../internet/request-events";
import { ConnectionLog } from "./connection-log";
import { noticeOf, type Closed, type Obstacle } from "./notices";
import { problemOf, RelayError, type Relay } from "./relay";

export type RelayMode = "on" | "unasked" | Closed;

export interface GuestRelayOptions {
    relay?: Relay | undefined;
    /** Default: "on" if there is a relay. */
    mode?: Readable<RelayMode> | undefined;
    /** For "unasked". Resolves when the student has answered, and `mode` has changed. */
    ask?: (() => Promise<unknown>) | undefined;
    log?: ConnectionLog | undefined;
}

/** What the engine asks of a registry. */
const OF_REGISTRY = /^\/v2\/($|.+\/(manifests|blobs)\/)/;

/** A guest decides how many hosts there are. Beyond this, the oldest are forgotten. */
const MOST_HOSTS = 500;

function remember(hosts: Set<string>, host: string): void {
    if (hosts.add(host).size > MOST_HOSTS) hosts.delete(hosts.values().next().value!);
}

const isWeb = (port: number): boolean => port === 80 || port === 443;

export class GuestRelay implements ConnectionHandler {
    readonly log: ConnectionLog;
    /** The terminal has got this line. */
    readonly noticed = new Signal<{ host: string; obstacle: Obstacle; text: string }>();
    readonly #mode: Readable<RelayMode>;
    #guest: GuestConnections | undefined;
    #isOlderVm = false;
    #applied: Promise<void> = Promise.resolve();
    /** Each with its obstacle. */
    readonly #noticed = new Set<string>();
    /** Hosts for which the page has had an answer. */
    readonly #answered = new Set<string>();
    readonly #reached = new Set<string>();
    readonly #refusedByProxy = new Set<string>();
    /** Hosts to which the engine has connected, and those of them from which it wants something other than an image. */
    readonly #ofEngine = new Set<string>();
    readonly #noRegistries = new Set<string>();

    constructor(private readonly options: GuestRelayOptions = {}) {
        this.log = options.log ?? new ConnectionLog();
        this.#mode = options.mode ?? new Store(options.relay ? "on" : "absent");
    }

    get isOn(): boolean {
        return this.#mode.state === "on";
    }

    /** For the result of a run: the hosts to which connections were made. undefined if the relay is not on. */
    get record(): { hosts: string[] } | undefined {
        return this.isOn ? { hosts: [...this.#reached].sort() } : undefined;
    }

    /** Serves this guest from now on. */
    attach(guest: GuestConnections): Stop {
        this.#guest = guest;
        this.#isOlderVm = false;
        for (const hosts of [this.#noticed, this.#ofEngine, this.#noRegistries]) hosts.clear();
        guest.handler = this;
        const apply = (): void => void (this.#applied = this.#applied.then(() => this.#apply(guest)));
        // an agent begins each session without a relay
        if (this.#isOffered) apply();
        return this.#mode.subscribe(() => {
            if (!this.isOn) this.log.end();
            apply();
        });
    }

    /** Resolves when the agent knows the present mode, or is gone. */
    get applied(): Promise<void> {
        return this.#applied;
    }

    /** The handler of the requests that end in the agent. */
    readonly watch =
        (internet: Internet): Internet =>
        async (request, tell = untold) => {
            const { hostname, pathname } = new URL(request.url);
            const isPull = OF_REGISTRY.test(pathname);
            if (!isPull && this.#ofEngine.has(hostname) && (await this.#isAllowed())) {
                // `ADD` of a URL. A reason phrase makes the agent close the connection, and the next one is a real one.
                remember(this.#noRegistries, hostname);
                return new Response(null, { status: 307, statusText: "Relayed", headers: { Location: request.url } });
            }
            let isUnknown = false as boolean;
            const response = await internet(request, told => {
                if (told.kind === "unknown-host" || told.kind === "outside")
                    isUnknown = told.kind === "unknown-host" || told.problem !== undefined;
                tell(told);
            });
            // the engine shows a registry's refusal itself
            if (!isUnknown || isPull || response.status < 400) remember(this.#answered, hostname);
            else if (this.#refusedByProxy.has(hostname)) await this.#notice(hostname, "proxy-refused", 80);
            else if (!this.#isOffered || this.#isOlderVm) await this.#notice(hostname, this.#closed, 0);
            return response;
        };

    async exists(name: string): Promise<boolean> {
        // the mirror may have their images while there is no network
        if (!this.isOn || hubHosts.includes(name) || OTHER_REGISTRIES.some(one => one === name)) return true;
        try {
            await this.options.relay!.lookUp(name);
            return true;
        } catch (thrown) {
            if (problemOf(thrown) !== "not-public") return true; // the connection will say what is wrong
            await this.#notice(name, "not-public", 0);
            return false;
        }
    }

    async connect({ host, port, from }: OutgoingConnection, signal: AbortSignal): Promise<Duplex | undefined> {
        if (isWeb(port) && from !== "container" && hubHosts.includes(host)) return undefined;
        if (isWeb(port) && from === "engine" && !this.#noRegistries.has(host))
            return void remember(this.#ofEngine, host);
        if (!(await this.#isAllowed())) {
            if (isWeb(port)) return undefined;
            await this.#notice(host, this.#closed, port);
            throw new RelayError("port");
        }
        try {
            const connection = await this.log.connect(this.options.relay!, host, port, signal);
            remember(this.#reached, host);
            return connection;
        } catch (thrown) {
            // Most proxies tunnel only to port 443. The mirror has the archives that apt and apk want from port 80.
            if (port === 80 && problemOf(thrown) === "proxy-refused" && from !== "engine")
                return void remember(this.#refusedByProxy, host);
            if (!isAbort(thrown) && !signal.aborted) await this.#notice(host, problemOf(thrown), port);
            throw thrown;
        }
    }

    async failed(host: string, port: number): Promise<void> {
        if (!isWeb(port)) return this.#notice(host, this.#isOffered ? "port" : this.#closed, port);
        // clients open connections in advance, and the engine tries TLS first
        if (!this.#isOffered && !this.#answered.has(host) && !hubHosts.includes(host))
            await this.#notice(host, this.#closed, port);
    }

    get #isOffered(): boolean {
        return this.isOn || this.#mode.state === "unasked";
    }

    get #closed(): Closed {
        const { state } = this.#mode;
        return state !== "on" && state !== "unasked" ? state : this.#isOlderVm ? "older-vm" : "off";
    }

    async #isAllowed(): Promise<boolean> {
        if (this.#mode.state === "unasked") await this.options.ask?.();
        await this.#applied;
        return this.isOn;
    }

    async #apply(guest: GuestConnections): Promise<void> {
        try {
            await guest.setRelay({ ports: this.#isOffered ? this.options.relay!.ports : [], on: this.isOn });
        } catch (thrown) {
            // whoever has the agent learns that it is gone
            this.#isOlderVm = thrown instanceof DrydockError && thrown.code === "agent.unknown-operation";
        }
    }

    async #notice(host: string, obstacle: Obstacle, port: number): Promise<void> {
        const key = `${host} ${obstacle}`;
        if (this.#noticed.has(key)) return;
        remember(this.#noticed, key);
        const text = translate(noticeOf(host, obstacle, port));
        this.noticed.emit({ host, obstacle, text });
        // an older agent has no notes, and one that is gone has no terminals
        await this.#guest?.note(text).catch(() => undefined);
    }
}
