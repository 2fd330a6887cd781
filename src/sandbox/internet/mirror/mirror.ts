/** What the sandbox's internet needs of a mirror (docs/reference/mirror.md). */
import type { Bytes } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";

/** Below the page's address. */
export const MIRROR_PATH = "mirror/";

/** Container registries besides Docker Hub. Their files are below "images/<host>/": no account on Docker Hub has a dot. */
export const OTHER_REGISTRIES = ["ghcr.io", "quay.io", "registry.k8s.io", "gcr.io", "mcr.microsoft.com"] as const;
export type OtherRegistry = (typeof OTHER_REGISTRIES)[number];

export const isOtherRegistry = (host: string | undefined): host is OtherRegistry =>
    OTHER_REGISTRIES.some(one => one === host);

/** The name of any registry, as Docker tells it from an account on Docker Hub. */
export type RegistryHost = `${string}.${string}`;

export const isRegistryHost = (name: string | undefined): name is RegistryHost => name?.includes(".") ?? false;

/** The code of the error for an upstream's status 429. */
export const RATE_LIMITED = "mirror.rate-limited";

/**
 * Files by path, such as "npm/express/4.21.2.tgz". The path alone decides the content: there is no query, header or
 * second method. So a `Bundle` with the files that a mirror once gave is a mirror too.
 */
export interface Mirror {
    /** Rejects with "internet.missing" if there is no such file, and with another DrydockError if it cannot be had. */
    open(path: string, signal?: AbortSignal): Promise<MirrorFile>;
}

export interface MirrorFile {
    /** undefined if a proxy on the way has compressed it. */
    bytes: number | undefined;
    body: ReadableStream<Bytes>;
}

/** An entry of "pypi/<name>/index.json", which is a list of them. */
export interface MirroredPythonFile {
    filename: string;
    sha256: string;
    requiresPython?: string | undefined;
    metadataSha256?: string | undefined;
    /** The reason, which may be empty. */
    yanked?: string | undefined;
}

export const notMirrored = (message: string): DrydockError =>
    new DrydockError("internet.missing", message, msg("Check the name and the version."));

export const isMissing = (thrown: unknown): boolean =>
    thrown instanceof DrydockError && thrown.code === "internet.missing";
