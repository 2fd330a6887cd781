/** Reads one namespace of Kubernetes' API. */
import { decodeText, readAll } from "../../../../shared/bytes/bytes";
import { DrydockError, textOf } from "../../../../shared/errors";
import { msg, type Translatable } from "../../../../shared/i18n/message";
import { kubernetesSocket } from "../../../../machine/guest/cluster-access/kubernetes-api";
import type { CheckContext } from "../../check";
import { firstLines, lastLines, shellWords } from "../../outcome";
import { isTerminating, resources, type ApiObject, type Kind } from "./objects";

export const NO_ANSWER = "kubernetes.no-answer";

const noAnswer = (words: Translatable, cause?: unknown) =>
    new DrydockError(NO_ANSWER, words, msg("Wait a moment, then check again."), { cause });

/** Bytes. A Pod takes about 5 kB. */
const replyLimit = 16 << 20;

export interface ApiEvent {
    reason?: string;
    message?: string;
    lastTimestamp?: string | null;
}

export class Api {
    readonly context: CheckContext;
    readonly namespace: string;
    /** Of the last reply, by the cluster's clock, which may differ from the page's. Milliseconds since 1970. */
    now = Date.now();

    constructor(context: CheckContext, namespace: string) {
        this.context = context;
        this.namespace = namespace;
    }

    /** The command that a student would type for this namespace, in backticks. */
    kubectl(...words: string[]): string {
        const where = this.namespace === "default" ? [] : ["-n", this.namespace];
        return `\`kubectl ${shellWords([...words, ...where])}\``;
    }

    get(kind: Kind, name: string): Promise<ApiObject | undefined> {
        return this.#json<ApiObject>(`${this.#path(kind)}/${encodeURIComponent(name)}`);
    }

    /** With those that are terminating. */
    async all(kind: Kind, selector = ""): Promise<ApiObject[]> {
        const query = selector && `?labelSelector=${encodeURIComponent(selector)}`;
        return (await this.#json<{ items?: ApiObject[] }>(this.#path(kind) + query))?.items ?? [];
    }

    async list(kind: Kind, selector = ""): Promise<ApiObject[]> {
        return (await this.all(kind, selector)).filter(one => !isTerminating(one));
    }

    /** Newest first. By uid, because an earlier object may have had the same name. */
    async events({ metadata }: ApiObject): Promise<ApiEvent[]> {
        const about = encodeURIComponent(`involvedObject.uid=${metadata.uid ?? ""}`);
        const path = `/api/v1/namespaces/${encodeURIComponent(this.namespace)}/events?fieldSelector=${about}`;
        const events = (await this.#json<{ items?: ApiEvent[] }>(path))?.items ?? [];
        return events.toSorted((a, b) => (b.lastTimestamp ?? "").localeCompare(a.lastTimestamp ?? ""));
    }

    /** The last lines; "" if there are none to be had. */
    async log(pod: ApiObject, container: string, previous: boolean): Promise<string> {
        const query = `container=${encodeURIComponent(container)}&tailLines=20&limitBytes=65536&previous=${previous}`;
        const { status, text } = await this.#ask(
            `${this.#path("Pod")}/${encodeURIComponent(pod.metadata.name)}/log?${query}`,
        );
        // the kubelet says with status 200 that it has removed the container
        return status === 200 && !text.startsWith("unable to retrieve container logs") ? lastLines(text) : "";
    }

    #path(kind: Kind): string {
        const [version, plural] = resources[kind];
        const scope = kind === "Namespace" ? "" : `/namespaces/${encodeURIComponent(this.namespace)}`;
        return `/${version === "v1" ? "api" : "apis"}/${version}${scope}/${plural}`;
    }

    async #json<T>(path: string): Promise<T | undefined> {
        const { status, text } = await this.#ask(path);
        if (status === 200) return JSON.parse(text) as T;
        if (status === 404) return undefined;
        const words = firstLines(text) || msg("status {status}", { status });
        if (status >= 500 || status === 429) throw noAnswer(words);
        throw new DrydockError(
            "kubernetes.refused",
            msg("Kubernetes rejected the check's request: {reason}", { reason: words }),
            msg("Tell the lesson's author."),
        );
    }

    async #ask(path: string): Promise<{ status: number; text: string }> {
        const { signal } = this.context;
        try {
            const response = await this.context.http(
                kubernetesSocket,
                new Request(`http://localhost${path}`, { signal }),
            );
            this.now = Date.parse(response.headers.get("Date") ?? "") || Date.now();
            const text = response.body ? decodeText(await readAll(response.body, replyLimit)) : "";
            return { status: response.status, text };
        } catch (thrown) {
            signal.throwIfAborted();
            const code = thrown instanceof DrydockError ? thrown.code : "";
            // the machine is gone, not the cluster
            if (code === "agent.gone" || code === "agent.silent" || code.startsWith("vm.")) throw thrown;
            throw noAnswer(textOf(thrown), thrown);
        }
    }
}
