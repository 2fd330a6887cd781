/** Sockets to listen on. */
import { once } from "node:events";
import { createServer, type IncomingMessage, type RequestListener, type Server } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { AddressInfo } from "node:net";
import type { Duplex } from "node:stream";

export type UpgradeListener = (request: IncomingMessage, socket: Duplex, head: Buffer) => void;

/** `status`: its number and its words. */
export function refuseUpgrade(socket: Duplex, status: string): void {
    socket.on("error", () => socket.destroy());
    socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n`, () => socket.destroy());
}

/** In PEM format. */
export interface Certificate {
    cert: Buffer;
    key: Buffer;
}

export interface Listening {
    port: number;
    close(): Promise<void>;
}

/**
 * "localhost" stands for two addresses, and browsers try both. If we listened on only one, another program could answer
 * on the other under the same name. A machine without IPv6 has only the first. Rejects with Node's own error.
 */
const addressesOf = (host: string): string[] => (host === "localhost" ? ["127.0.0.1", "::1"] : [host]);

/** `port` 0: any free port. */
export async function listen(
    handler: RequestListener,
    port: number,
    host: string,
    tls?: Certificate,
    upgrade?: UpgradeListener,
): Promise<Listening> {
    const servers: Server[] = [];
    const stop = async () => {
        await Promise.all(servers.map(close));
    };
    for (const [index, address] of addressesOf(host).entries()) {
        const server = tls ? createSecureServer(tls, handler) : createServer(handler);
        if (upgrade) server.on("upgrade", upgrade);
        try {
            await once(server.listen(port, address), "listening");
            port = (server.address() as AddressInfo).port;
            servers.push(server);
        } catch (thrown) {
            if (index > 0 && ["EADDRNOTAVAIL", "EAFNOSUPPORT"].includes((thrown as NodeJS.ErrnoException).code ?? ""))
                continue;
            await stop();
            throw thrown;
        }
    }
    return { port, close: stop };
}

function close(server: Server): Promise<void> {
    return new Promise(resolve => {
        server.close(() => resolve());
        server.closeAllConnections();
    });
}
