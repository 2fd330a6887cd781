/** Which file of a mirror a package manager's request means. */
import { normalizedName } from "../package-indexes/python-index";
import type { Client } from "./answers";
import { pulledPath } from "./images";

export interface Wanted {
    path: string;
    type: string;
    client?: Client;
}

/** For Debian and Maven in a client's settings. */
const MIRROR_HOST = "mirror.lab";

const BINARY = "application/octet-stream";

/** For the hosts of the sandbox's own indexes. `path` is decoded. */
export function wantedOfIndex(hostname: string, path: string): Wanted | undefined {
    if (hostname === "node.lab") {
        const name = /^\/((?:@[^/]+\/)?[^/@-][^/]*)\/?$/.exec(path)?.[1];
        return name ? { path: `npm/${name}/index.json`, type: "application/json", client: "npm" } : tarball(path);
    }
    if (hostname === "go.lab" && /\/(@latest|@v\/[^/]+)$/.test(path))
        return { path: `go${path}`, type: BINARY, client: "go" };
    const [, name, file] = (hostname === "python.lab" && /^\/mirror\/([^/]+)\/([^/]+)$/.exec(path)) || [];
    return name ? { path: `pypi/${normalizedName(name)}/${file}`, type: BINARY } : undefined;
}

/**
 * For a host that the sandbox lacks. Lockfiles and default settings name many hosts for the same files, so the form of
 * the path decides. The host itself is never contacted.
 */
export function wantedOfAnyHost(hostname: string, path: string): Wanted | undefined {
    if (path.startsWith("/maven2/")) return { path: `maven/${path.slice("/maven2/".length)}`, type: BINARY };
    // other vendors have a /debian too, with other packages
    const isDebian = hostname === MIRROR_HOST || hostname.split(".").includes("debian");
    if (isDebian && /^\/debian(-security)?\/(dists|pool)\//.test(path)) return { path: `debian${path}`, type: BINARY };
    if (hostname.endsWith(".alpinelinux.org") && path.startsWith("/alpine/"))
        return { path: path.slice(1), type: BINARY };
    if (/(^|\.)(archive|security)\.ubuntu\.com$/.test(hostname) && /^\/ubuntu\/(dists|pool)\//.test(path))
        return { path: path.slice(1), type: BINARY };
    return tarball(path);
}

/** The path for which `withMirror` may ask. */
export function mirrorPathOf({ url }: Request, anyRegistry = false): string | undefined {
    const { hostname, pathname } = new URL(url);
    const path = decoded(pathname);
    if (path === undefined) return undefined;
    const project = hostname === "python.lab" ? /^\/simple\/([^/]+)\/$/.exec(path)?.[1] : undefined;
    if (project) return `pypi/${project}/index.json`;
    return (
        pulledPath(hostname, path, anyRegistry) ??
        (wantedOfIndex(hostname, path) ?? wantedOfAnyHost(hostname, path))?.path
    );
}

export function decoded(path: string): string | undefined {
    try {
        return decodeURIComponent(path);
    } catch {
        return undefined; // no package's name contains a bare percent sign
    }
}

/** "/@scope/name/-/name-1.0.0.tgz", behind any prefix. Some registries repeat the scope before the file's name. */
function tarball(path: string): Wanted | undefined {
    const [, scope = "", name, file] = /\/(@[^/]+\/)?([^/@]+)\/-\/(?:@[^/]+\/)?([^/]+\.tgz)$/.exec(path) ?? [];
    if (!name || !file?.startsWith(`${name}-`)) return undefined;
    return { path: `npm/${scope}${name}/${file.slice(name.length + 1)}`, type: BINARY, client: "npm" };
}
