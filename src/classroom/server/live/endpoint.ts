/** Accepts the WebSockets of all classes. It knows no roles: only a route of the table can issue a ticket. */
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { WebSocketServer, type WebSocket } from "ws";
import { refuseUpgrade, type UpgradeListener } from "../../../hosting/server/listen";
import { randomToken } from "../../api/codes";
import { LIVE_LIMITS, LIVE_PATH } from "../../api/live/protocol";

export class LiveEndpoint {
    readonly #sockets = new WebSocketServer({ noServer: true, maxPayload: LIVE_LIMITS.messageBytes });
    readonly #tickets = new Map<string, (socket: WebSocket) => void>();

    /** The ticket works once. It goes into a URL, which a proxy may log, so it must not be the credential itself. */
    issue(accept: (socket: WebSocket) => void): { ticket: string } {
        const ticket = randomToken();
        this.#tickets.set(ticket, accept);
        setTimeout(() => this.#tickets.delete(ticket), LIVE_LIMITS.ticketSeconds * 1_000).unref();
        return { ticket };
    }

    /** `other` gets the WebSockets at other paths. */
    before(other: UpgradeListener | undefined): UpgradeListener {
        return (request, socket, head) => {
            if (request.url!.split("?", 1)[0] === `/${LIVE_PATH}`) this.#upgrade(request, socket, head);
            else if (other) other(request, socket, head);
            else refuseUpgrade(socket, "404 Not Found");
        };
    }

    /** Drops all connections. */
    close(): void {
        this.#tickets.clear();
        this.#sockets.close();
        for (const socket of this.#sockets.clients) socket.terminate();
    }

    #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
        const ticket = new URLSearchParams(request.url!.split("?", 2)[1]).get("ticket") ?? "";
        const accept = this.#tickets.get(ticket);
        if (!accept) return refuseUpgrade(socket, "401 Unauthorized");
        this.#tickets.delete(ticket);
        this.#sockets.handleUpgrade(request, socket, head, accept);
    }
}
