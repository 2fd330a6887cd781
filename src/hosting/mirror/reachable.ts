/** Tells a missing network from a slow upstream, so that the catalogue can answer in its place within three seconds. */
import { once } from "node:events";
import { connect } from "node:net";
import { delay } from "../../shared/async/abort";
import { SLOW_LINE } from "../outbound/connect";
import { proxyFor } from "../outbound/proxy";

/** Milliseconds: for a response, before a connection is tried; for that connection; for which its failure stands. */
const [GRACE, CONNECT_TIMEOUT, RETRY_AFTER] = [300, 2500, 15_000];

export class Reachability {
    #failure: { error: unknown; until: number } | undefined;

    /** As `request`, but rejects as soon as the URL's host, or its proxy, turns out not to accept connections. */
    async guard<T>(url: URL, request: () => Promise<T>): Promise<T> {
        if (this.#failure && Date.now() < this.#failure.until) throw this.#failure.error;
        const answered = new AbortController();
        const target = proxyFor(url) ?? url;
        const response = request();
        const probe = this.#probe(target, answered.signal).then(() => response);
        return Promise.race([response, probe]).finally(() => answered.abort());
    }

    async #probe({ hostname, port, protocol }: URL, answered: AbortSignal): Promise<void> {
        await delay(GRACE, answered);
        const socket = connect({
            ...SLOW_LINE,
            host: hostname.replace(/^\[|\]$/g, ""),
            port: Number(port || (protocol === "https:" ? 443 : 80)),
        });
        try {
            await once(socket, "connect", { signal: AbortSignal.timeout(CONNECT_TIMEOUT) });
        } catch (error) {
            if (!answered.aborted) this.#failure = { error, until: Date.now() + RETRY_AFTER };
            throw error;
        } finally {
            socket.destroy();
        }
    }
}
