/** The page's client against the server's endpoint. Look-ups are injected, and every connection ends at a server on loopback. */
import { once } from "node:events";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { WebSocket } from "ws";
import type { Route } from "../../../../src/hosting/outbound/connect";
import { RelayEndpoint, type RelayAccess } from "../../../../src/hosting/relay/endpoint";
import { Rate, RELAY_LIMITS, type RelayLimits } from "../../../../src/hosting/relay/limits";
import { Relays } from "../../../../src/hosting/relay/relays";
import { listen } from "../../../../src/hosting/server/listen";
import { USUAL_PORTS } from "../../../../src/sandbox/relay/relay";
import { readAll } from "../../../../src/shared/bytes/bytes";
import { remoteRelay } from "../../../internet/relay";

const ADDRESSES: Record<string, string> = { "public.example.org": "11.0.0.7", "intranet.example.org": "10.0.0.7" };
const never = new AbortController().signal;

beforeEach(() => {
    for (const name of Object.keys(process.env)) if (/_proxy$/i.test(name)) vi.stubEnv(name, "");
});
afterEach(() => {
    vi.unstubAllEnvs();
    vi.useRealTimers();
});

async function start(access: RelayAccess = { isPersonal: true }, limits: Partial<RelayLimits> = {}) {
    const sockets: Socket[] = [];
    const echo = createServer({ allowHalfOpen: true }, socket =>
        sockets.push(socket.on("error", () => undefined).pipe(socket)),
    );
    await once(echo.listen(0, "127.0.0.1"), "listening");
    const dial = vi.fn(async (_: Route) => connect((echo.address() as AddressInfo).port, "127.0.0.1"));
    const lookUp = async (name: string): Promise<string[]> => [ADDRESSES[name]!];
    const endpoint = new RelayEndpoint(
        new Relays({ ports: USUAL_PORTS, lookUp }, { ...RELAY_LIMITS, ...limits }, dial),
    );
    const server = await listen(() => undefined, 0, "127.0.0.1", undefined, endpoint.serve({}, access).upgrade);
    onTestFinished(async () => {
        endpoint.close();
        echo.close();
        await server.close();
    });
    const origin = `http://127.0.0.1:${server.port}`;
    return { origin, dial, sockets, endpoint, relay: remoteRelay(origin, USUAL_PORTS) };
}

test("a connection carries more than its windows both ways, and a half-close", async () => {
    const { relay, dial } = await start();
    const { readable, writable } = await relay.connect("public.example.org", 443, never);
    const sent = Uint8Array.from({ length: 3_000_000 }, (_, index) => index % 251);
    const [received] = await Promise.all([readAll(readable), new Blob([sent]).stream().pipeTo(writable)]);
    expect(Buffer.compare(received, sent)).toBe(0);
    expect(dial.mock.calls[0]![0]).toEqual({ addresses: ["11.0.0.7"], port: 443, proxy: undefined });
});

test.each([
    ["intranet.example.org", 443, "not-public"],
    ["127.0.0.1", 80, "not-public"],
    ["public.example.org", 25, "port"],
])("%s:%d is refused without a connection", async (host, port, problem) => {
    const { relay, dial } = await start();
    await expect(relay.connect(host, port, never)).rejects.toMatchObject({ problem });
    expect(dial).not.toHaveBeenCalled();
});

test("a look-up tells only whether a name is public", async () => {
    const { relay } = await start();
    await expect(relay.lookUp("public.example.org")).resolves.toBeUndefined();
    await expect(relay.lookUp("intranet.example.org")).rejects.toMatchObject({ problem: "not-public" });
});

test("a client's connections are limited over all its pages, and ending one frees its place", async () => {
    const { relay, origin, sockets } = await start(undefined, { connections: 1 });
    const end = new AbortController();
    await relay.connect("public.example.org", 443, end.signal);
    const again = () => remoteRelay(origin, USUAL_PORTS).connect("public.example.org", 443, never);
    await expect(again()).rejects.toMatchObject({ problem: "limit" });
    end.abort();
    await expect.poll(() => sockets[0]?.closed).toBe(true);
    await expect(again()).resolves.toBeDefined();
});

test("when the server goes, connections fail on both sides", async () => {
    const { relay, endpoint, sockets } = await start();
    const { readable } = await relay.connect("public.example.org", 443, never);
    endpoint.close();
    await expect(readAll(readable)).rejects.toThrow();
    await expect.poll(() => sockets[0]?.closed).toBe(true);
    await expect(relay.lookUp("public.example.org")).rejects.toMatchObject({ problem: "no-server" });
});

test("a rate allows one second's worth at once, and makes the rest wait", async () => {
    vi.useFakeTimers();
    const [rate, taken] = [new Rate(10), vi.fn()];
    for (let count = 0; count < 30; count++) void rate.take(1).then(taken);
    await vi.advanceTimersByTimeAsync(0);
    expect(taken).toHaveBeenCalledTimes(10);
    await vi.advanceTimersByTimeAsync(1_050);
    expect(taken).toHaveBeenCalledTimes(20);
});

describe("who may use it", () => {
    const opens = (origin: string, headers: Record<string, string>): Promise<boolean> =>
        once(new WebSocket(`${origin}/relay`, { headers }), "open").then(
            () => true,
            () => false,
        );

    test("under `npm start`, only this computer's own page", async () => {
        const { origin } = await start();
        const rebound = `rebound.example:${new URL(origin).port}`;
        const others: Record<string, string>[] = [
            {},
            { Origin: "null" },
            { Origin: "https://other.example" },
            { Origin: "http://127.0.0.1:1" },
            { Origin: `http://${rebound}`, Host: rebound },
            { Origin: origin, "X-Forwarded-For": "192.0.2.1" },
        ];
        expect(await Promise.all(others.map(headers => opens(origin, headers)))).toEqual(others.map(() => false));
        expect(await opens(origin, { Origin: origin })).toBe(true);
    });

    test("in a class, only a student, and only while they are signed in", async () => {
        const students = new Map([["token", "student-1"]]);
        const { origin } = await start({ ownerOf: async credential => students.get(credential) });
        const lookUp = (relay = student) => relay.lookUp("public.example.org");
        const student = remoteRelay(origin, USUAL_PORTS, "token");
        for (const credential of [undefined, "guess"])
            await expect(lookUp(remoteRelay(origin, USUAL_PORTS, credential))).rejects.toMatchObject({
                problem: "no-server",
            });
        await lookUp();
        students.clear();
        await expect(lookUp()).rejects.toMatchObject({ problem: "no-server" });
    });
});
