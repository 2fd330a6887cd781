/** A pull-through cache for packages and images (docs/reference/mirror.md). */
import { setMaxListeners } from "node:events";
import { open } from "node:fs/promises";
import { asDrydockError, messageOf } from "../../shared/errors";
import { webStream } from "../../shared/node/file-serving/web-stream";
import {
    isMissing,
    isRegistryHost,
    notMirrored,
    type Mirror,
    type RegistryHost,
} from "../../sandbox/internet/mirror/mirror";
import type { Fetch } from "../outbound/fetch";
import { debian } from "./kinds/debian";
import { go } from "./kinds/go";
import { images } from "./kinds/images";
import { maven } from "./kinds/maven";
import { npm } from "./kinds/npm";
import { pypi } from "./kinds/pypi";
import { alpine, ubuntu } from "./kinds/signed-archives";
import { noSuchFile, Source, type Resolver } from "./source";
import { FileStore } from "./store";
import { isImageKind, KINDS, UpstreamClient, type Kind, type Upstream } from "./upstream";

export interface PullThroughOptions {
    /** A function is called when a kind is first asked for. */
    upstreams: Partial<Record<Kind, Upstream>> | ((kind: Kind) => Promise<Upstream | undefined>);
    /** Reaches the registries that are no kind, and must refuse private addresses. Without it, they are not mirrored. */
    anyRegistry?: Fetch | undefined;
    /** The cache's folder, and its limit in bytes. */
    folder: string;
    limit: number;
    /** For the terminal of whoever runs the server. Unlike the errors, it may name addresses. */
    tell(text: string): void;
    now?: () => number;
}

export interface PullThrough extends Mirror {
    /** The same as `open`, as a file on disk. */
    file(path: string): Promise<string>;
    /** Cancels the downloads. */
    close(): void;
}

const packageKinds = { npm, pypi, go, maven, debian, "debian-security": debian, alpine, ubuntu };

const resolverOf = (kind: Kind, source: Source): Resolver => (isImageKind(kind) ? images : packageKinds[kind])(source);

const noUpstream =
    (name: string): Resolver =>
    () =>
        Promise.reject(notMirrored(`This server's mirror has no ${name} upstream.`));

/** No real path comes near it. */
const LONGEST_PATH = 1000;

export async function openPullThrough(options: PullThroughOptions): Promise<PullThrough> {
    const store = await FileStore.open(options.folder, options.limit, options.now);
    const closed = new AbortController();
    setMaxListeners(0, closed.signal); // one for each download
    const resolvers = new Map<Kind, Promise<Resolver>>();
    const sourceOf = (kind: Kind | RegistryHost, upstream: Upstream): Source =>
        new Source(new UpstreamClient(kind, upstream, closed.signal, text => options.tell(text)), store);

    async function openKind(kind: Kind): Promise<Resolver> {
        const { upstreams } = options;
        const upstream = typeof upstreams === "function" ? await upstreams(kind) : upstreams[kind];
        return upstream ? resolverOf(kind, sourceOf(kind, upstream)) : noUpstream(kind);
    }

    /** Not kept in `resolvers`: a guest can name any number of hosts. */
    function openRegistry(host: RegistryHost): Resolver {
        const [url, guardedFetch] = [`https://${host}/`, options.anyRegistry];
        const isHost = /^[a-z0-9.-]+$/.test(host) && URL.canParse(url);
        return guardedFetch && isHost ? images(sourceOf(host, { url, guardedFetch })) : noUpstream(host);
    }

    async function resolverFor(name: string | undefined, isRegistry: boolean): Promise<Resolver> {
        const kind = KINDS.find(one => one === name);
        if (kind && !resolvers.has(kind)) resolvers.set(kind, openKind(kind));
        if (kind) return resolvers.get(kind)!;
        if (isRegistry && isRegistryHost(name)) return openRegistry(name);
        throw noSuchFile();
    }

    const file = async (path: string): Promise<string> => {
        const all = path.split("/");
        // frozen projects have stored these paths, whose second part is the kind
        const isNested = /^debian\/debian(-security)?\//.test(path) || (all[0] === "images" && isRegistryHost(all[1]));
        const [name, ...parts] = isNested ? all.slice(1) : all;
        // no path may leave the upstream's folder, whatever its kind accepts
        const isPlain = parts.every(part => /^[\w@:!.+~-]+$/.test(part) && !/^\.+$/.test(part));
        if (!isPlain || path.length > LONGEST_PATH) throw noSuchFile();
        try {
            const resolve = await resolverFor(name, all[0] === "images");
            return await resolve(parts.join("/"));
        } catch (thrown) {
            const error = asDrydockError(
                thrown,
                "mirror.failed",
                "The mirror failed.",
                "Its server's terminal says why.",
            );
            if (!isMissing(error) && !closed.signal.aborted)
                options.tell(`Mirror: ${path}: ${error.message}${causesOf(error)}`);
            throw error;
        }
    };

    return {
        file,
        async open(path) {
            const handle = await open(await file(path));
            const { size } = await handle.stat();
            return { bytes: size, body: webStream(handle.createReadStream()) };
        },
        close: () => closed.abort(),
    };
}

const causesOf = ({ cause }: Error): string =>
    cause === undefined ? "" : ` (${messageOf(cause)})${cause instanceof Error ? causesOf(cause) : ""}`;
