/** Downloads an image's missing layers, and puts them into the engine's store. */
import * as v from "valibot";
import type { Agent } from "../../machine/agent/agent";
import { chainIdOf, hexDigestOf, type NewLayer } from "../../machine/docker/layer-store";
import type { Staging } from "../../machine/machine";
import { oneAtATime } from "../../shared/async/exclusively";
import { decodeText, readAll, type Bytes } from "../../shared/bytes/bytes";
import { longestManifest } from "../internet/hub/manifest";
import type { ToldPart } from "../internet/request-events";
import { decompress } from "./decompress";
import { addLayer, imageFileOf, resetWork, storedLayers } from "./guest-store";
import { StagedFile } from "./staged-file";
import { unpackLayer } from "./unpack-layer";

/** Compressed. The engine unpacks less in a few seconds, and shows its usual progress. */
const LEAST_BYTES = 4 << 20;

/** As in the engine. */
const MOST_LAYERS = 125;

/** Beside the one that is being read. Each takes one of a browser's six connections to the server. */
const DOWNLOADS_AHEAD = 2;

const configSchema = v.pipe(
    v.string(),
    v.parseJson(),
    v.object({ rootfs: v.object({ diff_ids: v.array(v.pipe(v.string(), v.regex(/^sha256:[0-9a-f]{64}$/))) }) }),
);

export interface PulledImage {
    config: ToldPart;
    layers: readonly ToldPart[];
    openBlob(digest: string, signal: AbortSignal): Promise<ReadableStream<Bytes>>;
}

type Layer = ToldPart & { diffId: string };

const isSmall = (layers: readonly ToldPart[]): boolean => layers.reduce((sum, { size }) => sum + size, 0) < LEAST_BYTES;

export class ImageUnpacker {
    readonly #exclusively = oneAtATime();
    /** Digests of blobs that the engine may be unpacking. It would fail if their layers appeared meanwhile. */
    readonly #leftToEngine = new Set<string>();

    constructor(
        private readonly agent: Agent,
        private readonly staging: Staging,
    ) {}

    /** Resolves to how many layers it has added. Never rejects: the engine pulls the others itself, and reports what is wrong. */
    unpack(image: PulledImage, signal: AbortSignal): Promise<number> {
        return this.#exclusively(async () => {
            const ended = new AbortController();
            const progress = { stored: 0, added: 0 };
            await this.#unpack(image, progress, AbortSignal.any([signal, ended.signal])).catch((thrown: unknown) => {
                if (!signal.aborted) console.warn("The engine unpacks an image itself.", thrown);
            });
            ended.abort();
            const present = progress.stored + progress.added;
            for (const { digest } of image.layers.slice(0, present)) this.#leftToEngine.delete(digest);
            if (!signal.aborted) for (const { digest } of image.layers.slice(present)) this.#leftToEngine.add(digest);
            return progress.added;
        });
    }

    async #unpack(image: PulledImage, progress: { stored: number; added: number }, signal: AbortSignal): Promise<void> {
        if (isSmall(image.layers) || image.layers.length > MOST_LAYERS) return;
        const config = await readAll(await image.openBlob(image.config.digest, signal), longestManifest);
        const diffIds = v.parse(configSchema, decodeText(config)).rootfs.diff_ids;
        if (diffIds.length !== image.layers.length) return;
        const chainIds = diffIds.reduce<string[]>((ids, diffId) => [...ids, chainIdOf(diffId, ids.at(-1))], []);
        const stored = await storedLayers(this.agent, chainIds);
        if (!stored) return;
        progress.stored = stored.length;
        const missing = image.layers.map((blob, index) => ({ ...blob, diffId: diffIds[index]! })).slice(stored.length);
        if (isSmall(missing) || this.#leftToEngine.has(missing[0]!.digest)) return;

        const cacheIds = missing.map(() => hexDigestOf(crypto.getRandomValues(new Uint32Array(8)).join()));
        const downloads: Promise<ReadableStream<Bytes>>[] = [];
        const unpacked: (NewLayer & Layer)[] = [];
        await resetWork(this.agent, cacheIds);
        try {
            for (const [index, layer] of missing.entries()) {
                for (const { digest } of missing.slice(downloads.length, index + 1 + DOWNLOADS_AHEAD)) {
                    downloads.push(image.openBlob(digest, signal));
                    downloads.at(-1)!.catch(() => undefined); // it is awaited in its turn
                }
                unpacked.push(await this.#write(layer, await downloads[index]!, cacheIds[index]!, signal));
            }
        } finally {
            for (const download of downloads.slice(unpacked.length))
                download.then(body => body.cancel()).catch(() => undefined); // it has failed, or was being read
            // only now, and not for a pull that was cancelled: nothing removes a layer that the engine never claims
            for (const layer of signal.aborted ? [] : unpacked) {
                stored.push(await addLayer(this.agent, layer, stored.at(-1)));
                progress.added++;
            }
            if (progress.added < missing.length) await resetWork(this.agent, []);
        }
    }

    async #write(
        layer: Layer,
        blob: ReadableStream<Bytes>,
        cacheId: string,
        signal: AbortSignal,
    ): Promise<NewLayer & Layer> {
        const file = new StagedFile(this.agent, this.staging, imageFileOf(cacheId), signal);
        try {
            const tar = await decompress(blob);
            const { firstBlock, ...found } = await unpackLayer(tar, file);
            if (found.diffId !== layer.diffId) throw new Error(`${layer.digest} is not the layer that its image names`);
            await file.finish(firstBlock);
            return { ...layer, ...found, cacheId };
        } finally {
            await file.settled();
        }
    }
}
