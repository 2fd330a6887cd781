/**
 * Responds to requests for the site's files. The server comes first for every name whose content can change, so an update
 * shows at the next load, and so does another program on the same port. Downloads take over when it does not respond.
 */
import { delay } from "../../../shared/async/abort";
import type { FileStore } from "../file-store";
import { isImmutable } from "../paths";
import { allFiles } from "../plan";
import type { Records } from "../records";

/** Milliseconds to wait for a server before a downloaded copy is used: a dead Wi-Fi never refuses a connection. */
const PATIENCE = 4_000;

/** Milliseconds for which downloads then come first, so that a page load does not wait once for each file. */
const SILENT_FOR = 20_000;

/** A proxy in front of a server that is down. */
const GATEWAY_ERRORS = [502, 503, 504];

export class Responder {
    #silentUntil = 0;

    constructor(
        private readonly store: FileStore,
        private readonly records: Records,
        private readonly fetch: (request: Request) => Promise<Response>,
    ) {}

    /** Rejects as `fetch` does if neither the server nor a download has the file. */
    async respond(request: Request, path: string): Promise<Response> {
        // "reload": the VM has found its copy damaged
        const stored =
            isImmutable(path) && request.cache !== "reload" && (await this.#safely(this.store.get(request.url)));
        if (stored) return stored;
        const timer = new AbortController();
        const network = this.fetch(request);
        const fromServer = network.then(
            async response => {
                this.#silentUntil = 0;
                const isPruned = response.status === 404 && path.startsWith("vm/bases/");
                if (!isPruned && !GATEWAY_ERRORS.includes(response.status)) return response;
                return (await this.#downloaded(path)) ?? response;
            },
            async () => (await this.#downloaded(path)) ?? network,
        );
        const wasSilent = performance.now() < this.#silentUntil;
        const fromDownload = delay(wasSilent ? 0 : PATIENCE, timer.signal).then(async () => {
            const copy = await this.#downloaded(path);
            if (copy && !wasSilent && !timer.signal.aborted) this.#silentUntil = performance.now() + SILENT_FOR;
            return copy ?? fromServer;
        });
        try {
            return await Promise.race([fromServer, fromDownload]);
        } finally {
            timer.abort();
        }
    }

    #downloaded(path: string): Promise<Response | undefined> {
        const find = async (): Promise<Response | undefined> => {
            const file = allFiles(await this.records.read("ready")).find(one => one.path === path);
            return file && this.store.get(this.store.keyOf(file));
        };
        return this.#safely(find());
    }

    /** A storage that fails must not keep a request from the server. */
    #safely(lookup: Promise<Response | undefined>): Promise<Response | undefined> {
        return lookup.catch((thrown: unknown) => void console.warn("The downloads cannot be read.", thrown));
    }
}
