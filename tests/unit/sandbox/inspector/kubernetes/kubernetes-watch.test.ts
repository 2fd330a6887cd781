import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import type { Address } from "../../../../../src/machine/agent/agent";
import { encodeText } from "../../../../../src/shared/bytes/bytes";
import { kubernetesSocket } from "../../../../../src/machine/guest/cluster-access/kubernetes-api";
import { KubernetesWatch } from "../../../../../src/sandbox/inspector/kubernetes/kubernetes-watch";
import { MOST_OBJECTS } from "../../../../../src/sandbox/inspector/kubernetes/objects";
import { readOpenApi } from "../../../../../src/sandbox/inspector/kubernetes/open-api";

const PODS = "/api/v1/pods";
const pod = (name: string, phase = "Pending") => ({
    metadata: { uid: name, name, namespace: "default" },
    status: { phase },
});

class FakeApi {
    readonly asked: string[] = [];
    readonly addresses: Address[] = [];
    readonly items = new Map<string, object[]>();
    readonly watches = new Map<string, ReadableStreamDefaultController<Uint8Array>>();
    status = 200;

    async http(address: Address, request: Request): Promise<Response> {
        const { pathname, search, searchParams } = new URL(request.url);
        this.addresses.push(address);
        this.asked.push(pathname + search);
        if (this.status !== 200) return new Response("no", { status: this.status });
        if (!searchParams.has("watch"))
            return Response.json({ metadata: { resourceVersion: "7" }, items: this.items.get(pathname) ?? [] });
        return new Response(
            new ReadableStream<Uint8Array>({
                start: controller => void this.watches.set(pathname, controller),
                cancel: () => void this.watches.delete(pathname),
            }),
        );
    }

    send(type: string, object: object): void {
        this.watches.get(PODS)!.enqueue(encodeText(`${JSON.stringify({ type, object })}\n`));
    }
}

describe("the cluster's objects", () => {
    beforeEach(() => void vi.useFakeTimers());
    afterEach(() => void vi.useRealTimers());
    const settled = () => vi.advanceTimersByTimeAsync(100);
    const paused = () => vi.advanceTimersByTimeAsync(5_000);

    async function watched(api = new FakeApi()) {
        const watch = new KubernetesWatch();
        watch.start({ agent: api });
        await paused();
        expect(api.asked).toEqual([]);
        const leave = watch.subscribe(() => undefined);
        await settled();
        const pods = () => watch.state.pods.map(({ name, status }) => `${name} ${status}`);
        return { api, watch, leave, pods };
    }

    test("are listed, then watched, only while somebody looks", async () => {
        const { api, leave, pods } = await watched();
        expect(api.addresses[0]).toEqual(kubernetesSocket);
        expect(api.asked).toContain(`${PODS}?watch=1&resourceVersion=7`);
        api.send("ADDED", pod("a"));
        api.send("ADDED", pod("b"));
        api.send("MODIFIED", pod("b", "Running"));
        api.send("DELETED", pod("a"));
        await paused();
        expect(pods()).toEqual(["b Running"]);
        expect(api.watches.size).toBe(4);
        leave();
        await paused();
        expect(api.watches.size).toBe(0);
        expect(api.asked).toHaveLength(8);
    });

    test("keep what the picture needs", async () => {
        const api = new FakeApi();
        const names = { uid: "1", name: "web", namespace: "default" };
        const owner = { uid: "0", kind: "Deployment", name: "web" };
        const metadata = {
            ...names,
            annotations: { "deployment.kubernetes.io/revision": "2" },
            ownerReferences: [
                { ...owner, uid: "other" },
                { ...owner, controller: true },
            ],
        };
        api.items.set("/apis/apps/v1/replicasets", [{ metadata, spec: { replicas: 3 }, status: {} }]);
        const ports = [{ port: 80, targetPort: "http", nodePort: 30080, protocol: "TCP" }];
        const spec = { type: "NodePort", selector: { app: "web" }, ports };
        api.items.set("/api/v1/services", [{ metadata: names, spec }]);
        const { watch } = await watched(api);
        expect(watch.state.replicaSets).toEqual([{ ...names, owner, revision: 2, ready: 0, desired: 3 }]);
        expect(watch.state.services).toEqual([{ ...names, ...spec }]);
    });

    test.each<[string, (api: FakeApi) => void]>([
        ["ends", api => api.watches.get(PODS)!.close()],
        ["breaks", api => api.watches.get(PODS)!.error(new Error("reset"))],
        ["has expired", api => api.send("ERROR", { kind: "Status", code: 410 })],
    ])("are listed again, after a pause, when the watch %s", async (_, end) => {
        const { api, watch, pods } = await watched();
        api.send("ADDED", pod("old"));
        await settled();
        api.items.set(PODS, [pod("new")]);
        end(api);
        await settled();
        expect(pods()).toEqual(["old Pending"]);
        await paused();
        expect(pods()).toEqual(["new Pending"]);
        expect(watch.state.problem).toBeUndefined();
    });

    test("appear once a starting cluster responds", async () => {
        const api = new FakeApi();
        api.status = 503;
        const { watch } = await watched(api);
        expect(watch.state).toMatchObject({ known: false, problem: { code: "lab.kubernetes-unread" } });
        api.status = 200;
        await paused();
        expect(watch.state).toMatchObject({ known: true, problem: undefined });
    });

    test("are limited in number", async () => {
        const { api, watch, pods } = await watched();
        for (let number = 0; number < MOST_OBJECTS + 20; number++) api.send("ADDED", pod(`p${number}`));
        api.send("MODIFIED", pod("p0", "Running"));
        await settled();
        expect(pods()).toHaveLength(MOST_OBJECTS);
        expect(pods()[0]).toBe("p0 Running");
        expect(watch.state.truncated).toBe(true);
    });
});

describe("an OpenAPI document", () => {
    test("is requested by API version, and not for other text", async () => {
        const agent = new FakeApi();
        for (const apiVersion of ["v1", "networking.k8s.io/v1beta1", "apps/", "../v1", "v1?x", "{{"])
            await readOpenApi({ agent }, apiVersion);
        expect(agent.asked).toEqual(["/openapi/v3/api/v1", "/openapi/v3/apis/networking.k8s.io/v1beta1"]);
    });

    test("that does not exist is told from a cluster that fails", async () => {
        const agent = new FakeApi();
        agent.status = 404;
        expect(await readOpenApi({ agent }, "app/v1")).toBeUndefined();
        agent.status = 503;
        await expect(readOpenApi({ agent }, "apps/v1")).rejects.toMatchObject({ code: "lab.kubernetes-refused" });
    });
});
