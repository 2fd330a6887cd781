/**
 * Connects pages to guests on this computer. Whoever gets through is root in a guest, so a page must be this server's own,
 * on this computer, and know the secret.
 */
import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import * as v from "valibot";
import { WebSocketServer } from "ws";
import { GATEWAY_PATH } from "../../machine/remote/address";
import { helloSchema, type Hello } from "../../machine/remote/protocol";
import { MESSAGE_BYTES } from "../../machine/remote/resumable-stream";
import type { UpgradeListener } from "../server/listen";
import { Connection } from "./connection";
import { guestGone, serverClosed, tooManyGuests, wrongSecret } from "./errors";
import { HostedGuest, type StartGuest } from "./hosted-guest";

/** Each keeps what it writes in memory. */
export const MOST_GUESTS = 4;

const MOST_CONNECTIONS = 32;

/** Milliseconds within which a connection must present the secret. */
export const HELLO_TIMEOUT = 10_000;

/** The Host header counts too: another site's name may resolve to this computer. */
const isOwnPage = ({ headers: { host = "", origin }, socket }: IncomingMessage): boolean =>
    /^(127\.|::1$|::ffff:127\.)/.test(socket.remoteAddress ?? "") &&
    /^(localhost|127\.0\.0\.1|\[::1\])(:\d+)?$/.test(host) &&
    origin === `http://${host}`;

const digest = (text: string): Buffer => createHash("sha256").update(text).digest();

export class Gateway {
    readonly secret: string = randomBytes(16).toString("hex");
    readonly #sockets = new WebSocketServer({ noServer: true, maxPayload: MESSAGE_BYTES });
    readonly #guests = new Map<string, HostedGuest>();
    #stopped: Promise<unknown> = Promise.resolve();
    #isClosed = false;

    constructor(private readonly startGuest: StartGuest) {}

    readonly upgrade: UpgradeListener = (request, socket, head) => {
        const refuse = (status: string): void => {
            socket.on("error", () => socket.destroy());
            socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n`, () => socket.destroy());
        };
        if (request.url !== `/${GATEWAY_PATH}`) return refuse("404 Not Found");
        if (!isOwnPage(request)) return refuse("403 Forbidden");
        if (this.#sockets.clients.size >= MOST_CONNECTIONS) return refuse("503 Service Unavailable");
        this.#sockets.handleUpgrade(request, socket, head, opened => this.#accept(new Connection(opened)));
    };

    /** Stops all guests. */
    async close(): Promise<void> {
        this.#isClosed = true;
        this.#sockets.close();
        for (const guest of this.#guests.values()) guest.stop(serverClosed());
        await this.#stopped;
        for (const socket of this.#sockets.clients) socket.terminate();
    }

    #accept(connection: Connection): void {
        const timer = setTimeout(() => connection.drop(), HELLO_TIMEOUT);
        connection.lifetime.add(() => clearTimeout(timer));
        connection.onMessage = message => {
            clearTimeout(timer);
            const hello = v.parse(helloSchema, message);
            if (!timingSafeEqual(digest(hello.secret), digest(this.secret))) throw wrongSecret();
            (this.#guests.get(hello.guest) ?? this.#start(hello)).attach(connection, hello);
        };
    }

    #start({ guest: id, resumeAt }: Hello): HostedGuest {
        if (this.#isClosed) throw serverClosed();
        if (resumeAt !== undefined) throw guestGone();
        if (this.#guests.size >= MOST_GUESTS) this.#makeRoom();
        const guest = new HostedGuest(this.startGuest, stopped => {
            this.#guests.delete(id);
            this.#stopped = this.#stopped.then(() => stopped);
        });
        this.#guests.set(id, guest);
        return guest;
    }

    #makeRoom(): void {
        const [oldest] = [...this.#guests.values()]
            .filter(guest => guest.unattendedSince !== undefined)
            .sort((one, other) => one.unattendedSince! - other.unattendedSince!);
        if (!oldest) throw tooManyGuests(MOST_GUESTS);
        oldest.stop();
    }
}
