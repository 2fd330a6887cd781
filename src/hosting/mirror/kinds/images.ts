/** "<repository>/manifests/<tag or digest>" and "<repository>/blobs/<digest>", of images that exist for linux/386. */
import { readFile, stat } from "node:fs/promises";
import * as v from "valibot";
import { DrydockError } from "../../../shared/errors";
import { algorithmOf, parseDigest, type Digest } from "../../../sandbox/internet/hub/digest";
import { imageTypes, indexTypes, longestManifest } from "../../../sandbox/internet/hub/manifest";
import { familiar, isRepositoryName, isTag } from "../../../sandbox/internet/hub/names";
import { noSuchFile, type Resolver, type Source } from "../source";
import type { Content } from "../store";

const ACCEPT = [...indexTypes, ...imageTypes].join(", ");

const platformSchema = v.object({ os: v.optional(v.string()), architecture: v.optional(v.string()) });

const manifestSchema = v.union([
    v.object({ manifests: v.array(v.object({ platform: v.optional(platformSchema, {}) })) }),
    v.object({ config: v.object({ digest: v.string() }) }),
]);

export function images(source: Source): Resolver {
    const { client } = source;

    const verified = (address: string, digest: Digest, accept?: string) =>
        source.verified(address, algorithmOf(digest), digest.replace(/.*:/, ""), accept);

    const blob = (name: string, digest: Digest) =>
        source.fixed(digest, () => verified(`v2/${name}/blobs/${digest}`, digest));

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

    const for386 = (name: string, reference: string, { body, check }: Content): Content => ({
        body,
        async check(file) {
            await check?.(file);
            const platforms = (await platformsOf(name, file)).map(({ os, architecture }) => `${os}/${architecture}`);
            if (platforms.includes("linux/386")) return;
            const others = [...new Set(platforms)].filter(one => /^\w+\/\w+$/.test(one) && !/^un/.test(one));
            throw new DrydockError(
                "mirror.other-platform",
                `${familiar(name)}${isTag(reference) ? ":" : "@"}${reference} exists for ${others.join(", ") || "other platforms"}, but not for linux/386.`,
                "This machine is a 32-bit PC.",
            );
        },
    });

    return async path => {
        const [, name = "", verb, reference = ""] = /^(.+)\/(manifests|blobs)\/([^/]+)$/.exec(path) ?? [];
        const digest = parseDigest(reference);
        const address = `v2/${path}`;
        if (!isRepositoryName(name)) throw noSuchFile();
        if (digest && verb === "blobs") return blob(name, digest);
        if (digest)
            return source.fixed(path, async () => for386(name, reference, await verified(address, digest, ACCEPT)));
        if (verb === "blobs" || !isTag(reference)) throw noSuchFile();
        return source.changing(path, async () => for386(name, reference, await client.get(address, ACCEPT)));
    };
}
