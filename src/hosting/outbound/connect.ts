/** TCP connections to hosts that a guest chooses, directly or through this computer's proxy. */
import { once } from "node:events";
import { connect, isIP, isIPv6, type Socket } from "node:net";
import { abortable } from "../../shared/async/abort";
import { notPublic, publicAddresses, type LookUp } from "./public-address";
import { proxyFor, tunnel } from "./proxy";

/** Node gives each of a host's addresses 250 ms, which a slow line cannot meet (nodejs/node#54359). */
export const SLOW_LINE = { autoSelectFamily: true, autoSelectFamilyAttemptTimeout: 1_500 };

export interface GuardOptions {
    lookUp?: LookUp | undefined;
    /** The proxy gets names in place of checked addresses, so it is the one that must refuse private hosts. */
    trustsProxy?: boolean | undefined;
}

/** Where a connection goes. `addresses`: checked ones, or else the name for a trusted proxy. */
export interface Route {
    proxy: URL | undefined;
    addresses: string[];
    port: number;
}

const authorityOf = (host: string, port: number): string => `${isIPv6(host) ? `[${host}]` : host}:${port}`;

/** `host`: a name or an IP address, without brackets. Connects to nothing. Rejects as `publicAddresses` and `proxyFor` do. */
export async function publicRoute(host: string, port: number, options: GuardOptions = {}): Promise<Route> {
    const address = `${port === 80 ? "http" : "https"}://${authorityOf(host, port)}`;
    if (!(isIP(host) || /^[\w.-]{1,253}$/.test(host)) || !URL.canParse(address)) throw notPublic(host);
    // a URL has one notation for 0x7f.1, 2130706433 and 127.0.0.1
    const url = new URL(address);
    const name = url.hostname.replace(/^\[|\]$|\.$/g, "");
    if (!isIP(name) && (!name.includes(".") || /\.(localhost|local|internal)$/.test(name))) throw notPublic(host);
    const proxy = proxyFor(url);
    const isProxyResolved = proxy && options.trustsProxy && !isIP(name);
    return { proxy, port, addresses: isProxyResolved ? [name] : await publicAddresses(name, options.lookUp) };
}

/** `signal` cancels only the attempt. Rejects as `tunnel` does, or with the socket's error. */
export async function connectTo({ proxy, addresses, port }: Route, signal?: AbortSignal): Promise<Socket> {
    if (proxy) return tunnel(proxy, authorityOf(addresses[0]!, port), signal);
    const checked = addresses.map(address => ({ address, family: isIP(address) }));
    // Node tries several addresses only for a name, and takes them from `lookup`
    const socket = connect({
        ...SLOW_LINE,
        host: "checked.invalid",
        port,
        lookup: (_, __, done) => setImmediate(done, null, checked),
    });
    try {
        await abortable(once(socket, "connect"), signal);
        return socket;
    } catch (thrown) {
        socket.destroy();
        throw thrown;
    }
}
