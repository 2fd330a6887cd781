/** How the Cluster panel asks the program in a container for its state. Kinds of cluster provide such probes. */
import type { ByteReader } from "../bytes/byte-reader";
import type { Bytes } from "../bytes/bytes";

/** A container with the program in it. */
export interface Answering<Answer> {
    container: string;
    /**
     * Since when it does not answer, milliseconds since 1970; undefined if it does, and while it may only be slow, as all
     * programs of a busy machine are.
     */
    silent: number | undefined;
    /** Whether it answered when it was asked last. If not, `answer` may be out of date. */
    current: boolean;
    /** What it answered last. */
    answer: Answer;
}

/** GET of one path, or POST with a `body`; resolves to the parsed JSON. */
export type Get = (path: string, body?: string) => Promise<unknown>;

/** For a program that does not speak HTTP: sends a request on a new connection, and has the response read. */
export type Send = <T>(
    request: Bytes,
    read: (response: ByteReader, sendNext: (request: Bytes) => Promise<void>) => Promise<T>,
) => Promise<T>;

export interface Program<Answer> {
    port: number;
    /** Whether a container with this command and image should have it. No other container gets requests that it does not expect. */
    isStartedBy(command: string, image: string): boolean;
    /**
     * `last`: what the same process answered before; `all`: something may have changed that it does not tell. Rejects
     * if something else is on the port.
     */
    ask(get: Get, last: Answer | undefined, all: boolean, send: Send): Promise<Answer>;
}
