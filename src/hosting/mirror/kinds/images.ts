/** "<repository>/manifests/<tag or digest>" and "<repository>/blobs/<digest>", for any platform. */
import { readFile, stat } from "node:fs/promises";
import * as v from "valibot";
import { algorithmOf, digestOf, parseDigest, type Digest } from "../../../sandbox/internet/hub/digest";
import { imageTypes, indexTypes, longestManifest } from "../../../sandbox/internet/hub/manifest";
import { isRepositoryName, isTag } from "../../../sandbox/internet/hub/names";
import { noSuchFile, type Resolver, type Source } from "../source";
import type { Content } from "../store";
import type { RequestOptions } from "../upstream";

const ACCEPT = [...indexTypes, ...imageTypes].join(", ");

const manifestSchema = v.union([
    v.object({ manifests: v.array(v.object({})) }),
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

    const readable = ({ body, check }: Content): Content => ({
        body,
        async check(file) {
            await check?.(file);
            if ((await stat(file)).size > longestManifest) throw client.unreadable(new Error("a manifest is too long"));
            source.parse(manifestSchema, await readFile(file, "utf8"));
        },
    });

    return async path => {
        const [, name = "", verb, reference = ""] = /^(.+)\/(manifests|blobs)\/([^/]+)$/.exec(path) ?? [];
        const digest = parseDigest(reference);
        if (!isRepositoryName(name)) throw noSuchFile();
        if (digest && verb === "blobs") return blob(name, digest);
        if (!digest && (verb === "blobs" || !isTag(reference))) throw noSuchFile();
        if (digest) return source.fixed(path, async () => readable(await byDigest(name, digest)));
        const file = await source.changing(path, async stale => readable(await byTag(name, reference, stale)));
        // the engine asks for the same manifest by its digest next, which would be a second pull
        const bytes = await readFile(file);
        await source.fixed(`${name}/manifests/${digestOf(bytes)}`, async () => ({ body: [bytes] }));
        return file;
    };
}
