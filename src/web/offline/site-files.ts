/** Fetches the site's files past the service worker, and checks them against site.json. */
import { abortable, within } from "../../shared/async/abort";
import { concatBytes, decodeText, toHex, type Bytes } from "../../shared/bytes/bytes";
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import { parseSiteFile, SITE_FILE, type SiteFile } from "../../hosting/site/site-file";
import { sha256 } from "../../machine/image/digest";
import { badFile, notOffered, unreachable } from "./errors";
import { DOWNLOAD_HEADER, urlOf } from "./paths";
import type { PlannedFile } from "./plan";

export type Fetch = (url: string, init: RequestInit) => Promise<Response>;

export interface Fetched {
    content: Bytes;
    headers: Headers;
}

/** Milliseconds. A server that has been silent for this long is gone. */
const SILENCE = 60_000;

/** Bytes of a file that site.json does not list: site.json itself takes 150 for each file. */
const LARGEST_UNLISTED = 32 << 20;

export class SiteFiles {
    constructor(
        private readonly site: URL,
        private readonly fetch: Fetch,
    ) {}

    /**
     * `bases`: earlier ones to list too; a static site lists all that it has. Rejects with "offline.unreachable",
     * "offline.not-offered" or "site.newer".
     */
    async list(bases: readonly string[], signal: AbortSignal): Promise<SiteFile> {
        const query = bases.length > 0 ? `?bases=${bases.map(encodeURIComponent).join(",")}` : "";
        try {
            const { content } = await this.#get(SITE_FILE, "no-cache", LARGEST_UNLISTED, signal, query);
            return parseSiteFile(decodeText(content));
        } catch (thrown) {
            const isAbsent = thrown instanceof DrydockError && /^(offline\.bad-file|site\.damaged)$/.test(thrown.code);
            throw isAbsent ? notOffered(thrown) : thrown;
        }
    }

    /** Size and hash of a file as it is now. */
    async describe(path: string, signal: AbortSignal): Promise<PlannedFile> {
        const { content } = await this.#get(path, "no-store", LARGEST_UNLISTED, signal);
        return { path, bytes: content.byteLength, sha256: toHex(await sha256(content)) };
    }

    /** Rejects with "offline.unreachable", or with "offline.bad-file" if a second attempt is wrong too. */
    async verified(file: PlannedFile, signal: AbortSignal): Promise<Fetched> {
        const attempt = async (cache: RequestCache): Promise<Fetched> => {
            const fetched = await this.#get(file.path, cache, file.bytes, signal);
            if (toHex(await sha256(fetched.content)) !== file.sha256) throw mismatch(file.path);
            return fetched;
        };
        try {
            // the HTTP cache probably has the snapshot; everything else would only be stored twice
            return await attempt(file.path.startsWith("vm/files/") ? "default" : "no-store");
        } catch (thrown) {
            if (!(thrown instanceof DrydockError)) throw thrown;
            return attempt("reload");
        }
    }

    async #get(path: string, cache: RequestCache, limit: number, outer: AbortSignal, query = ""): Promise<Fetched> {
        const ended = new AbortController();
        const signal = AbortSignal.any([outer, ended.signal]);
        const soon = <T>(step: Promise<T>): Promise<T> =>
            within(abortable(step, signal), SILENCE, path).catch((thrown: unknown) => {
                outer.throwIfAborted();
                throw unreachable(thrown);
            });
        try {
            const init = { cache, signal, priority: "low", headers: { [DOWNLOAD_HEADER]: "1" } } as const;
            const { ok, status, headers, body } = await soon(this.fetch(urlOf(this.site, path) + query, init));
            if (status >= 500 || status === 429) throw unreachable(new Error(`status ${status} for ${path}`));
            if (!ok)
                throw badFile(
                    msg("The download stopped, because {path} is not available (status {status}).", { path, status }),
                );
            const parts: Uint8Array[] = [];
            const reader = body?.getReader();
            for (let size = 0; reader;) {
                const { done, value } = await soon(reader.read());
                if (done) break;
                if ((size += value.byteLength) > limit) throw mismatch(path);
                parts.push(value);
            }
            return { content: concatBytes(parts), headers };
        } catch (thrown) {
            ended.abort(); // frees the connection
            throw thrown;
        }
    }
}

const mismatch = (path: string): DrydockError =>
    badFile(msg("The download stopped, because {path} differs from what the site lists.", { path }));
