import type { ApiPod, ContainerStatus } from "./api-objects";
import type { Pod } from "./objects";

/** The columns STATUS, READY and RESTARTS of `kubectl get pods`. The API's JSON has none of them. */
export function podColumns(pod: ApiPod): Pick<Pod, "status" | "ready" | "containers" | "restarts"> {
    const { containers = [], initContainers = [] } = pod.spec ?? {};
    const { phase = "Pending", reason, conditions = [] } = pod.status ?? {};
    const { containerStatuses: main = [], initContainerStatuses: init = [] } = pod.status ?? {};
    const holds = (type: string) => conditions.some(one => one.type === type && one.status === "True");

    // a sidecar is an init container that keeps running, and counts as one of the Pod's containers
    const sidecars = initContainers.filter(({ restartPolicy }) => restartPolicy === "Always").map(({ name }) => name);
    const isSidecar = ({ name }: ContainerStatus) => sidecars.includes(name);
    const blocking = init.find(one => one.state?.terminated?.exitCode !== 0 && !(isSidecar(one) && one.started));
    const initializing = blocking !== undefined && !holds("Initialized");
    const lasting = [...init.filter(isSidecar), ...main];

    let status = conditions.some(one => one.reason === "SchedulingGated") ? "SchedulingGated" : (reason ?? phase);
    if (blocking) {
        const why = reasonOf(blocking);
        const progress = `${init.indexOf(blocking)}/${initContainers.length}`;
        status = `Init:${why === undefined || why === "PodInitializing" ? progress : why}`;
    }
    if (!initializing) status = main.map(reasonOf).find(why => why !== undefined) ?? status;
    if (status === "Completed") {
        // one container has completed, which says nothing of the others
        const failed = main.find(({ state }) => state?.terminated && state.terminated.exitCode !== 0);
        const running = main.some(isReady);
        if (running && holds("Ready")) status = "Running";
        else if (failed) status = reasonOf(failed) ?? status;
        else if (running) status = "NotReady";
    }
    if (pod.metadata.deletionTimestamp && phase !== "Succeeded" && phase !== "Failed") status = "Terminating";

    return {
        status,
        ready: lasting.filter(isReady).length,
        containers: containers.length + sidecars.length,
        restarts: (initializing ? init : lasting).reduce((sum, { restartCount = 0 }) => sum + restartCount, 0),
    };
}

const isReady = ({ ready, state }: ContainerStatus): boolean => ready === true && state?.running !== undefined;

/** Why a container is not running. */
function reasonOf({ state }: ContainerStatus): string | undefined {
    if (!state?.terminated) return state?.waiting?.reason;
    const { reason, signal, exitCode } = state.terminated;
    return reason ?? (signal ? `Signal:${signal}` : `ExitCode:${exitCode}`);
}
