import { PassThrough } from "node:stream";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Reachability } from "../../../../src/hosting/mirror/reachable";

const connect = vi.hoisted(() => vi.fn());
vi.mock("node:net", () => ({ connect }));

const url = new URL("https://registry.example/");

/** Each connection ends up with this event. */
const connectionsEmit = (event: "connect" | "error") =>
    connect.mockImplementation(() => {
        const socket = new PassThrough();
        queueMicrotask(() => socket.emit(event, new Error("no route to host")));
        return socket;
    });

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
    vi.useRealTimers();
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
    expect(connect.mock.calls).toEqual([[443, "registry.example"]]);
});

test("a slow upstream that accepts connections is waited for", async () => {
    connectionsEmit("connect");
    const slow = new Reachability().guard(url, () => new Promise(resolve => setTimeout(resolve, 20_000, "late")));
    await vi.advanceTimersByTimeAsync(20_000);
    expect(await slow).toBe("late");
});
