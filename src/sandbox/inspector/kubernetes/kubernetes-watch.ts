import { delay } from "../../../shared/async/abort";
import { DrydockError } from "../../../shared/errors";
import type { Stop } from "../../../shared/async/lifetime";
import { WhileWatched } from "../../../shared/state/while-watched";
import { msg } from "../../../shared/i18n/message";
import { lines } from "../../../machine/docker/events";
import { get, type KubernetesGuest } from "./api";
import type { ApiObject } from "./api-objects";
import { MOST_OBJECTS, noObjects, type KubernetesObject, type KubernetesState, type Objects } from "./objects";
import { toPod, toService, toWorkload } from "./summaries";

/** Before a kind is listed again. Each request takes CPU time from a cluster that may be starting. */
const PAUSE_MILLISECONDS = 5_000;

type Kind = keyof Objects;

const kinds: Record<Kind, { path: string; summarize: (object: ApiObject) => KubernetesObject }> = {
    deployments: { path: "/apis/apps/v1/deployments", summarize: toWorkload },
    replicaSets: { path: "/apis/apps/v1/replicasets", summarize: toWorkload },
    pods: { path: "/api/v1/pods", summarize: toPod },
    services: { path: "/api/v1/services", summarize: toService },
};
const KINDS = Object.keys(kinds) as Kind[];

interface List {
    metadata: { resourceVersion: string; continue?: string };
    items: ApiObject[];
}

interface Reading {
    objects: readonly KubernetesObject[];
    truncated: boolean;
}

/** Follows the cluster's objects while somebody subscribes. */
export class KubernetesWatch extends WhileWatched<KubernetesGuest, KubernetesState> {
    constructor() {
        super(noObjects);
    }

    protected follow(guest: KubernetesGuest): Stop {
        const abort = new AbortController();
        const { signal } = abort;
        const latest = new Map<Kind, Reading>();
        const problems = new Map<Kind, DrydockError>();
        const tell = () => {
            if (signal.aborted) return;
            const problem = [...problems.values()][0];
            // with a kind missing, Pods would show without their owners, and Services without their Pods
            if (latest.size < KINDS.length) return this.tell({ problem });
            const objects = Object.fromEntries([...latest].map(([kind, reading]) => [kind, reading.objects]));
            const truncated = [...latest.values()].some(reading => reading.truncated);
            this.tell({ ...(objects as Partial<Objects>), known: true, problem, truncated });
        };
        const keepReading = async (kind: Kind) => {
            for (;;) {
                try {
                    for await (const reading of readings(guest, kind, signal)) {
                        latest.set(kind, reading);
                        problems.delete(kind);
                        tell();
                    }
                } catch (cause) {
                    const message = msg("The Kubernetes API is not responding.");
                    const advice = msg("The Inspector tries again every few seconds.");
                    problems.set(kind, new DrydockError("lab.kubernetes-unread", message, advice, { cause }));
                    tell();
                }
                await delay(PAUSE_MILLISECONDS, signal);
            }
        };
        for (const kind of KINDS)
            keepReading(kind).catch((thrown: unknown) => {
                if (!signal.aborted) console.warn(`The cluster's ${kind} are no longer read.`, thrown);
            });
        return () => abort.abort();
    }
}

/** All objects of a kind: as listed, then after each change. Ends when they must be listed again. */
async function* readings(guest: KubernetesGuest, kind: Kind, signal: AbortSignal): AsyncGenerator<Reading> {
    const { path, summarize } = kinds[kind];
    const list = (await (await get(guest, `${path}?limit=${MOST_OBJECTS}`, signal)).json()) as List;
    const objects = new Map(list.items.splice(0).map(item => [item.metadata.uid, summarize(item)]));
    let truncated = Boolean(list.metadata.continue);
    yield { objects: [...objects.values()], truncated };

    const since = encodeURIComponent(list.metadata.resourceVersion);
    const { body } = await get(guest, `${path}?watch=1&resourceVersion=${since}`, signal);
    if (!body) return;
    for await (const line of lines(body, signal)) {
        const { type, object } = JSON.parse(line) as { type: string; object: ApiObject };
        if (type === "ERROR") return; // usually 410: the version is too old to continue from
        const { uid } = object.metadata;
        if (type === "DELETED") objects.delete(uid);
        else if (objects.has(uid) || objects.size < MOST_OBJECTS) objects.set(uid, summarize(object));
        else truncated = true;
        yield { objects: [...objects.values()], truncated };
        if (truncated && type === "DELETED") return; // there may be room now for one that was left out
    }
}
