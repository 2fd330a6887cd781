/**
 * The Pods of one group: listed once, then kept current by a watch. When that ends, the next call lists them again, so
 * failures reach a caller. The library's informer would hold every Pod in full, and serve stale ones after an error.
 */
import { ApiException, Watch, type V1ListMeta, type V1Pod } from "@kubernetes/client-node";
import { GROUP_LABEL, type SandboxContainer } from "./driver";
import { ask, type Cluster } from "./kubernetes-cluster";
import { containerOf } from "./kubernetes-pod";

/** Pods in one response. Parsing thousands at once would stall every terminal. */
const PAGE = 200;

/** Milliseconds after which a watch is replaced, since a connection can go silent without closing. */
const WATCH_LIFETIME = 5 * 60_000;

interface View {
    /** By name. */
    containers: Map<string, SandboxContainer>;
    /** The last change that it includes. */
    version: bigint;
}

const versionOf = ({ metadata }: { metadata?: V1ListMeta }): bigint => BigInt(metadata!.resourceVersion!);

export class PodWatch {
    #current: { view: Promise<View>; ended: AbortController } | undefined;
    /** By name: this driver's changes, until the watch reports them. */
    readonly #anticipated = new Map<string, { container: SandboxContainer; version: bigint }>();
    #isClosed = false;

    constructor(
        private readonly cluster: Cluster,
        private readonly group: string,
    ) {}

    async list(): Promise<SandboxContainer[]> {
        if (!this.#current || this.#current.ended.signal.aborted) {
            const ended = new AbortController();
            if (this.#isClosed) ended.abort();
            this.#current = { view: this.#read().then(view => this.#follow(view, ended)), ended };
            this.#current.view.catch(() => ended.abort());
        }
        const view = await this.#current.view;
        const containers = new Map(view.containers);
        for (const [name, { container, version }] of this.#anticipated)
            if (version > view.version) containers.set(name, container);
            else this.#anticipated.delete(name);
        return [...containers.values()];
    }

    /** `pod`: the API server's response to a change. */
    anticipate(pod: V1Pod, container: SandboxContainer): void {
        const version = versionOf(pod);
        if (version >= (this.#anticipated.get(container.name)?.version ?? 0n))
            this.#anticipated.set(container.name, { container, version });
    }

    close(): void {
        this.#isClosed = true;
        this.#current?.ended.abort();
    }

    get #selector(): string {
        return `${GROUP_LABEL}=${this.group}`;
    }

    async #read(): Promise<View> {
        const { api, namespace } = this.cluster;
        const containers = new Map<string, SandboxContainer>();
        for (let next: string | undefined; ;) {
            const page = await ask(this.cluster, "list Pods", options =>
                api.listNamespacedPod(
                    { namespace, labelSelector: this.#selector, limit: PAGE, _continue: next },
                    options,
                ),
            );
            for (const container of page.items.map(containerOf)) containers.set(container.name, container);
            next = page.metadata?._continue;
            if (!next) return { containers, version: versionOf(page) };
        }
    }

    #follow(view: View, ended: AbortController): Promise<View> {
        const { config, namespace } = this.cluster;
        const onEvent = (type: string, pod: V1Pod): void => {
            if (type === "ERROR") return ended.abort();
            if (type === "DELETED") view.containers.delete(pod.metadata!.name!);
            else view.containers.set(pod.metadata!.name!, containerOf(pod));
            view.version = versionOf(pod);
        };
        return ask(this.cluster, "watch Pods", async () => {
            let failure = null as (Error & { statusCode?: number }) | null;
            const request = await new Watch(config).watch(
                `/api/v1/namespaces/${namespace}/pods`,
                { labelSelector: this.#selector, resourceVersion: String(view.version) },
                onEvent,
                (error: Error | null) => {
                    failure = error;
                    ended.abort();
                },
            );
            if (failure) throw failure.statusCode ? new ApiException(failure.statusCode, "", "", {}) : failure;
            const timer = setTimeout(() => ended.abort(), WATCH_LIFETIME);
            const stop = (): void => {
                clearTimeout(timer);
                request.abort();
            };
            if (ended.signal.aborted) stop();
            else ended.signal.addEventListener("abort", stop);
            return view;
        });
    }
}
