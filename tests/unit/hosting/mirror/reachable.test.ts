import { PassThrough } from "node:stream";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Reachability } from "../../../../src/hosting/mirror/reachable";

const connect = vi.hoisted(() => vi.fn());
vi.mock(import("node:net"), async original => ({ ...(await original()), connect }));

const url = new URL("https://registry.example/");

/** Each connection ends up with this event. */
const connectionsEmit = (event: "connect" | "error") =>
    connect.mockImplementation(() => {
        const socket = new PassThrough();
        queueMicrotask(() => socket.emit(event, new Error("no route to host")));
        return socket;
    });

beforeEach(() => {
    vi.useFakeTimers();
    vi.stubEnv("no_proxy", "other.example");
    for (const name of ["https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"]) vi.stubEnv(name, "");
});
afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllEnvs();
    connect.mockReset();
});

test("a request that hangs fails with the connection, the next ones fail at once, and later it is tried again", async () => {
    connectionsEmit("error");
    const reachability = new Reachability();
    const request = vi.fn(() => new Promise<string>(() => undefined));
    const first = reachability.guard(url, request).catch((thrown: unknown) => thrown);
    await vi.advanceTimersByTimeAsync(300);
    expect(await first).toMatchObject({ message: "no route to host" });
    await expect(reachability.guard(url, request)).rejects.toThrow("no route to host");
    expect(request).toHaveBeenCalledOnce();
    await vi.advanceTimersByTimeAsync(15_000);
    expect(await reachability.guard(url, () => Promise.resolve("back"))).toBe("back");
    expect(connect.mock.calls).toMatchObject([[{ host: "registry.example", port: 443 }]]);
});

test("with a proxy, it is the proxy that must accept connections, and a slow line gets time for each address", async () => {
    vi.stubEnv("https_proxy", "http://proxy.example:3128");
    connectionsEmit("connect");
    void new Reachability().guard(url, () => new Promise(() => undefined));
    await vi.advanceTimersByTimeAsync(300);
    expect(connect.mock.calls).toMatchObject([
        [{ host: "proxy.example", port: 3128, autoSelectFamilyAttemptTimeout: 1500 }],
    ]);
});

test("a slow upstream that accepts connections is waited for", async () => {
    connectionsEmit("connect");
    const slow = new Reachability().guard(url, () => new Promise(resolve => setTimeout(resolve, 20_000, "late")));
    await vi.advanceTimersByTimeAsync(20_000);
    expect(await slow).toBe("late");
});
