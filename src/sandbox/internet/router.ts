/**
 * The sandbox's internet: which handler answers which host. Every name resolves in the guest, so every host gets an
 * answer. The answer for an unknown host lists the hosts that exist.
 */
import { adviceFor, RUN_AGAIN } from "../../shared/advice";
import { absentHost } from "./absent-host";
import type { Hono } from "hono";
import { asDrydockError, DrydockError, messageOf } from "../../shared/errors";
import { ownPythonHost } from "./own-host";
import type { Readable } from "../../shared/state/store";
import { msg } from "../../shared/i18n/message";
import { condaLab } from "./package-indexes/conda-lab";
import { debianLab } from "./package-indexes/debian-lab";
import { withDefaultIndexes } from "./default-indexes/with-default-indexes";
import { installerHost, installerScript } from "./docker-installer";
import { goLab } from "./package-indexes/go-lab";
import type { BlobSource } from "./hub/blob-source";
import { bundledSource } from "./hub/bundled-source";
import { blobHost, hubHosts } from "./hub/hosts";
import type { HubOptions } from "./hub/hub";
import { asHubPull } from "./hub/other-registries";
import { memoryStorage, type HubStorage } from "./hub/storage/storage";
import type { Bundle, IndexEnv, Internet } from "./internet";
import { nodeLab } from "./package-indexes/node-lab";
import { cannotBuild, waitingForIndexes, type BuildPack } from "./packs/unbuilt";
import { pythonLab } from "./package-indexes/python-lab";
import { untold } from "./request-events";

interface Host {
    what: string;
    open(bundle: Bundle): Hono<IndexEnv>;
}

/** Each host has a file of its own. */
const hosts: Record<string, Host> = {
    "python.lab": { what: "Python packages for pip (index at http://python.lab/simple/)", open: pythonLab },
    "debian.lab": { what: "Debian packages for apt (list at http://debian.lab/)", open: debianLab },
    "node.lab": { what: "JavaScript packages for npm (list at http://node.lab/)", open: nodeLab },
    "go.lab": { what: "Go modules for go get (list at http://go.lab/)", open: goLab },
    "conda.lab": { what: "conda packages for micromamba (list at http://conda.lab/)", open: condaLab },
};

/** The bundle's images and packages. It holds nothing of a guest, so guests can share it and its parsed indexes. */
export interface BundledSites {
    /** By host. */
    indexes: ReadonlyMap<string, Hono<IndexEnv>>;
    images: BlobSource;
}

export interface SiteOptions {
    /** Called for a request that needs a pack which the bundle lacks. Such requests fail unless given. */
    buildPack?: BuildPack;
    /** Called with what went wrong inside; the guest gets an answer even so. */
    report?: (error: DrydockError) => void;
}

export interface RouteOptions extends Pick<HubOptions, "onServer" | "beforeHashing" | "report"> {
    /** Where pushed images are stored; called on the first request to Docker Hub. In memory unless given. */
    hubStorage?: () => Promise<HubStorage>;
    /** Whether images and versions of packages may answer in the place of those that are not here. Off unless given. */
    standIns?: Readable<boolean>;
}

export type InternetOptions = SiteOptions & RouteOptions;

/** For a single guest. */
export function createInternet(bundle: Bundle, options: InternetOptions = {}): Internet {
    return withDefaultIndexes(routeInternet(bundledSites(bundle, options), options));
}

export function bundledSites(bundle: Bundle, { buildPack = cannotBuild, report }: SiteOptions): BundledSites {
    const indexes = new Map<string, Hono<IndexEnv>>();
    for (const [host, { open }] of Object.entries(hosts)) {
        const app = open(waitingForIndexes(bundle, buildPack));
        app.onError(thrown => {
            // apt and npm do not show the response's text
            if (thrown instanceof DrydockError && thrown.code.startsWith("pack.")) report?.(thrown);
            return failure(host, thrown);
        });
        app.notFound(({ req }) => text(404, `${host} (in this sandbox) has no ${req.path}.\n${offer()}`));
        indexes.set(host, app);
    }
    return { indexes, images: bundledSource(bundle, "internet/hub", buildPack) };
}

/** Answers by host, http and https alike. */
export function routeInternet({ indexes, images }: BundledSites, options: RouteOptions): Internet {
    const { standIns } = options;
    const sites = new Map<string, Internet>();
    for (const [host, app] of indexes)
        sites.set(host, async (request, tell = untold) =>
            app.fetch(request, { tell, standIns: standIns?.state ?? false }),
        );
    sites.set(ownPythonHost, sites.get("python.lab")!);
    sites.set(installerHost, async () => text(200, installerScript));
    const hub = lazyHub(images, options);
    for (const host of hubHosts) sites.set(host, hub);
    return async (request, tell = untold) => {
        const { hostname, pathname } = new URL(request.url);
        const site = sites.get(hostname);
        if (site) return site(request, tell);
        const pull = await asHubPull(request, images);
        if (pull) return hub(pull, tell);
        // a pip without our settings asks its usual index; another program may want a page of that name
        const wantsIndex = request.headers.get("Accept")?.includes("vnd.pypi.simple") ?? false;
        if (wantsIndex && pathname.startsWith("/simple/"))
            return Response.redirect(`https://python.lab${pathname}`, 302);
        tell({ kind: "unknown-host" });
        // a lockfile names the registry of the computer that wrote it
        const tarball = /(\/@[^/]+)?\/[^/@]+\/-\/[^/]+\.tgz$/.exec(pathname)?.[0];
        if (tarball && /^(npm|yarn|pnpm)\//.test(request.headers.get("User-Agent") ?? ""))
            return Response.redirect(`http://node.lab${tarball}`, 302);
        return absentHost(request, offer());
    };
}

/** Opening a lesson does not wait for its code. If the storage fails to open, the next request tries again. */
function lazyHub(source: BlobSource, { hubStorage = async () => memoryStorage(), ...options }: RouteOptions): Internet {
    let opened: Promise<Internet> | undefined;
    return async (request, tell) => {
        try {
            opened ??= Promise.all([import("./hub/hub"), hubStorage()]).then(([{ createHub }, storage]) =>
                createHub({ ...options, source, storage, blobOrigin: `http://${blobHost}` }),
            );
            return await (
                await opened
            )(request, tell);
        } catch (thrown) {
            opened = undefined;
            options.report?.(
                asDrydockError(
                    thrown,
                    "internet.hub-closed",
                    msg("Docker Hub in this sandbox could not open its storage."),
                    adviceFor({
                        page: msg("Try again. If that does not help, reload the page."),
                        commandLine: RUN_AGAIN,
                    }),
                ),
            );
            return failure(new URL(request.url).hostname, thrown);
        }
    };
}

const offer = (): string =>
    [
        "Available in this sandbox:",
        ...Object.entries(hosts).map(([host, { what }]) => `  ${host}  ${what}`),
        "  docker.io  Docker Hub, for docker pull, push, login and search",
    ].join("\n");

function failure(hostname: string, thrown: unknown): Response {
    const words = thrown instanceof DrydockError ? `${thrown.message} ${thrown.advice}` : messageOf(thrown);
    return text(500, `${hostname} (in this sandbox) failed: ${words}`);
}

function text(status: number, body: string): Response {
    return new Response(`${body}\n`, {
        status,
        headers: { "Content-Type": "text/plain; charset=utf-8" },
    });
}
