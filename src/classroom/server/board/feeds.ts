/** The open feeds of boards. */
import type { ServerResponse } from "node:http";
import type { Writable } from "node:stream";
import { constants, createGzip } from "node:zlib";
import type { FeedMessage } from "../../api/feed";
import { LIMITS } from "../../api/limits";
import { writePieces } from "../http/respond";
import type { Viewer } from "./viewer";

/** Bytes that a board may lag behind. It is then disconnected, and gets a new snapshot when it returns. */
const BACKLOG = 4 << 20;

interface Feed {
    response: ServerResponse;
    /** The response, or what compresses into it. */
    body: Writable;
    viewer: Viewer;
    /** Changes that wait for the snapshot's end; undefined after it. */
    held: string | undefined;
}

function beginBody(response: ServerResponse): Writable {
    const takesGzip = /\bgzip\b/.test(response.req.headers["accept-encoding"] ?? "");
    response.writeHead(200, {
        "Content-Type": "application/x-ndjson",
        "X-Accel-Buffering": "no", // or nginx would buffer the feed
        ...(takesGzip && { "Content-Encoding": "gzip" }),
    });
    if (!takesGzip) return response;
    // each line must reach the board at once
    const gzip = createGzip({ flush: constants.Z_SYNC_FLUSH });
    gzip.on("error", () => response.destroy()).pipe(response);
    response.once("close", () => gzip.destroy());
    return gzip;
}

export class Feeds {
    readonly #feeds = new Set<Feed>();

    get isWatched(): boolean {
        return this.#feeds.size > 0;
    }

    /** `snapshot`: the pieces of the first line, made as they are sent. */
    async open(response: ServerResponse, viewer: Viewer, snapshot: Iterable<string>): Promise<void> {
        if (response.destroyed) return;
        if (this.#feeds.size >= LIMITS.feeds) this.#drop([...this.#feeds][0]!);
        const feed: Feed = { response, body: beginBody(response), viewer, held: "" };
        this.#feeds.add(feed);
        response.once("close", () => this.#feeds.delete(feed));
        await writePieces(feed.body, snapshot);
        feed.body.write(`\n${feed.held}`);
        feed.held = undefined;
    }

    /** `make` is called only if a board is open. */
    send(make: () => FeedMessage | undefined): void {
        const message = this.isWatched ? make() : undefined;
        if (!message) return;
        for (const feed of this.#feeds) {
            const shown = feed.viewer.message(message);
            if (!shown) continue;
            const line = `${JSON.stringify(shown)}\n`;
            if (!feed.viewer.isCurrent || (feed.held?.length ?? feed.body.writableLength) > BACKLOG) this.#drop(feed);
            else if (feed.held === undefined) feed.body.write(line);
            else feed.held += line;
        }
    }

    /** The boards reconnect, and start from a new snapshot. */
    dropAll(): void {
        for (const feed of this.#feeds) this.#drop(feed);
    }

    /** After students have changed sections. */
    dropRestricted(): void {
        for (const feed of this.#feeds) if (feed.viewer.isRestricted) this.#drop(feed);
    }

    #drop(feed: Feed): void {
        this.#feeds.delete(feed);
        feed.response.destroy();
    }
}
