import type { BlobSource } from "./blob-source";
import { mirrorHost } from "./hosts";
import { hasFamily } from "./image-families";

/**
 * A pull from another registry as a request to the hub, if a family lists the image or `bundle add` has added it.
 * The host becomes part of the repository's name, so that no image of Docker Hub's answers except as a stand-in.
 */
export async function asHubPull(
    { url, method, headers, signal }: Request,
    bundled: BlobSource,
): Promise<Request | undefined> {
    const { hostname, pathname } = new URL(url);
    const [, path, part] = /^\/v2\/(.+)\/((?:manifests|blobs)\/[^/]+)$/.exec(pathname) ?? [];
    if (path === undefined || (method !== "GET" && method !== "HEAD")) return undefined;
    const name = `${hostname}/${path}`;
    if (!hasFamily(name) && !(await bundled.repositories()).has(name)) return undefined;
    const passed = new Headers(headers);
    // after a refusal, the hub would wait for the engine to ask Docker Hub
    passed.delete("User-Agent");
    return new Request(`http://${mirrorHost}/v2/${name}/${part}`, { method, headers: passed, signal });
}
