/** An image of the hub as the VM image has it on disk: no guest is needed to read its configuration. */
import { createHash } from "node:crypto";
import { decodeText, readAll } from "../../../src/shared/bytes/bytes";
import type { BundledRepository, BlobSource } from "../../../src/sandbox/internet/hub/blob-source";
import { bundledSource } from "../../../src/sandbox/internet/hub/bundled-source";
import { parseDigest } from "../../../src/sandbox/internet/hub/digest";
import { currentImage } from "../../../src/image/store/current-image";
import { createFileBundle } from "../../../src/image/store/file-bundle";
import { USUAL_PATH, type PromisedConfiguration } from "./configurations";

export interface BundledImage {
    architecture: string;
    /** In the words of the table, without `ref`. */
    configuration: Omit<PromisedConfiguration, "ref">;
    labels: Readonly<Record<string, string>>;
    /** The lowest first; `size` is in bytes, compressed. */
    layers: readonly { digest: string; size: number }[];
    /** The engine's name for the top layer with all below it. */
    chainId: string;
}

interface Manifest {
    manifests?: { digest: string }[];
    config: { digest: string };
    layers: { digest: string; size: number }[];
}

interface Configuration {
    architecture: string;
    rootfs: { diff_ids: string[] };
    config: {
        Entrypoint?: string[];
        Cmd?: string[];
        User?: string;
        WorkingDir?: string;
        ExposedPorts?: Record<string, unknown>;
        Volumes?: Record<string, unknown>;
        StopSignal?: string;
        Env?: string[];
        Labels?: Record<string, string>;
    };
}

export class BundledImages {
    readonly #source: BlobSource;
    readonly #repositories: ReadonlyMap<string, BundledRepository>;

    private constructor(source: BlobSource, repositories: ReadonlyMap<string, BundledRepository>) {
        this.#source = source;
        this.#repositories = repositories;
    }

    /** Of the current VM image. Rejects with "image.missing". */
    static async open(): Promise<BundledImages> {
        const source = bundledSource(createFileBundle((await currentImage()).folder), "internet/hub");
        return new BundledImages(source, await source.repositories());
    }

    /** Every name with its tag, as a student types it: "nginx:1.26", "docker/dockerfile:1". */
    get names(): ReadonlySet<string> {
        const tagged = [...this.#repositories.values()].flatMap(({ name, tags }) =>
            [...tags.keys()].map(tag => `${name.replace(/^library\//, "")}:${tag}`),
        );
        return new Set(tagged);
    }

    /** Throws if the hub has no such image. */
    async read(ref: string): Promise<BundledImage> {
        const [name, tag = ""] = ref.split(":");
        const repository = this.#repositories.get(name!.includes("/") ? name! : `library/${name}`);
        const digest = repository?.tags.get(tag);
        if (digest === undefined) throw new Error(`The hub has no ${ref}.`);
        const first = await this.#json<Manifest>(digest);
        const manifest = first.manifests ? await this.#json<Manifest>(first.manifests[0]!.digest) : first;
        const { architecture, config, rootfs } = await this.#json<Configuration>(manifest.config.digest);
        return {
            architecture,
            configuration: inTheTablesWords(config),
            labels: config.Labels ?? {},
            layers: manifest.layers.map(({ digest, size }) => ({ digest, size })),
            chainId: rootfs.diff_ids.reduce(chain),
        };
    }

    async #json<Shape>(digest: string): Promise<Shape> {
        return JSON.parse(decodeText(await readAll(await this.#source.open(parseDigest(digest)!)))) as Shape;
    }
}

const chain = (parent: string, layer: string): string =>
    `sha256:${createHash("sha256").update(`${parent} ${layer}`).digest("hex")}`;

function inTheTablesWords(config: Configuration["config"]): BundledImage["configuration"] {
    const version = config.Labels?.["org.opencontainers.image.version"];
    const variables = (config.Env ?? [])
        .filter(line => line !== `PATH=${USUAL_PATH}`)
        .map(line => [line.replace(/=.*/s, ""), line.replace(/^[^=]*=/, "")] as const)
        .map(([name, value]) => {
            if (value === version) return [name, "$VERSION"];
            return [name, name.endsWith("_VERSION") && /^\d/.test(value) ? `$${name}` : value];
        });
    const whole = {
        entrypoint: config.Entrypoint,
        command: config.Cmd,
        user: config.User,
        folder: config.WorkingDir,
        ports: Object.keys(config.ExposedPorts ?? {}).sort(),
        volumes: Object.keys(config.Volumes ?? {}),
        stopSignal: config.StopSignal,
        variables: Object.fromEntries(variables) as Record<string, string>,
    };
    const isThere = (value: unknown) => value !== undefined && value !== "" && Object.keys(value as object).length > 0;
    return Object.fromEntries(Object.entries(whole).filter(([, value]) => isThere(value)));
}
