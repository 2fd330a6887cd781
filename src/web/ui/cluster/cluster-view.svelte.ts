import { answersTo, type Cluster, type ClusterState, type StoreNode } from "../../../sandbox/cluster-state/cluster";
import type { FaultChange, FaultNode } from "../../../sandbox/network-faults/faults";
import { cassandra } from "../../../course/format/cluster-setup/kinds/cassandra/roles";
import { hdfs } from "../../../course/format/cluster-setup/kinds/hdfs/roles";
import { kafka } from "../../../course/format/cluster-setup/kinds/kafka/roles";
import { explain } from "../common/explain";
import type { Notices } from "../common/notices.svelte";
import { Watched } from "../common/watched.svelte";
import { isFaulty, isUp, labelsOf, linksOf, type Link } from "./links";

/** What a click on a link does. */
export type Tool = "cut" | "slow" | "lose";

/** Milliseconds, and a share: clearly felt, and short enough for clients not to give up. */
const DELAY = 500;
const LOSS = 0.3;

/** The name of the choice for containers without a Compose project. */
export const NO_PROJECT = "";

/** The cluster panel: whose links are shown, and what a click does to them. */
export class ClusterView {
    tool = $state<Tool>("cut");
    /** Commands of the control that was pointed at or used last, and the project that was shown then. */
    #commands = $state.raw<{ project: string | undefined; lines: readonly string[] }>();
    #chosenProject = $state<string>();
    #selected = $state.raw<ReadonlySet<string>>(new Set());
    #key = $state<string>();
    /** Changes under way. */
    #busy = $state(0);
    /** Milliseconds since 1970, as of the last `tick`. */
    #now = $state(Date.now());
    readonly #cluster: Cluster;
    readonly #notices: Notices;
    readonly #state: Watched<ClusterState>;

    constructor(cluster: Cluster, notices: Notices) {
        this.#cluster = cluster;
        this.#notices = notices;
        this.#state = new Watched(cluster);
    }

    get state(): ClusterState {
        return this.#state.state;
    }

    /** The lesson's hosts, which get cards of their own. */
    readonly hosts = $derived.by(
        (): readonly FaultNode[] => this.state.faults?.nodes.filter(({ host }) => host !== undefined) ?? [],
    );

    readonly hostLinks = $derived.by((): readonly Link[] =>
        this.state.faults ? linksOf(this.hosts, this.state.faults) : [],
    );

    readonly #others = $derived.by(() => this.state.faults?.nodes.filter(({ host }) => host === undefined) ?? []);

    /** Compose projects with containers, the largest first. */
    readonly projects = $derived.by((): readonly string[] => {
        const sizes = new Map<string, number>();
        for (const { project = NO_PROJECT } of this.#others) sizes.set(project, (sizes.get(project) ?? 0) + 1);
        return [...sizes].sort((one, other) => other[1] - one[1]).map(([project]) => project);
    });

    readonly project = $derived(
        this.#chosenProject !== undefined && this.projects.includes(this.#chosenProject)
            ? this.#chosenProject
            : this.projects[0],
    );

    choose(project: string): void {
        this.#chosenProject = project;
        this.#selected = new Set();
    }

    readonly nodes = $derived.by((): readonly FaultNode[] =>
        this.#others
            .filter(({ project = NO_PROJECT }) => project === this.project)
            .sort((one, other) => one.name.localeCompare(other.name, "en", { numeric: true })),
    );

    readonly links = $derived.by((): readonly Link[] =>
        this.state.faults ? linksOf(this.nodes, this.state.faults) : [],
    );

    readonly #labels = $derived.by(() => labelsOf(this.nodes));

    readonly label = (name: string): string => this.#labels.get(name) ?? name;

    readonly #isShown = ({ container }: { container: string }): boolean =>
        this.nodes.some(({ name }) => name === container);
    readonly stores = $derived.by(() => this.state.stores.filter(this.#isShown));
    readonly brokers = $derived.by(() => this.state.brokers.filter(this.#isShown));
    readonly masters = $derived.by(() => this.state.masters.filter(this.#isShown));
    readonly kafka = $derived.by(() => answersTo(kafka, this.state).filter(this.#isShown));
    readonly cassandra = $derived.by(() => answersTo(cassandra, this.state).filter(this.#isShown));
    readonly hdfs = $derived.by(() => answersTo(hdfs, this.state).filter(this.#isShown));

    /** As the container's program reports it; "" if it has none or does not respond. */
    roleOf(name: string): string {
        if (this.isPrimary(name)) return "primary";
        return (
            this.state.roles.find(({ container, silent }) => container === name && silent === undefined)?.answer ?? ""
        );
    }

    /** Containers' names clockwise in the picture: as on the ring, if each node has one position there, else by name. */
    readonly circle = $derived.by((): readonly string[] => {
        const names = this.nodes.map(({ name }) => name);
        const { ring } = this.state;
        if (ring?.placement !== "ring" || ring.nodes.some(({ positions }) => positions.length !== 1)) return names;
        const nodeIn = new Map(this.stores.map(({ container, answer }) => [container, answer.status.node]));
        const positionOf = (name: string) =>
            ring.nodes.find(({ node }) => node === nodeIn.get(name))?.positions[0] ?? Number.POSITIVE_INFINITY;
        return names.toSorted((one, other) => positionOf(one) - positionOf(other) || 0);
    });

    /** Whether the ring decides who has which key. It does not where each node has all of them. */
    readonly isDivided = $derived.by(() => {
        const { ring, stores } = this.state;
        const copies = stores[0]?.answer.status.settings.n ?? 0;
        return ring !== undefined && copies < ring.nodes.length;
    });

    /** Since when the program in a container does not answer, milliseconds since 1970, if it does not. */
    answers(name: string): number | "responds" | "slow to respond" | undefined {
        const found = [
            ...this.stores,
            ...this.brokers,
            ...this.masters,
            ...this.kafka,
            ...this.hdfs,
            ...this.state.roles,
        ].find(({ container }) => container === name);
        return found && (found.silent ?? (found.current ? "responds" : "slow to respond"));
    }

    storeIn(name: string): StoreNode | undefined {
        return this.stores.find(({ container }) => container === name);
    }

    /** Whether the program in a container takes all writes for the others. */
    isPrimary(name: string): boolean {
        const status = this.storeIn(name)?.answer.status;
        return status !== undefined && status.settings.primary === status.node;
    }

    get now(): number {
        return this.#now;
    }

    /** Call once a second while the panel is shown. */
    tick(): void {
        this.#now = Date.now();
    }

    get busy(): boolean {
        return this.#busy > 0;
    }

    get hasFaults(): boolean {
        return (
            [...this.links, ...this.hostLinks].some(isFaulty) ||
            [...this.nodes, ...this.hosts].some(({ state }) => state === "paused")
        );
    }

    isSelected(name: string): boolean {
        return this.#selected.has(name);
    }

    select(name: string): void {
        const selected = new Set(this.#selected);
        if (!selected.delete(name)) selected.add(name);
        this.#selected = selected;
    }

    /** The selected containers that run, and all others that do; undefined if one of the two groups is empty. */
    get groups(): { one: string[]; other: string[] } | undefined {
        const up = this.nodes.filter(isUp).map(({ name }) => name);
        const one = up.filter(name => this.#selected.has(name));
        const other = up.filter(name => !this.#selected.has(name));
        return one.length > 0 && other.length > 0 ? { one, other } : undefined;
    }

    /** What the chosen tool does between two groups. */
    fault(one: string[], other: string[]): FaultChange {
        if (this.tool === "cut") return { kind: "cut", one, other };
        const slow = this.tool === "slow";
        return { kind: "disturb", one, other, delay: slow ? DELAY : 0, loss: slow ? 0 : LOSS };
    }

    /** A click on a link: ends its fault if it has one, else makes one. */
    clickOf(link: Link): FaultChange {
        const one = [link.one];
        const other = [link.other];
        return isFaulty(link) ? { kind: "heal", one, other } : this.fault(one, other);
    }

    get commands(): readonly string[] {
        return this.#commands && this.#commands.project === this.project ? this.#commands.lines : [];
    }

    #tell(lines: readonly string[]): void {
        this.#commands = { project: this.project, lines };
    }

    /** Shows the commands of a control when it is pointed at or gets the focus. */
    readonly tells = (change: () => FaultChange) => (element: Element) => {
        const tell = () => {
            const commands = this.#cluster.commands(change());
            if (commands.length > 0) this.#tell(commands);
        };
        element.addEventListener("pointerenter", tell);
        element.addEventListener("focus", tell);
        return () => {
            element.removeEventListener("pointerenter", tell);
            element.removeEventListener("focus", tell);
        };
    };

    async make(change: FaultChange): Promise<void> {
        this.#busy++;
        try {
            this.#tell(this.#cluster.commands(change));
            await this.#cluster.make(change);
        } catch (thrown) {
            explain(this.#notices, thrown);
        } finally {
            this.#busy--;
        }
    }

    /** The key whose place on the ring is shown. */
    get key(): string | undefined {
        return this.#key;
    }

    chooseKey(key: string): void {
        this.#key = key;
    }
}
