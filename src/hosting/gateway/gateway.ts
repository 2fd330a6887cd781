/**
 * Connects pages to guests on this computer. Whoever gets through is root in a guest, so a page must be this server's own,
 * on this computer, and know the secret.
 */
import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import type { Hello } from "../../machine/remote/protocol";
import type { UpgradeListener } from "../server/listen";
import { GatewayEndpoint } from "./endpoint";
import { guestGone, serverClosed, tooManyGuests, wrongSecret } from "./errors";
import { HostedGuest, type StartGuest } from "./hosted-guest";

/** Each keeps what it writes in memory. */
export const MOST_GUESTS = 4;

const MOST_CONNECTIONS = 32;

/** The Host header counts too: another site's name may resolve to this computer. */
const isOwnPage = ({ headers: { host = "", origin }, socket }: IncomingMessage): boolean =>
    /^(127\.|::1$|::ffff:127\.)/.test(socket.remoteAddress ?? "") &&
    /^(localhost|127\.0\.0\.1|\[::1\])(:\d+)?$/.test(host) &&
    origin === `http://${host}`;

const digest = (text: string): Buffer => createHash("sha256").update(text).digest();

export class Gateway {
    readonly secret: string = randomBytes(16).toString("hex");
    readonly #endpoint = new GatewayEndpoint({
        accepts: isOwnPage,
        maxConnections: MOST_CONNECTIONS,
        onHello: (connection, hello) => {
            if (!timingSafeEqual(digest(hello.secret), digest(this.secret))) throw wrongSecret();
            (this.#guests.get(hello.guest) ?? this.#start(hello)).attach(connection, hello);
        },
    });
    readonly upgrade: UpgradeListener = this.#endpoint.upgrade;
    readonly #guests = new Map<string, HostedGuest>();
    #stopped: Promise<unknown> = Promise.resolve();
    #isClosed = false;

    constructor(private readonly startGuest: StartGuest) {}

    /** Stops all guests. */
    async close(): Promise<void> {
        this.#isClosed = true;
        for (const guest of this.#guests.values()) guest.stop(serverClosed());
        await this.#stopped;
        this.#endpoint.close();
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
