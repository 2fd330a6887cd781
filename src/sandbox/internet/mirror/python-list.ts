/** python.lab's list of a package's files, when there is a mirror: the bundle's files and the upstream's together. */
import { DrydockError } from "../../../shared/errors";
import { escapeHtml } from "../../../shared/text/escape-html";
import type { Internet } from "../internet";
import { versionOf } from "../package-indexes/python-index";
import type { Tell } from "../request-events";
import { attempt, errorResponse } from "./answers";
import { isMissing, type Mirror, type MirroredPythonFile } from "./mirror";
import { isCataloguePip, usableWheels } from "./substitutes";

const JSON_TYPE = "application/vnd.pypi.simple.v1+json";

const isForOtherPlatform = (filename: string): boolean =>
    filename.endsWith(".whl") && !/(-any|linux\w*_(i686|x86_64))\.whl$/.test(filename);

/** PEP 691. */
interface Listed {
    filename: string;
    url: string;
    hashes: { sha256: string };
    "requires-python"?: string | undefined;
    "core-metadata": false | { sha256: string };
    yanked?: string | true | undefined;
}

/** `name` is normalised. */
export async function pythonList(
    request: Request,
    name: string,
    { internet, mirror, tell, standIns }: { internet: Internet; mirror: Mirror; tell: Tell; standIns: boolean },
): Promise<Response> {
    const found = await attempt(mirror.open(`pypi/${name}/index.json`, request.signal));
    if (found instanceof DrydockError) {
        const own = await internet(request, tell);
        return own.status !== 404 || isMissing(found) ? own : errorResponse(request, found);
    }
    const all = (await new Response(found.body).json()) as MirroredPythonFile[];
    // The lockfiles of uv and Poetry need every platform's wheels. pip would only spend time on reading them.
    const isPip = request.headers.get("User-Agent")?.startsWith("pip/") ?? false;
    const upstream = isPip ? all.filter(({ filename }) => !isForOtherPlatform(filename)) : all;
    const own = await internet(new Request(request.url, { headers: { Accept: JSON_TYPE }, signal: request.signal }));
    const bundled = own.ok ? ((await own.json()) as { files: Listed[] }).files : [];
    // the others are those of frozen projects, which never substitute
    const versions = bundled
        .filter(({ url }) => !url.startsWith("/mirror/"))
        .map(({ filename }) => versionOf(filename));
    const substitutes = standIns && versions.length > 0 && isCataloguePip(request);
    const files = merged(name, bundled, substitutes ? usableWheels(name, versions, upstream) : upstream);
    tell({ kind: "mirrored" });
    const asJson = request.headers.get("Accept")?.includes(JSON_TYPE) ?? false;
    const body = asJson
        ? JSON.stringify({ meta: { "api-version": "1.0" }, name, files })
        : `<!DOCTYPE html>\n<html><body>\n${files.map(link).join("\n")}\n</body></html>\n`;
    return new Response(request.method === "HEAD" ? null : body, {
        headers: { "Content-Type": asJson ? JSON_TYPE : "text/html; charset=utf-8", Vary: "Accept" },
    });
}

/**
 * pip would pass over the bundle's wheel for a newer release that has only a source archive, and fail for lack of a
 * compiler. It takes a yanked version only if that is pinned.
 */
function merged(name: string, bundled: readonly Listed[], upstream: readonly MirroredPythonFile[]): Listed[] {
    const wheels = [...bundled, ...upstream].filter(
        ({ filename }) => /(?<!i686)\.whl$/.test(filename) && !isForOtherPlatform(filename),
    );
    const withWheel = new Set(wheels.map(({ filename }) => versionOf(filename)));
    const known = new Set(bundled.map(({ hashes }) => hashes.sha256));
    const needsCompiler = (filename: string) =>
        bundled.length > 0 &&
        (filename.endsWith(".whl")
            ? // or uv would lock this version with those wheels alone
              isForOtherPlatform(filename) && !withWheel.has(versionOf(filename))
            : !withWheel.has(/-([^-]+)\.(?:tar\.gz|zip)$/.exec(filename)?.[1] ?? ""));
    return [
        ...bundled,
        ...upstream
            .filter(({ sha256 }) => !known.has(sha256))
            .map(({ filename, sha256, requiresPython, metadataSha256, yanked }): Listed => ({
                filename,
                url: `/mirror/${name}/${encodeURIComponent(filename)}`,
                hashes: { sha256 },
                "requires-python": requiresPython,
                "core-metadata": metadataSha256 === undefined ? false : { sha256: metadataSha256 },
                yanked:
                    yanked !== undefined
                        ? yanked || true
                        : needsCompiler(filename)
                          ? "This version has no wheel for this platform, so pip builds it from source."
                          : undefined,
            })),
    ];
}

function link({ filename, url, hashes, yanked, "requires-python": python }: Listed): string {
    const attributes = [
        `href="${escapeHtml(url)}#sha256=${hashes.sha256}"`,
        ...(python ? [`data-requires-python="${escapeHtml(python)}"`] : []),
        ...(yanked ? [`data-yanked="${yanked === true ? "" : escapeHtml(yanked)}"`] : []),
    ];
    return `<a ${attributes.join(" ")}>${escapeHtml(filename)}</a><br>`;
}
