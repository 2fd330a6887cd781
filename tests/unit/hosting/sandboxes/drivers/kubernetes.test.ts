/** What a real cluster does not do on demand: lagging watches, races and floods. tests/deployments has the real one. */
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Duplex } from "node:stream";
import { buffer, text } from "node:stream/consumers";
import type { V1Pod, V1PodStatus } from "@kubernetes/client-node";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { WebSocketServer, type WebSocket } from "ws";
import type { Driver } from "../../../../../src/hosting/sandboxes/drivers/driver";
import { openKubernetesDriver } from "../../../../../src/hosting/sandboxes/drivers/kubernetes";
import { containerOf, sandboxPod } from "../../../../../src/hosting/sandboxes/drivers/kubernetes-pod";

const SPEC = {
    fingerprint: "",
    image: "drydock/sandbox:1",
    runtime: "kata",
    trusted: false,
    memory: 1000,
    cpus: 1.5,
    processes: 500,
    disk: 2000,
};

const pod = (name: string, version: number, status: V1PodStatus = {}): V1Pod => ({
    metadata: {
        ...sandboxPod("g", name, SPEC, {}).metadata,
        uid: `id-${name}`,
        resourceVersion: String(version),
        creationTimestamp: new Date(1000),
    },
    status,
});

const inState = (state: object): V1PodStatus => ({
    containerStatuses: [{ name: "sandbox", image: "", imageID: "", ready: true, restartCount: 0, state }],
});

let folder: string, server: Server, sockets: WebSocketServer, driver: Driver;
/** The responses to give, in order, to all requests but watches. */
let responses: [status: number, body: object][];
let requests: { url: string; body: string }[];
let watch: ServerResponse;

const file = (name: string, content: string): string => {
    writeFileSync(join(folder, name), content);
    return join(folder, name);
};
const willList = (version: number, items: V1Pod[], next?: string): number =>
    responses.push([200, { metadata: { resourceVersion: String(version), continue: next }, items }]);
const report = (type: string, object: object): boolean => watch.write(`${JSON.stringify({ type, object })}\n`);
const states = async (): Promise<string[]> => (await driver.list("g")).map(({ name, state }) => `${name} ${state}`);

beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "drydock-kubernetes-"));
    [responses, requests] = [[], []];
    server = createServer((request, response) => {
        if (request.url!.includes("watch=true")) return (watch = response).flushHeaders();
        void text(request).then(body => {
            requests.push({ url: request.url!, body });
            const [status, content] = responses.shift() ?? [500, { message: "unexpected request" }];
            response.writeHead(status, { "Content-Type": "application/json" }).end(JSON.stringify(content));
        });
    });
    sockets = new WebSocketServer({
        server,
        verifyClient: ({ req }, done) => done(!req.url!.includes("/gone/"), 404, '{"message":"no such Pod"}'),
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const config = {
        "current-context": "c",
        contexts: [{ name: "c", context: { cluster: "c", user: "u", namespace: "lab" } }],
        clusters: [{ name: "c", cluster: { server: url, "insecure-skip-tls-verify": true } }],
        users: [{ name: "u", user: { token: "t" } }],
    };
    vi.stubEnv("KUBECONFIG", file("kubeconfig", JSON.stringify(config)));
    vi.stubEnv("HOME", folder);
    vi.stubEnv("KUBERNETES_SERVICE_HOST", "");
    vi.stubEnv("DRYDOCK_SANDBOX_NAMESPACE", "");
    driver = await openKubernetesDriver({});
});

afterEach(() => {
    driver.close();
    for (const socket of sockets.clients) socket.terminate();
    server.close().closeAllConnections();
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
});

describe("configuration", () => {
    test("without a kubeconfig or a service account, there is no default cluster", async () => {
        vi.stubEnv("KUBECONFIG", "");
        await expect(openKubernetesDriver({})).rejects.toMatchObject({ code: "sandboxes.no-cluster" });
    });

    test("a broken kubeconfig is not quoted", async () => {
        vi.stubEnv("KUBECONFIG", file("broken", "token: hunter2\n  users: ["));
        await expect(openKubernetesDriver({})).rejects.toThrow(/^No Kubernetes cluster(?![^]*hunter2)/);
    });

    test.each([
        ["hostNetwork: true", "hostNetwork cannot be set"],
        ["volumes: []", "volumes cannot be set"],
        ["requests: { memory: lots }", "requests.memory: Expected a quantity"],
        ["nodeSelector: [", "--sandbox-pod"],
    ])("the Pod file cannot say %s", async (content, message) => {
        await expect(openKubernetesDriver({ podFile: file("pod", content) })).rejects.toThrow(message);
    });

    test("a Pod has the file's scheduling, hard limits and no token", async () => {
        driver = await openKubernetesDriver({
            podFile: file("pod", "nodeSelector: { pool: lab }\nrequests: { cpu: 1 }"),
        });
        responses.push([201, pod("a", 1)]);
        await driver.create("g", "a", SPEC);
        expect(requests[0]!.url).toBe("/api/v1/namespaces/lab/pods");
        expect((JSON.parse(requests[0]!.body) as V1Pod).spec).toMatchObject({
            nodeSelector: { pool: "lab", "kubernetes.io/arch": "amd64" },
            runtimeClassName: "kata",
            automountServiceAccountToken: false,
            enableServiceLinks: false,
            containers: [
                { resources: { requests: { cpu: "1", memory: "256Mi" }, limits: { cpu: "1.5", memory: "1096Mi" } } },
            ],
        });
    });

    test("only an image that names its registry is pulled", () => {
        const policies = ["drydock/sandbox:0.1.0", "sandbox:0.1", "images.example.edu/sandbox", "lab:5000/sandbox"].map(
            image => sandboxPod("g", "a", { ...SPEC, image }, {}).spec!.containers[0]!.imagePullPolicy,
        );
        expect(policies).toEqual(["Never", "Never", "IfNotPresent", "IfNotPresent"]);
    });
});

describe("list", () => {
    test("reads all pages once, then follows the watch", async () => {
        willList(5, [pod("a", 1)], "more");
        willList(5, [pod("b", 2)]);
        expect(await states()).toEqual(["a starting", "b starting"]);
        report("MODIFIED", pod("a", 6, inState({ running: {} })));
        report("DELETED", pod("b", 7));
        await expect.poll(() => driver.list("g")).toEqual([{ name: "a", id: "id-a", state: "running", created: 1000 }]);
        expect(requests.map(({ url }) => url.includes("continue=more"))).toEqual([false, true]);
    });

    test("has the driver's own changes before the watch does", async () => {
        willList(5, []);
        await states();
        responses.push([201, pod("a", 6)], [200, pod("a", 10)]);
        await driver.create("g", "a", SPEC);
        expect(await states()).toEqual(["a starting"]);
        await driver.remove((await driver.list("g"))[0]!);
        report("ADDED", pod("a", 6));
        report("ADDED", pod("b", 9));
        await expect.poll(states).toEqual(["a exited", "b starting"]);
        report("DELETED", pod("a", 11));
        await expect.poll(states).toEqual(["b starting"]);
    });

    test("a late response does not bring a deleted Pod back", async () => {
        willList(9, []);
        await states();
        responses.push([201, pod("a", 6)]);
        await driver.create("g", "a", SPEC);
        expect(await states()).toEqual([]);
    });

    test.each([
        ["breaks", () => watch.destroy()],
        ["expires", () => report("ERROR", { code: 410 })],
    ])("when the watch %s, it fails until it can read again", async (_, end) => {
        willList(5, [pod("a", 1)]);
        await states();
        end();
        await expect.poll(() => states().catch(String)).toContain("refused to list Pods");
        willList(9, [pod("b", 8)]);
        expect(await states()).toEqual(["b starting"]);
    });

    test.each<[string, string, V1PodStatus]>([
        ["starting", "no room", { conditions: [{ type: "PodScheduled", status: "False", message: "no room" }] }],
        ["starting", "not found", inState({ waiting: { reason: "ErrImagePull", message: "not found" } })],
        ["exited", "no loop device", inState({ terminated: { exitCode: 1, message: "no loop device\n" } })],
        ["exited", "OOMKilled, status 137", inState({ terminated: { exitCode: 137, reason: "OOMKilled" } })],
        ["exited", "evicted", { phase: "Failed", message: "evicted" }],
    ])("says why a Pod is %s: %s", (state, problem, status) => {
        expect(containerOf(pod("a", 1, status))).toMatchObject({ state, problem });
    });
});

test("create tells a taken name from a refusal", async () => {
    responses.push([409, { reason: "AlreadyExists" }], [403, { reason: "Forbidden", message: "exceeded quota" }]);
    expect(await driver.create("g", "a", SPEC)).toBe(false);
    await expect(driver.create("g", "a", SPEC)).rejects.toThrow("refused to create the Pod a: exceeded quota");
});

test("remove spares a newer Pod of the same name", async () => {
    responses.push([409, { reason: "Conflict" }]);
    await driver.remove(containerOf(pod("a", 1)));
    expect(JSON.parse(requests[0]!.body)).toMatchObject({ preconditions: { uid: "id-a" } });
});

describe("connect", () => {
    async function connect(): Promise<[Duplex, WebSocket]> {
        const stream = await driver.connect(containerOf(pod("a", 1)));
        return [stream, [...sockets.clients][0]!];
    }
    /** 64 MB in all, more than the kernel buffers. */
    const [CHUNKS, CHUNK] = [1024, 1 << 16];

    test("a flood waits for its reader, and arrives whole", async () => {
        const [stream, peer] = await connect();
        for (let sent = 0; sent < CHUNKS; sent++) peer.send(Buffer.alloc(CHUNK + 1, 1));
        peer.close();
        await expect.poll(() => stream.readableLength).toBeGreaterThan(0);
        for (let turn = 0; turn < CHUNKS; turn++) await new Promise(setImmediate);
        expect(stream.readableLength).toBeLessThan(8 * CHUNK);
        expect((await buffer(stream)).length).toBe(CHUNKS * CHUNK);
    });

    test("writes wait for the Pod", async () => {
        const [stream, peer] = await connect();
        peer.pause();
        for (let sent = 0; sent < CHUNKS; sent++) stream.write(Buffer.alloc(CHUNK));
        for (let turn = 0; turn < CHUNKS; turn++) await new Promise(setImmediate);
        expect(stream.writableNeedDrain).toBe(true);
        peer.resume();
        await once(stream, "drain");
    });

    test("destroying the stream closes the command's input", async () => {
        const [stream, peer] = await connect();
        stream.destroy();
        expect((await once(peer, "message"))[0]).toEqual(Buffer.of(255, 0));
    });

    test("passes on why the command did not start", async () => {
        await expect(driver.connect(containerOf(pod("gone", 1)))).rejects.toThrow("no such Pod");
        const [stream, peer] = await connect();
        peer.send(Buffer.from('\x03{"status":"Failure","message":"container not found"}'));
        await expect(buffer(stream)).rejects.toThrow("container not found");
    });
});
