/** Makes guests' connections from this computer: to public addresses and allowed ports, within each client's limits. */
import type { Socket } from "node:net";
import { RelayError, type Relay, type RelayProblem } from "../../sandbox/relay/relay";
import { abortable } from "../../shared/async/abort";
import type { Bytes } from "../../shared/bytes/bytes";
import type { Duplex } from "../../shared/bytes/duplex";
import { DrydockError } from "../../shared/errors";
import { connectTo, publicRoute, type GuardOptions, type Route } from "../outbound/connect";
import { NOT_PUBLIC } from "../outbound/public-address";
import { PROXY_REFUSED, proxyFor } from "../outbound/proxy";
import { Rate, RELAY_LIMITS, type RelayLimits } from "./limits";

export interface RelaySettings extends GuardOptions {
    ports: readonly number[];
}

const PROBLEMS: Record<string, RelayProblem> = {
    [NOT_PUBLIC]: "not-public",
    [PROXY_REFUSED]: "proxy-refused",
    "outbound.proxy-setting": "proxy-setting",
};

const asRelayError = (thrown: unknown): RelayError =>
    thrown instanceof RelayError
        ? thrown
        : new RelayError((thrown instanceof DrydockError && PROBLEMS[thrown.code]) || "unreachable", thrown);

export class Relays {
    #open = 0;

    constructor(
        readonly settings: RelaySettings,
        private readonly limits: RelayLimits = RELAY_LIMITS,
        private readonly dial: typeof connectTo = connectTo,
    ) {}

    /** With limits of its own. */
    client(): Relay {
        const { limits, settings } = this;
        const [attempts, bytes] = [new Rate(limits.attempts), new Rate(limits.bytes)];
        let open = 0;
        /** A look-up holds a place too, so no queue grows without bound. */
        const takePlace = (): (() => void) => {
            if (open >= limits.connections || this.#open >= limits.allConnections) throw new RelayError("limit");
            open++;
            this.#open++;
            return () => void (open--, this.#open--);
        };
        const route = async (host: string, port: number, signal: AbortSignal): Promise<Route> => {
            await attempts.take(1, signal);
            return abortable(this.#route(host, port), signal);
        };
        return {
            ports: settings.ports,
            async lookUp(host) {
                const release = takePlace();
                await route(host, 443, AbortSignal.timeout(limits.connectTimeout))
                    .catch((thrown: unknown) => Promise.reject(asRelayError(thrown)))
                    .finally(release);
            },
            connect: async (host, port, ended) => {
                if (!settings.ports.includes(port)) throw new RelayError("port");
                const release = takePlace();
                try {
                    const signal = AbortSignal.any([ended, AbortSignal.timeout(limits.connectTimeout)]);
                    const socket = await this.dial(await route(host, port, signal), signal);
                    return this.#streamsOf(socket.once("close", release), bytes, ended);
                } catch (thrown) {
                    release();
                    throw asRelayError(thrown);
                }
            },
        };
    }

    async #route(host: string, port: number): Promise<Route> {
        try {
            return await publicRoute(host, port, this.settings);
        } catch (thrown) {
            const isUnresolved = !(thrown instanceof DrydockError) || thrown.cause !== undefined;
            throw isUnresolved && proxyFor(new URL(`https://${host}`)) ? new RelayError("proxy-only", thrown) : thrown;
        }
    }

    #streamsOf(socket: Socket, rate: Rate, ended: AbortSignal): Duplex {
        const reset = (): void => void socket.destroy();
        socket.allowHalfOpen = true;
        // the reader below gets the error
        socket.setNoDelay().setTimeout(this.limits.idleTimeout, reset).on("error", reset);
        socket.once("close", () => ended.removeEventListener("abort", reset));
        ended.addEventListener("abort", reset);
        if (ended.aborted) reset();
        const chunks = socket.iterator({ destroyOnReturn: false }) as AsyncIterator<Bytes, undefined>;
        return {
            readable: new ReadableStream<Bytes>(
                {
                    async pull(controller) {
                        const { value } = await chunks.next();
                        if (!value) return controller.close();
                        await rate.take(value.byteLength);
                        controller.enqueue(value);
                    },
                    cancel: reset,
                },
                { highWaterMark: 0 },
            ),
            writable: new WritableStream<Bytes>({
                async write(chunk) {
                    await rate.take(chunk.byteLength);
                    // A failed write is no error here. Either the reader reports it, or the host had sent everything, and
                    // a reset would discard what the slower guest has yet to read.
                    await new Promise(written => socket.write(chunk, written));
                },
                close: () => void socket.end(),
                abort: reset,
            }),
        };
    }
}
