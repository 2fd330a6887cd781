/** "<repository>/manifests/<tag or digest>" and "<repository>/blobs/<digest>", of images that the guest can run. */
import { readFile, stat } from "node:fs/promises";
import * as v from "valibot";
import { GUEST_ARCHITECTURES } from "../../../shared/domain/platform";
import { DrydockError } from "../../../shared/errors";
import { algorithmOf, digestOf, parseDigest, type Digest } from "../../../sandbox/internet/hub/digest";
import { imageTypes, indexTypes, longestManifest } from "../../../sandbox/internet/hub/manifest";
import { familiar, isRepositoryName, isTag } from "../../../sandbox/internet/hub/names";
import { isOtherRegistry } from "../../../sandbox/internet/mirror/mirror";
import { noSuchFile, type Resolver, type Source } from "../source";
import type { Content } from "../store";
import type { RequestOptions } from "../upstream";

const ACCEPT = [...indexTypes, ...imageTypes].join(", ");

const platformSchema = v.object({ os: v.optional(v.string()), architecture: v.optional(v.string()) });

const manifestSchema = v.union([
    v.object({ manifests: v.array(v.object({ platform: v.optional(platformSchema, {}) })) }),
    v.object({ config: v.object({ digest: v.string() }) }),
]);

export function images(source: Source): Resolver {
    const { client } = source;

    const verified = (address: string, digest: Digest, accept?: string, options?: RequestOptions) =>
        source.verified(address, algorithmOf(digest), digest.replace(/.*:/, ""), accept, options);

    /** Always anonymous: layers do not count as pulls, and their cache is shared by all repositories. */
    const blob = (name: string, digest: Digest) =>
        source.fixed(digest, () => verified(`v2/${name}/blobs/${digest}`, digest));

    /**
     * The login is used only for a repository that lists its tags to anybody. Unlike a request for a manifest, that works
     * when the anonymous pulls are used up. Rejects with "internet.missing" for a private one.
     */
    const accessTo = async (name: string): Promise<RequestOptions> => {
        if (!client.hasLogin) return {};
        await client.text(`v2/${name}/tags/list?n=1`);
        return { withLogin: true };
    };

    const byDigest = async (name: string, digest: Digest): Promise<Content> =>
        verified(`v2/${name}/manifests/${digest}`, digest, ACCEPT, await accessTo(name));

    /** Docker Hub counts the GET of a manifest as a pull, but not its HEAD. */
    const byTag = async (name: string, tag: string, stale: string | undefined): Promise<Content> => {
        const [address, access] = [`v2/${name}/manifests/${tag}`, await accessTo(name)];
        if (stale !== undefined) {
            const bytes = await readFile(stale);
            const { headers } = await client.get(address, ACCEPT, { ...access, method: "HEAD" });
            if (headers.get("Docker-Content-Digest") === digestOf(bytes)) return { body: [bytes] };
        }
        return client.get(address, ACCEPT, access);
    };

    const read = async <S extends v.GenericSchema>(schema: S, file: string) => {
        if ((await stat(file)).size > longestManifest) throw client.unreadable(new Error("a manifest is too long"));
        return source.parse(schema, await readFile(file, "utf8"));
    };

    const platformsOf = async (name: string, file: string) => {
        const manifest = await read(manifestSchema, file);
        if ("manifests" in manifest) return manifest.manifests.map(({ platform }) => platform);
        const config = parseDigest(manifest.config.digest);
        if (!config) throw client.unreadable(new Error("a manifest names no configuration"));
        return [await read(platformSchema, await blob(name, config))];
    };

    const readable = (name: string, { body, check }: Content): Content => ({
        body,
        async check(file) {
            await check?.(file);
            await platformsOf(name, file);
        },
    });

    return async path => {
        const [, name = "", verb, reference = ""] = /^(.+)\/(manifests|blobs)\/([^/]+)$/.exec(path) ?? [];
        const digest = parseDigest(reference);
        if (!isRepositoryName(name)) throw noSuchFile();
        if (digest && verb === "blobs") return blob(name, digest);
        if (!digest && (verb === "blobs" || !isTag(reference))) throw noSuchFile();
        const file = digest
            ? await source.fixed(path, async () => readable(name, await byDigest(name, digest)))
            : await source.changing(path, async stale => readable(name, await byTag(name, reference, stale)));
        if (!digest) {
            // the engine asks for the same manifest by its digest next, which would be a second pull
            const bytes = await readFile(file);
            await source.fixed(`${name}/manifests/${digestOf(bytes)}`, async () => ({ body: [bytes] }));
        }

        const platforms = (await platformsOf(name, file)).map(one => `${one.os}/${one.architecture}`);
        if (GUEST_ARCHITECTURES.some(one => platforms.includes(`linux/${one}`))) return file;
        const others = [...new Set(platforms)].filter(one => /^\w+\/\w+$/.test(one) && !/^un/.test(one));
        throw new DrydockError(
            "mirror.other-platform",
            `${isOtherRegistry(client.kind) ? `${client.kind}/${name}` : familiar(name)}${digest ? "@" : ":"}${reference} exists for ${others.join(", ") || "other platforms"}, but not for linux/amd64.`,
            "This machine is an x86-64 PC.",
        );
    };
}
