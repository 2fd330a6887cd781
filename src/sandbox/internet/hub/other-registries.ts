import { mirrorHost } from "./hosts";
import { hasFamily } from "./image-families";

/**
 * A pull from another registry as a request to the hub, if a family lists the image. The host becomes part of the
 * repository's name, so that no bundled image answers except as a stand-in.
 */
export function asHubPull({ url, method, headers, signal }: Request): Request | undefined {
    const { hostname, pathname } = new URL(url);
    const [, path, part] = /^\/v2\/(.+)\/((?:manifests|blobs)\/[^/]+)$/.exec(pathname) ?? [];
    if (path === undefined || (method !== "GET" && method !== "HEAD")) return undefined;
    if (!hasFamily(`${hostname}/${path}`)) return undefined;
    const passed = new Headers(headers);
    // after a refusal, the hub would wait for the engine to ask Docker Hub
    passed.delete("User-Agent");
    return new Request(`http://${mirrorHost}/v2/${hostname}/${path}/${part}`, { method, headers: passed, signal });
}
