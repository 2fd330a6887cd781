/** This computer's proxy settings: HTTPS_PROXY, HTTP_PROXY, ALL_PROXY and NO_PROXY, in either case. */
import type { Socket } from "node:net";
import { unescape } from "node:querystring";
import { getProxyForUrl } from "proxy-from-env";
import { Client } from "undici";
import { isLoopbackHost } from "../../shared/domain/loopback";
import { DrydockError } from "../../shared/errors";

export const PROXY_REFUSED = "outbound.proxy-refused";

/** undefined: connect directly. Throws "outbound.proxy-setting". */
export function proxyFor(url: URL): URL | undefined {
    const found = isLoopbackHost(url.host) ? "" : getProxyForUrl(url.href);
    if (found === "") return undefined;
    // to a setting without a scheme the library adds the request's, where curl and git take http
    const setting = Object.values(process.env).includes(found) ? found : found.replace(/^https:/, "http:");
    // the setting may hold a password, so the error does not repeat it
    if (!/^https?:/i.test(setting) || !URL.canParse(setting))
        throw new DrydockError(
            "outbound.proxy-setting",
            "This computer's proxy setting is not an http or https URL.",
            "Correct HTTPS_PROXY, HTTP_PROXY or ALL_PROXY, and start Drydock again.",
        );
    return new URL(setting);
}

export function proxyHeaders({ username, password }: URL): Record<string, string> {
    const login = Buffer.from(`${unescape(username)}:${unescape(password)}`).toString("base64");
    return username ? { "proxy-authorization": `Basic ${login}` } : {};
}

/** `authority`: host and port. Rejects with `PROXY_REFUSED` if the proxy's rules forbid it. */
export async function tunnel(proxy: URL, authority: string, signal?: AbortSignal): Promise<Socket> {
    const client = new Client(proxy.origin);
    try {
        const headers = { host: authority, ...proxyHeaders(proxy) };
        const { statusCode, socket } = await client.connect({ path: authority, headers, signal });
        if (statusCode === 200) return socket as Socket;
        socket.on("error", () => undefined).destroy();
        const problem = `The proxy responded with status ${statusCode}.`;
        throw statusCode < 500 ? new DrydockError(PROXY_REFUSED, problem, "Ask whoever runs it.") : new Error(problem);
    } finally {
        void client.destroy();
    }
}
