/** `fetch` with this computer's proxy settings. Pass `redirect: "manual"`, so that each hop gets its own proxy setting. */
import { Agent, buildConnector, fetch, ProxyAgent, type Dispatcher, type RequestInit } from "undici";
import { connectTo, publicRoute, SLOW_LINE, type GuardOptions } from "./connect";
import { proxyFor } from "./proxy";

export type Fetch = (url: URL, init: RequestInit) => Promise<Response>;

/** Milliseconds. */
const CONNECT_TIMEOUT = 30_000;

const fetchWith = async (dispatcher: Dispatcher, url: URL, init: RequestInit): Promise<Response> =>
    (await fetch(url, { ...init, dispatcher })) as unknown as Response;

/** By the proxy's URL; "" for none. */
const dispatchers = new Map<string, Dispatcher>();

/** For a host that the operator has named, which may be private. */
export const fetchTrusted: Fetch = async (url, init) => {
    const uri = proxyFor(url)?.href ?? "";
    if (!dispatchers.has(uri))
        // a proxy allows CONNECT only to port 443, as a rule
        dispatchers.set(uri, uri ? new ProxyAgent({ uri, proxyTunnel: false }) : new Agent(SLOW_LINE));
    return fetchWith(dispatchers.get(uri)!, url, init);
};

/** For hosts that a guest has chosen. If the guard refuses one, the error's `cause` is that of `publicRoute`. */
export function publicFetch(options: GuardOptions = {}): Fetch {
    const startTls = buildConnector({});
    const dispatcher = new Agent({
        connect(target, done) {
            const isSecure = target.protocol === "https:";
            publicRoute(target.hostname, Number(target.port || (isSecure ? 443 : 80)), options)
                .then(route => connectTo(route, AbortSignal.timeout(CONNECT_TIMEOUT)))
                .then(
                    socket => (isSecure ? startTls({ ...target, httpSocket: socket }, done) : done(null, socket)),
                    (thrown: Error) => done(thrown, null),
                );
        },
    });
    return (url, init) => fetchWith(dispatcher, url, init);
}
