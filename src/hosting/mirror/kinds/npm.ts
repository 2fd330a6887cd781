/** "<name>/index.json", the short form of a package's versions, and "<name>/<version>.tgz". */
import * as v from "valibot";
import { notMirrored } from "../../../sandbox/internet/mirror/mirror";
import { INSTALL_FIELDS, INSTALL_TYPE } from "../../../sandbox/internet/package-indexes/node-lab";
import { noSuchFile, type Resolver, type Source } from "../source";

const PATH = /^((?:(@[\w.~-]+)\/)?([a-zA-Z0-9][\w.~-]*|(?<=\/)[\w-][\w.~-]*))\/(?:index\.json|([\w.+-]+)\.tgz)$/;

const distSchema = v.object({
    tarball: v.optional(v.string()),
    integrity: v.optional(v.string()),
    shasum: v.optional(v.string()),
});

const versionSchema = v.looseObject({
    dist: v.optional(distSchema, {}),
    scripts: v.fallback(v.record(v.string(), v.unknown()), {}),
});

const packumentSchema = v.object({
    "dist-tags": v.optional(v.record(v.string(), v.string()), {}),
    versions: v.optional(v.record(v.string(), versionSchema), {}),
});

/** Everything else may hold the upstream's address, and makes the list ten times as long. */
const FIELDS = [...INSTALL_FIELDS, "deprecated", "libc", "_hasShrinkwrap", "acceptDependencies", "funding"];

/** npm runs install scripts only if this list announces them. Many caches send the long form, which has just `scripts`. */
function shortForm(manifest: v.InferOutput<typeof versionSchema>): Record<string, unknown> {
    const { preinstall, install, postinstall } = manifest.scripts;
    return {
        ...Object.fromEntries(FIELDS.map(field => [field, manifest[field]])),
        ...([preinstall, install, postinstall].some(Boolean) && { hasInstallScript: true }),
    };
}

export function npm(source: Source): Resolver {
    const { client } = source;
    return async path => {
        const [, name, scope = "", base, version] = PATH.exec(path) ?? [];
        if (!name || client.upstream.private?.includes(scope.toLowerCase())) throw noSuchFile();
        const tarballOf = (number: string) => `${name}/-/${base}-${number}.tgz`;
        const packument = () =>
            source.readList(`upstream ${name}`, async () => {
                const { text } = await client.text(name.replace("/", "%2f"), `${INSTALL_TYPE}, application/json;q=0.8`);
                const { versions, "dist-tags": tags } = source.parse(packumentSchema, text);
                const short = Object.entries(versions).map(([number, manifest]) => ({
                    number,
                    fields: shortForm(manifest),
                    dist: manifest.dist,
                }));
                return { tags, versions: short };
            });

        if (version === undefined)
            return source.list(path, async () => {
                const { tags, versions } = await packument();
                const listed = versions.map(({ number, fields, dist }): [string, unknown] => [
                    number,
                    { ...fields, dist: { ...dist, tarball: `http://node.lab/${tarballOf(number)}` } },
                ]);
                return { name, "dist-tags": tags, versions: Object.fromEntries(listed) };
            });

        return source.fixed(path, async () => {
            const dist = (await packument()).versions.find(({ number }) => number === version)?.dist;
            if (!dist) throw notMirrored(`The mirror's npm upstream has no ${name}@${version}.`);
            const sha512 = /\bsha512-([\w+/=]+)/.exec(dist.integrity ?? "")?.[1];
            const hex = sha512 ? Buffer.from(sha512, "base64").toString("hex") : dist.shasum;
            if (!hex) throw notMirrored(`The mirror's npm upstream states no hash for ${name}@${version}.`);
            // a cache often leaves the addresses of the registry behind it in its lists, and has the files as well
            const { tarball = "" } = dist;
            const address = URL.canParse(tarball) && client.allows(new URL(tarball)) ? tarball : tarballOf(version);
            return source.verified(address, sha512 ? "sha512" : "sha1", hex);
        });
    };
}
