/** Reads a published site, from a folder or over HTTP. */
import { open, realpath } from "node:fs/promises";
import { join, sep } from "node:path";
import { unescape } from "node:querystring";
import { DrydockError, messageOf } from "../../../shared/errors";
import { callerPath } from "../../../shared/node/caller-path";

export interface SiteSource {
    /** The folder or the address, without credentials. */
    name: string;
    /** `path` as site.json has it. Fails with "image.file-missing", "image.unsafe-path" or "image.unreachable". */
    read(path: string, signal: AbortSignal): AsyncIterable<Uint8Array>;
}

/** Milliseconds without a byte after which a request counts as failed. */
const SILENCE = 30_000;

export const isAddress = (typed: string): boolean => /^https?:\/\//i.test(typed);

/** Throws "image.bad-address". */
export const openSource = (typed: string, silence = SILENCE): SiteSource =>
    isAddress(typed) ? httpSource(typed, silence) : folderSource(callerPath(typed));

const missing = (name: string, path: string): DrydockError =>
    new DrydockError(
        "image.file-missing",
        `${name} has no file ${path}.`,
        "Name a site that `npm run drydock -- site` wrote. If it is one, have it uploaded or copied again.",
    );

const unreachable = (name: string, path: string, why: string): DrydockError =>
    new DrydockError(
        "image.unreachable",
        `Could not read ${path} from ${name}: ${why}.`,
        "Run the command again: it continues where it stopped.",
    );

function folderSource(folder: string): SiteSource {
    return {
        name: folder,
        async *read(path, signal) {
            try {
                const file = await realpath(join(folder, path));
                // the root of a drive ends in its separator already
                if (!file.startsWith(join(await realpath(folder), sep)))
                    throw new DrydockError(
                        "image.unsafe-path",
                        `${path} is a link that leads out of ${folder}.`,
                        "Use a copy of the site that holds the files themselves.",
                    );
                for await (const chunk of (await open(file)).createReadStream() as AsyncIterable<Buffer>) {
                    signal.throwIfAborted();
                    yield chunk;
                }
            } catch (thrown) {
                signal.throwIfAborted();
                if (thrown instanceof DrydockError) throw thrown;
                const { code } = thrown as NodeJS.ErrnoException;
                throw code === "ENOENT" || code === "ENOTDIR"
                    ? missing(folder, path)
                    : unreachable(folder, path, messageOf(thrown));
            }
        },
    };
}

function httpSource(typed: string, silence: number): SiteSource {
    if (!URL.canParse(typed))
        throw new DrydockError(
            "image.bad-address",
            `${typed.replace(/\/\/.*@/s, "//")} is not an address.`,
            "Copy it from the browser. In a password, write / as %2F, ? as %3F and # as %23.",
        );
    const base = new URL(typed);
    // people copy the address of a lesson from their browser
    base.pathname = base.pathname.replace(/\/(index\.html|site\.json)$/, "").replace(/\/?$/, "/");
    // not decodeURIComponent, which throws on a password's bare "%"
    const login = `${unescape(base.username)}:${unescape(base.password)}`;
    const headers = login === ":" ? undefined : { Authorization: `Basic ${Buffer.from(login).toString("base64")}` };
    base.username = base.password = base.search = base.hash = "";
    return {
        name: base.href,
        async *read(path, signal) {
            const stop = new AbortController();
            const timer = setTimeout(() => stop.abort(new Error(`no response for ${silence / 1000} s`)), silence);
            try {
                const address = new URL(path.split("/").map(encodeURIComponent).join("/"), base);
                const response = await fetch(address, { headers, signal: AbortSignal.any([signal, stop.signal]) });
                if (response.status === 404) throw missing(base.href, path);
                if (!response.ok) throw new Error(`status ${response.status}`);
                for await (const chunk of (response.body ?? []) as AsyncIterable<Uint8Array>) {
                    timer.refresh();
                    yield chunk;
                }
            } catch (thrown) {
                signal.throwIfAborted();
                if (thrown instanceof DrydockError) throw thrown;
                // fetch says only "fetch failed"
                throw unreachable(base.href, path, messageOf((thrown as Error).cause ?? thrown));
            } finally {
                clearTimeout(timer);
                stop.abort();
            }
        },
    };
}
