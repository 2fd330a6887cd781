/**
 * Images that answer in the place of others, when the student or the lesson has turned that on; the few that need no asking, always. Each is served under the name that
 * was asked for, with the layers of the image that it really is and a configuration whose labels say so. Another configuration
 * has another digest, and so has the manifest that names it: what the engine verifies is what it gets. One that stands in for
 * an image of another distribution gets a small layer on top (distributions/changes.ts).
 */
import * as v from "valibot";
import { entryForGuest } from "../../../shared/domain/platform";
import { decodeText, encodeText, readAll, type Bytes } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import type { StandIn } from "../../../shared/domain/missing-image";
import type { Readable } from "../../../shared/state/store";
import { msg } from "../../../shared/i18n/message";
import { isNotBuilt } from "../packs/unbuilt";
import { digestOf, parseDigest, type Digest } from "./digest";
import { changesFor, for386 } from "./distributions/changes";
import { LAYER_TYPE, writeLayer, type Change } from "./distributions/layer";
import { adviceOn, spelled, type Shelf, type ShelvedImage } from "./image-families";
import { isIndexType, longestManifest, parseManifest } from "./manifest";
import { familiar } from "./names";
import type { FoundBlob, FoundManifest, Registry } from "./registry";

/** Labels of a stand-in's configuration. */
export const standInLabels = { asked: "drydock.stand-in.for", answered: "drydock.stand-in.is" } as const;

/** Tells programs in a stand-in which image was asked for: Python, pip's package and sample-server read it. */
const ASKED_VARIABLE = "DRYDOCK_STAND_IN_FOR";

/** Of what was served, so much is known; a guest that asks for thousands of names must not fill memory. */
const mostServed = 300;

interface Served {
    told: StandIn;
    /** Whose layers it has. */
    of: string;
    manifest: FoundManifest;
    /** Its configuration, and the layer on top. */
    blobs: ReadonlyMap<Digest, Bytes>;
}

const configSchema = v.looseObject({
    created: v.optional(v.string()),
    rootfs: v.optional(v.looseObject({ diff_ids: v.array(v.string()) })),
    history: v.optional(v.array(v.unknown())),
    config: v.nullish(
        v.looseObject({ Labels: v.nullish(v.record(v.string(), v.string())), Env: v.nullish(v.array(v.string())) }),
    ),
});
const manifestSchema = v.looseObject({
    config: v.looseObject({ digest: v.string(), size: v.number() }),
    layers: v.array(v.unknown()),
});

type Config = v.InferOutput<typeof configSchema>;

export class StandIns {
    /** By repository and manifest; also after they were turned off: a pull that has begun goes on. */
    #served = new Map<string, Served>();

    constructor(
        private readonly registry: Registry,
        private readonly on: Readable<boolean>,
    ) {}

    get turnedOn(): boolean {
        return this.on.state;
    }

    /** What answers for a tag that the registry does not have; undefined when nothing does. */
    async byTag(name: string, tag: string): Promise<{ manifest: FoundManifest; told: StandIn } | undefined> {
        const found = await this.#choose(name, tag, await this.registry.shelf());
        if (!found) return undefined;
        const { standIn, image } = found;
        const told = { asked: spelled({ name, tag }), answered: spelled(standIn) };
        const served = await this.#relabelled(
            image,
            standIn.name,
            told,
            changesFor(familiar(name), tag, told.answered),
        );
        const key = `${name}@${served.manifest.digest}`;
        this.#served.delete(key);
        this.#served.set(key, served);
        while (this.#served.size > mostServed) this.#served.delete(this.#served.keys().next().value!);
        return served;
    }

    /** Passes over an image whose pack cannot be built here, as on a site without it, if the family has another. */
    async #choose(
        name: string,
        tag: string,
        shelf: Shelf,
    ): Promise<{ standIn: ShelvedImage; image: FoundManifest } | undefined> {
        const { standIn, always } = adviceOn(name, tag, shelf);
        if (!standIn || !(always || this.on.state)) return undefined;
        try {
            const image = await this.#imageForGuest(standIn);
            // a pushed image's configuration may be large, and `#served` would keep a copy for each name
            return image?.origin === "bundle" ? { standIn, image } : undefined;
        } catch (thrown) {
            if (!isNotBuilt(thrown)) throw thrown;
            const others = [...shelf.get(standIn.name)!].filter(one => one !== standIn.tag);
            const next = await this.#choose(name, tag, new Map(shelf).set(standIn.name, others));
            if (!next) throw thrown;
            return next;
        }
    }

    /** A manifest that was served under that name. */
    byDigest(name: string, digest: string): FoundManifest | undefined {
        return this.#served.get(`${name}@${digest}`)?.manifest;
    }

    /** Whether something was served under that name, or would be. */
    async covers(name: string): Promise<boolean> {
        if (this.#servedAs(name).length > 0) return true;
        const { standIn, always } = adviceOn(name, "latest", await this.registry.shelf());
        return standIn !== undefined && (always || this.on.state);
    }

    /** A configuration or layer of what was served under that name. */
    async blob(name: string, digest: Digest): Promise<FoundBlob | undefined> {
        for (const { blobs, of } of this.#servedAs(name)) {
            if (blobs.has(digest)) return held(blobs.get(digest)!);
            const layer = await this.registry.blob(of, digest);
            if (layer) return layer;
        }
        return undefined;
    }

    #servedAs(name: string): Served[] {
        return [...this.#served].filter(([key]) => key.startsWith(`${name}@`)).map(([, served]) => served);
    }

    async #imageForGuest({ name, tag }: ShelvedImage): Promise<FoundManifest | undefined> {
        const found = await this.registry.manifest(name, tag);
        if (!found || !isIndexType(found.mediaType)) return found;
        const entry = entryForGuest(parseManifest(found.bytes, found.mediaType).manifests);
        return entry && this.registry.manifest(name, entry.digest);
    }

    async #relabelled(image: FoundManifest, of: string, told: StandIn, changes: readonly Change[]): Promise<Served> {
        const manifest = parsed(manifestSchema, image.bytes, told);
        const digest = parseDigest(manifest.config.digest);
        const blob = digest && (await this.registry.blob(of, digest));
        if (!blob) throw damaged(told);
        const config = parsed(configSchema, await readAll(await blob.open(0, blob.bytes), longestManifest), told);
        const labels = {
            ...config.config?.Labels,
            [standInLabels.asked]: told.asked,
            [standInLabels.answered]: told.answered,
        };
        const variables = [...(config.config?.Env ?? []), `${ASKED_VARIABLE}=${told.asked}`];
        variables.push(...uvVariables(told));
        const top = topLayer(config, config.architecture === "386" ? changes.map(for386) : changes, told);
        const configBytes = encodeText(
            JSON.stringify({ ...config, ...top?.config, config: { ...config.config, Labels: labels, Env: variables } }),
        );
        const configDigest = digestOf(configBytes);
        const bytes = encodeText(
            JSON.stringify({
                ...manifest,
                config: { ...manifest.config, digest: configDigest, size: configBytes.byteLength },
                layers: [...manifest.layers, ...(top ? [top.descriptor] : [])],
            }),
        );
        return {
            told,
            of,
            manifest: { digest: digestOf(bytes), mediaType: image.mediaType, bytes, origin: image.origin },
            blobs: new Map([
                [configDigest, configBytes],
                ...(top ? [[top.descriptor.digest, top.bytes] as const] : []),
            ]),
        };
    }
}

/**
 * uv looks for the version in a project's .python-version, so it is told that a later Python stands in. An earlier one
 * seldom meets `requires-python`; uv then tries a download, whose refusal names the limit.
 */
function uvVariables({ asked, answered }: StandIn): string[] {
    const minorOf = (image: string): number => Number(/python:?3\.(\d+)/.exec(image)?.[1]);
    return minorOf(asked) < minorOf(answered) ? [`UV_PYTHON=3.${minorOf(answered)}`] : [];
}

interface TopLayer {
    bytes: Bytes;
    descriptor: { mediaType: string; digest: Digest; size: number };
    /** The fields of the configuration that it changes. */
    config: Pick<Config, "rootfs" | "history">;
}

/** None for an image that somebody has added to the hub under a stand-in's name: the changes link to files of our base. */
function topLayer(
    { created, rootfs, history, config }: Config,
    changes: readonly Change[],
    told: StandIn,
): TopLayer | undefined {
    const isOurs = config?.Labels?.["org.opencontainers.image.description"]?.includes("by Drydock");
    if (changes.length === 0 || !rootfs || !isOurs) return undefined;
    const bytes = writeLayer(changes, Math.floor(Date.parse(created ?? "") / 1000) || 0);
    const digest = digestOf(bytes);
    return {
        bytes,
        descriptor: { mediaType: LAYER_TYPE, digest, size: bytes.byteLength },
        config: {
            rootfs: { ...rootfs, diff_ids: [...rootfs.diff_ids, digest] },
            history: history && [...history, { created, created_by: `the commands of ${told.asked}` }],
        },
    };
}

const held = (bytes: Bytes): FoundBlob => ({
    bytes: bytes.byteLength,
    origin: "bundle",
    open: async (start, end) => new Response(bytes.slice(start, end)).body! as ReadableStream<Bytes>,
});

function parsed<S extends v.GenericSchema>(schema: S, bytes: Bytes, told: StandIn): v.InferOutput<S> {
    try {
        return v.parse(schema, JSON.parse(decodeText(bytes)));
    } catch (thrown) {
        throw damaged(told, thrown);
    }
}

const damaged = ({ asked, answered }: StandIn, cause?: unknown): DrydockError =>
    new DrydockError(
        "hub.stand-in-damaged",
        msg("{answered} cannot stand in for {asked}: its configuration cannot be read.", { answered, asked }),
        msg("Build the VM image again."),
        { cause },
    );
