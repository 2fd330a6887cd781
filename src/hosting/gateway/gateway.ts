/** The WebSocket through which pages reach their guests on a server: sandboxes, or native guests. */
import type { IncomingMessage } from "node:http";
import * as v from "valibot";
import { WebSocketServer } from "ws";
import { GATEWAY_PATH } from "../../machine/remote/address";
import { helloSchema, type Hello } from "../../machine/remote/protocol";
import { MESSAGE_BYTES } from "../../machine/remote/resumable-stream";
import { refuseUpgrade, type UpgradeListener } from "../server/listen";
import { Connection } from "./connection";

/** Milliseconds within which a connection must present its secret. */
export const HELLO_TIMEOUT = 10_000;

export interface Guests {
    readonly maxConnections: number;
    accepts(request: IncomingMessage): boolean;
    /** Checks the secret, and takes over the connection's messages, or throws. */
    attach(connection: Connection, hello: Hello): void;
}

export class Gateway {
    readonly #sockets = new WebSocketServer({ noServer: true, maxPayload: MESSAGE_BYTES });

    constructor(private readonly guests: Guests) {}

    readonly upgrade: UpgradeListener = (request, socket, head) => {
        const refuse = (status: string): void => refuseUpgrade(socket, status);
        if (request.url !== `/${GATEWAY_PATH}`) return refuse("404 Not Found");
        if (!this.guests.accepts(request)) return refuse("403 Forbidden");
        if (this.#sockets.clients.size >= this.guests.maxConnections) return refuse("503 Service Unavailable");
        this.#sockets.handleUpgrade(request, socket, head, opened => this.#accept(new Connection(opened)));
    };

    /** Drops all connections. */
    close(): void {
        this.#sockets.close();
        for (const socket of this.#sockets.clients) socket.terminate();
    }

    #accept(connection: Connection): void {
        const timer = setTimeout(() => connection.drop(), HELLO_TIMEOUT);
        connection.lifetime.add(() => clearTimeout(timer));
        connection.onMessage = message => {
            clearTimeout(timer);
            this.guests.attach(connection, v.parse(helloSchema, message));
        };
    }
}
