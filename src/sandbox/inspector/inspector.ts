/** What the lab shows of the engine. Each part asks the machine only while somebody subscribes. */
import type { Readable } from "../../shared/state/store";
import type { ContainerDetails } from "../../machine/docker/docker";
import type { Calls } from "./calls";
import type { Inventory } from "./inventory";
import type { KubernetesState } from "./kubernetes/objects";
import type { Images } from "./layers";

export interface Lab {
    readonly inventory: Readable<Inventory>;
    readonly images: Images;
    readonly calls: Calls;
    /** Subscribe only in a lesson with Kubernetes. */
    readonly kubernetes: Readable<KubernetesState>;
    /**
     * The cluster's OpenAPI 3 document for an `apiVersion`, such as "apps/v1"; undefined if it serves no such version.
     * Rejects if the cluster cannot be reached.
     */
    openApi(apiVersion: string): Promise<unknown>;
    /** undefined if there is no such container, or no engine. */
    inspect(container: string, signal?: AbortSignal): Promise<ContainerDetails | undefined>;
    /** The last `tail` lines that a container has printed. */
    log(container: string, tail: number, signal?: AbortSignal): Promise<string>;
}
