/** A relay whose connections leave from a test's namespace, for a guest or a page outside it. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { connect, createServer, type AddressInfo } from "node:net";
import { fileURLToPath } from "node:url";
import { WebSocket as NodeWebSocket } from "ws";
import type { RelaySettings } from "../../src/hosting/relay/relays";
import type { UpgradeListener } from "../../src/hosting/server/listen";
import { RELAY_PATH, USUAL_PORTS, type Relay } from "../../src/sandbox/relay/relay";
import { RemoteRelay } from "../../src/sandbox/relay/remote-relay";
import type { TestInternet } from "./namespaces";

/** The page's client, under Node. `origin`: of the page and its server. */
export const remoteRelay = (origin: string, ports: readonly number[], credential?: string): Relay =>
    new RemoteRelay(
        ports,
        () => new NodeWebSocket(`${origin}/${RELAY_PATH}`, credential, { origin }) as unknown as WebSocket,
    );

export interface TestRelay {
    /** For `openHeadless`. */
    relay: Relay;
    /** For a page's server, whose config.json needs `relay: { ports }`. */
    upgrade: UpgradeListener;
    close(): Promise<void>;
}

/** `env`: further variables, such as a proxy's. */
export async function relayOn(
    internet: TestInternet,
    { ports = USUAL_PORTS, trustsProxy = false, env = {} } = {},
): Promise<TestRelay> {
    const listener = createServer();
    await once(listener.listen(0, "127.0.0.1"), "listening");
    const { port } = listener.address() as AddressInfo;
    const main = fileURLToPath(new URL("./relay-main.ts", import.meta.url));
    const [command, ...argv] = internet.onComputer(process.execPath, "--import", "tsx", main);
    const child = spawn(command, argv, {
        env: { ...internet.env, ...env },
        stdio: ["ignore", "inherit", "inherit", "ipc"],
    });
    const exited = once(child, "exit");
    child.send({ ports, trustsProxy } satisfies RelaySettings, listener);
    const [first] = (await Promise.race([once(child, "message"), exited])) as unknown[];
    listener.close();
    if (first !== "listening") throw new Error("the relay did not start");
    return {
        relay: remoteRelay(`http://127.0.0.1:${port}`, ports),
        upgrade({ url, headers }, socket) {
            const lines = Object.entries(headers).map(([name, value]) => `${name}: ${String(value)}\r\n`);
            const inside = connect({ port, host: "127.0.0.1", noDelay: true });
            inside.write(`GET ${url} HTTP/1.1\r\n${lines.join("")}\r\n`);
            socket.on("error", () => inside.destroy()).pipe(inside);
            inside.on("error", () => socket.destroy()).pipe(socket);
        },
        async close() {
            child.disconnect();
            await exited;
        },
    };
}
