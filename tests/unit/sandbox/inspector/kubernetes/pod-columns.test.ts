import { expect, test } from "vitest";
import type { ApiPod, ContainerStatus } from "../../../../../src/sandbox/inspector/kubernetes/api-objects";
import { podColumns } from "../../../../../src/sandbox/inspector/kubernetes/pod-columns";

const metadata = { uid: "1", name: "web", namespace: "default" };
const running = (name = "app"): ContainerStatus => ({ name, ready: true, started: true, state: { running: {} } });
const waiting = (reason: string, restartCount = 0): ContainerStatus => ({
    name: "app",
    restartCount,
    state: { waiting: { reason } },
});
const exited = (exitCode: number, reason?: string): ContainerStatus => ({
    name: "app",
    state: { terminated: { exitCode, ...(reason && { reason }) } },
});

const pod = (phase: string, main: ContainerStatus[], init: ContainerStatus[] = []): ApiPod => ({
    metadata,
    spec: {
        containers: main.map(({ name }) => ({ name })),
        initContainers: init.map(({ name }) => ({ name, ...(name === "sidecar" && { restartPolicy: "Always" }) })),
    },
    status: { phase, containerStatuses: main, initContainerStatuses: init },
});
const deleted = (one: ApiPod): ApiPod => ({
    ...one,
    metadata: { ...metadata, deletionTimestamp: "2026-01-01T00:00:00Z" },
});
const initializing = [waiting("PodInitializing")];

test.each<[string, ApiPod]>([
    ["0/1 Pending 0", { metadata, spec: { containers: [{ name: "app" }] } }],
    ["0/1 ContainerCreating 0", pod("Pending", [waiting("ContainerCreating")])],
    ["1/1 Running 0", pod("Running", [running()])],
    ["0/1 Running 0", pod("Running", [{ ...running(), ready: false }])],
    ["1/2 CrashLoopBackOff 3", pod("Running", [running(), waiting("CrashLoopBackOff", 3)])],
    ["0/1 OOMKilled 0", pod("Running", [exited(137, "OOMKilled")])],
    ["0/1 ExitCode:2 0", pod("Failed", [exited(2)])],
    ["0/1 Completed 0", deleted(pod("Succeeded", [exited(0, "Completed")]))],
    ["1/2 NotReady 0", pod("Running", [exited(0, "Completed"), running()])],
    ["0/2 Error 0", pod("Failed", [exited(0, "Completed"), exited(1, "Error")])],
    ["1/1 Terminating 0", deleted(pod("Running", [running()]))],
    ["0/1 Init:1/2 0", pod("Pending", initializing, [exited(0, "Completed"), running()])],
    ["0/1 Init:CrashLoopBackOff 2", pod("Pending", initializing, [waiting("CrashLoopBackOff", 2)])],
    ["2/2 Running 0", pod("Running", [running()], [running("sidecar")])],
])("a Pod is worded as kubectl does: %s", (line, one) => {
    const { ready, containers, status, restarts } = podColumns(one);
    expect(`${ready}/${containers} ${status} ${restarts}`).toBe(line);
});
