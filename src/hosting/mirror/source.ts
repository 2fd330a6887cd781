/** One upstream together with the store: what each kind of package is written against. */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { readFile } from "node:fs/promises";
import * as v from "valibot";
import { DrydockError } from "../../shared/errors";
import { notMirrored } from "../../sandbox/internet/mirror/mirror";
import type { Content, FileStore, MakeContent } from "./store";
import type { RequestOptions, UpstreamClient } from "./upstream";

/** From a path below the kind's name to a file in the store. */
export type Resolver = (path: string) => Promise<string>;

/** Milliseconds for which a list of versions or a tag is reused: a room asks for the same ones within minutes. */
const FRESH = 5 * 60_000;

export class Source {
    constructor(
        readonly client: UpstreamClient,
        private readonly store: FileStore,
    ) {}

    /** A file that never changes. */
    fixed(key: string, content: () => Promise<Content>): Promise<string> {
        return this.store.keep(`${this.client.upstream.url} ${key}`, Number.POSITIVE_INFINITY, content);
    }

    /** A file that may change. */
    changing(key: string, content: MakeContent): Promise<string> {
        return this.store.keep(`${this.client.upstream.url} ${key}`, FRESH, content);
    }

    /** A list that may change, stored as JSON. */
    list(key: string, make: () => Promise<unknown>): Promise<string> {
        return this.changing(key, async () => textContent(JSON.stringify(await make())));
    }

    async readList<T>(key: string, make: () => Promise<T>): Promise<T> {
        return JSON.parse(await readFile(await this.list(key, make), "utf8")) as T;
    }

    /** `hex`: the hash that the upstream's list states. */
    async verified(
        address: string,
        algorithm: string,
        hex: string,
        accept?: string,
        options?: RequestOptions,
    ): Promise<Content> {
        const { body, headers } = await this.client.get(address, accept, options);
        return {
            body,
            bytes: Number(headers.get("Content-Length")),
            check: async file => mustMatch(await hashOf(createReadStream(file), algorithm), hex),
        };
    }

    parse<S extends v.GenericSchema>(schema: S, json: string): v.InferOutput<S> {
        try {
            return v.parse(schema, JSON.parse(json));
        } catch (thrown) {
            throw this.client.unreadable(thrown);
        }
    }
}

export const textContent = (text: string): Content => ({ body: [Buffer.from(text)] });

export async function hashOf(content: AsyncIterable<Uint8Array>, algorithm: string): Promise<string> {
    const hash = createHash(algorithm);
    for await (const chunk of content) hash.update(chunk);
    return hash.digest("hex");
}

export function mustMatch(found: string, stated: string): void {
    if (found === stated) return;
    throw new DrydockError(
        "mirror.wrong-hash",
        "The mirror discarded this file, because it does not have the hash that its upstream states.",
        "Try again.",
        { cause: new Error(`stated ${stated}, found ${found}`) },
    );
}

export const noSuchFile = (): DrydockError => notMirrored("The mirror has no such file.");
