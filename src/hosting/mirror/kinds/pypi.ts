/** "<name>/index.json", a project's wheels and source archives, and "<name>/<file>[.metadata]". */
import { Parser } from "htmlparser2";
import * as v from "valibot";
import type { MirroredPythonFile } from "../../../sandbox/internet/mirror/mirror";
import { noSuchFile, type Resolver, type Source } from "../source";

const ACCEPT = "application/vnd.pypi.simple.v1+json, text/html;q=0.5";

const DISTRIBUTION = /^[\w.+!-]+\.(whl|tar\.gz|zip)$/;
const SHA256 = /^[0-9a-f]{64}$/;

const hashes = v.object({ sha256: v.optional(v.string()) });

/** PEP 691. */
const projectSchema = v.object({
    files: v.array(
        v.object({
            filename: v.string(),
            url: v.string(),
            hashes,
            "requires-python": v.nullish(v.string()),
            "core-metadata": v.nullish(v.union([v.boolean(), hashes])),
            yanked: v.nullish(v.union([v.boolean(), v.string()])),
        }),
    ),
});

type Listed = MirroredPythonFile & { url: string };

export function pypi(source: Source): Resolver {
    const filesOf = (name: string) =>
        source.readList(`files ${name}`, async () => {
            const { url, text } = await source.client.text(`${name}/`, ACCEPT);
            return (text.trimStart().startsWith("{") ? fromJson(source, text) : fromHtml(text))
                .filter(file => DISTRIBUTION.test(file.filename) && SHA256.test(file.sha256))
                .filter(file => URL.canParse(file.url, url.href))
                .map(file => ({ ...file, url: new URL(file.url, url).href.replace(/#.*/, "") }));
        });

    return async path => {
        const [, name, filename, metadata] = /^([a-z0-9][a-z0-9-]*)\/([^/]+?)(\.metadata)?$/.exec(path) ?? [];
        if (!name) throw noSuchFile();
        if (path === `${name}/index.json`)
            return source.list(path, async () => (await filesOf(name)).map(file => ({ ...file, url: undefined })));
        return source.fixed(path, async () => {
            const file = (await filesOf(name)).find(one => one.filename === filename);
            const sha256 = metadata ? file?.metadataSha256 : file?.sha256;
            if (!file || !sha256) throw noSuchFile();
            const url = new URL(file.url);
            if (metadata) url.pathname += metadata;
            return source.verified(url.href, "sha256", sha256);
        });
    };
}

const fromJson = (source: Source, text: string): Listed[] =>
    source.parse(projectSchema, text).files.map(({ filename, url, hashes, yanked, ...more }) => ({
        filename,
        url,
        sha256: hashes.sha256 ?? "",
        requiresPython: more["requires-python"] ?? undefined,
        metadataSha256: typeof more["core-metadata"] === "object" ? more["core-metadata"]?.sha256 : undefined,
        yanked: yanked === true ? "" : yanked || undefined,
    }));

/** PEP 503, which is all that many caches speak. */
function fromHtml(text: string): Listed[] {
    const files: Listed[] = [];
    const hashIn = (words = "") => /\bsha256=([0-9a-f]{64})$/.exec(words)?.[1];
    new Parser({
        onopentag(tag, { href = "", ...attributes }) {
            if (tag !== "a") return;
            files.push({
                filename: href
                    .replace(/[?#].*/, "")
                    .replace(/.*\//, "")
                    .replace(/%2B/gi, "+")
                    .replace(/%21/g, "!"),
                url: href,
                sha256: hashIn(href) ?? "",
                requiresPython: attributes["data-requires-python"],
                metadataSha256: hashIn(attributes["data-core-metadata"]),
                yanked: attributes["data-yanked"],
            });
        },
    }).end(text);
    return files;
}
