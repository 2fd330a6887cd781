import { standInWords, type StandIn } from "../../../shared/domain/missing-image";
import { transfersOf, type Transfer } from "../../../sandbox/internet/hub/transfers";
import type { MirrorChoice } from "../../../sandbox/internet/mirror/offered-mirror";
import type { RelayedConnection } from "../../../sandbox/internet/relayed-connection";
import type { RelayMode } from "../../../sandbox/relay/guest-relay";
import type { Exchange } from "../../../sandbox/internet/traffic";
import { Watched } from "../common/watched.svelte";
import type { Network, StandInState } from "../sandbox";
import { transferSummary, transferTitle, whoOf, type Who } from "./words";

/** An entry of the panel: a pull or push with all its requests, or any other single request. */
export type Entry =
    { kind: "transfer"; id: number; transfer: Transfer } | { kind: "exchange"; id: number; exchange: Exchange };

/** The network panel: the visible part of the record, and the switch. */
export class NetworkView {
    /** Words that a request's address must contain. */
    words = $state("");
    who = $state<Who | "all">("all");
    /** Milliseconds since 1970, as of the last `tick`. */
    #now = $state(Date.now());
    #folded = $state.raw<ReadonlySet<number>>(new Set());
    #detailed = $state.raw<ReadonlySet<number>>(new Set());
    readonly #network: Network;
    readonly #exchanges: Watched<readonly Exchange[]>;
    readonly #online: Watched<boolean>;
    readonly #standIns: Watched<StandInState>;
    readonly #mirror: Watched<MirrorChoice> | undefined;
    readonly #asksForMirror: Watched<boolean> | undefined;
    readonly #connections: Watched<readonly RelayedConnection[]> | undefined;
    readonly #relayMode: Watched<RelayMode> | undefined;
    readonly #transfers = $derived.by(() => transfersOf(this.#exchanges.state, this.#now));

    constructor(network: Network) {
        this.#network = network;
        this.#exchanges = new Watched(network.exchanges);
        this.#online = new Watched(network.online);
        this.#standIns = new Watched(network.standIns);
        this.#mirror = network.mirror && new Watched(network.mirror.choice);
        this.#asksForMirror = network.mirror && new Watched(network.mirror.isAsking);
        this.#connections = network.connections && new Watched(network.connections);
        this.#relayMode = network.relayMode && new Watched(network.relayMode);
    }

    get now(): number {
        return this.#now;
    }

    /** Call once a second while the panel is shown: only requests in progress depend on the time. */
    tick(): void {
        if (
            this.#transfers.some(({ state }) => state === "open") ||
            this.#exchanges.state.some(({ end }) => end === "open")
        )
            this.#now = Date.now();
    }

    get online(): boolean {
        return this.#online.state;
    }

    /** The relay makes the browser's own way out unnecessary. While that is on, its switch stays. */
    get canGoOnline(): boolean {
        const hasRelay = !["absent", "lesson", undefined].includes(this.#relayMode?.state);
        return this.#network.setOnline !== undefined && (!hasRelay || this.online);
    }

    get isLesson(): boolean {
        return this.#relayMode?.state === "lesson";
    }

    /** After the filter: those that are open, then the others, each newest first. */
    get connections(): readonly RelayedConnection[] {
        if (this.who !== "all" && this.who !== "online") return [];
        return (this.#connections?.state ?? [])
            .filter(({ host, port }) => this.#wanted.every(word => `${host}:${port}`.includes(word)))
            .sort((one, other) => Number(other.state === "open") - Number(one.state === "open") || other.id - one.id);
    }

    get hasOpenConnections(): boolean {
        return this.#connections?.state.some(({ state }) => state === "open") ?? false;
    }

    endConnection(id?: number): void {
        this.#network.endConnection?.(id);
    }

    get asksForOthers(): boolean {
        return this.#network.mirror?.isForOthers ?? false;
    }

    setOnline(on: boolean): void {
        this.#network.setOnline?.(on);
    }

    /** undefined: there is nothing to choose. */
    get mirror(): MirrorChoice | undefined {
        return this.#mirror?.state;
    }

    get asksForMirror(): boolean {
        return this.#asksForMirror?.state ?? false;
    }

    setMirror(on: boolean): void {
        this.#network.mirror?.choose(on);
    }

    get standIns(): StandInState {
        return this.#standIns.state;
    }

    setStandIns(on: boolean): void {
        this.#network.setStandIns(on);
    }

    /** Images that answered in others' places, each once, in the order of the first time. */
    readonly standInsUsed = $derived.by((): readonly StandIn[] => {
        const found = this.#exchanges.state.flatMap(({ standIn }) => (standIn ? [standIn] : []));
        return [...new Map(found.map(standIn => [standInWords(standIn), standIn])).values()];
    });

    /** Requests that went to outside hosts, answered or not. */
    get leftThePage(): number {
        return this.#exchanges.state.filter(exchange => exchange.online !== undefined).length;
    }

    get usedMirror(): boolean {
        return this.#exchanges.state.some(({ answeredBy }) => answeredBy === "mirror");
    }

    get usedFrozen(): boolean {
        return this.#exchanges.state.some(({ answeredBy }) => answeredBy === "frozen");
    }

    get count(): number {
        return this.#exchanges.state.length + (this.#connections?.state.length ?? 0);
    }

    /** Newest first, after the filter. */
    get entries(): readonly Entry[] {
        const grouped = new Set(this.#transfers.flatMap(transfer => transfer.exchanges.map(exchange => exchange.id)));
        const entries: Entry[] = [
            ...this.#transfers.map(transfer => ({ kind: "transfer" as const, id: transfer.id, transfer })),
            ...this.#exchanges.state
                .filter(exchange => !grouped.has(exchange.id))
                .map(exchange => ({ kind: "exchange" as const, id: exchange.id, exchange })),
        ];
        return entries.filter(entry => this.#passes(entry)).sort((one, other) => other.id - one.id);
    }

    /** The last pull or push that ended, as a sentence for screen readers. Single requests would be noise. */
    get announcement(): string {
        const last = this.#transfers.findLast(transfer => transfer.state !== "open");
        return last ? `${transferTitle(last)}: ${transferSummary(last)}` : "";
    }

    clear(): void {
        this.#network.clear();
    }

    isFolded(transfer: number): boolean {
        return this.#folded.has(transfer);
    }

    fold(transfer: number): void {
        this.#folded = toggled(this.#folded, transfer);
    }

    isDetailed(exchange: number): boolean {
        return this.#detailed.has(exchange);
    }

    detail(exchange: number): void {
        this.#detailed = toggled(this.#detailed, exchange);
    }

    get #wanted(): string[] {
        return this.words
            .toLowerCase()
            .split(/\s+/)
            .filter(word => word !== "");
    }

    #passes(entry: Entry): boolean {
        const exchanges = entry.kind === "transfer" ? entry.transfer.exchanges : [entry.exchange];
        const title = entry.kind === "transfer" ? transferTitle(entry.transfer) : (entry.exchange.standIn?.asked ?? "");
        const wanted = this.#wanted;
        return exchanges.some(
            exchange =>
                (this.who === "all" || whoOf(exchange) === this.who) &&
                wanted.every(word => `${title} ${exchange.method} ${exchange.url}`.toLowerCase().includes(word)),
        );
    }
}

function toggled(set: ReadonlySet<number>, id: number): ReadonlySet<number> {
    const other = new Set(set);
    if (!other.delete(id)) other.add(id);
    return other;
}
