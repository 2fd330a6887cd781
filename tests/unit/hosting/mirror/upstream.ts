/** An upstream on loopback, and a mirror with a cache of its own. */
import { createHash } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer, type IncomingHttpHeaders, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { openPullThrough, type PullThroughOptions } from "../../../../src/hosting/mirror/pull-through";
import { sha256, type Wheel } from "../../sandbox/internet/package-indexes/wheels";

export type Served = string | Uint8Array | RequestListener;

/** Serves `files` by path until the test ends; the test may change them. */
export async function startUpstream(files: Record<string, Served> = {}) {
    const asked: { method: string; path: string; headers: IncomingHttpHeaders }[] = [];
    const server = createServer((request, response) => {
        const path = request.url!;
        asked.push({ method: request.method!, path, headers: request.headers });
        const file = files[path];
        if (typeof file === "function") file(request, response);
        else response.writeHead(file === undefined ? 404 : 200).end(file);
    });
    await new Promise<void>(resolve => server.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => {
        server.close();
        server.closeAllConnections();
    });
    const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    return { origin, url: `${origin}/`, files, asked, paths: () => asked.map(({ path }) => path) };
}

export const status =
    (code: number, headers: Record<string, string> = {}): RequestListener =>
    (_request, response) =>
        void response.writeHead(code, headers).end();

export function scratch(): string {
    const folder = mkdtempSync(join(tmpdir(), "drydock-mirror-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    return folder;
}

export async function startMirror(
    upstreams: PullThroughOptions["upstreams"],
    options: Partial<PullThroughOptions> = {},
) {
    const folder = options.folder ?? scratch();
    const told: string[] = [];
    const mirror = await openPullThrough({ upstreams, folder, limit: 1e8, tell: text => told.push(text), ...options });
    onTestFinished(() => mirror.close());
    const read = async (path: string) => new Response((await mirror.open(path)).body).text();
    return { mirror, folder, told, read };
}

export const hash = (algorithm: string, content: string | Uint8Array, encoding: "hex" | "base64" = "hex"): string =>
    createHash(algorithm).update(content).digest(encoding);

/** A package whose tarballs hold the given texts, by version. */
export function npmFiles(name: string, versions: Record<string, string>, origin = ""): Record<string, Served> {
    const tarball = (version: string) => `/${name}/-/${name.replace(/.*\//, "")}-${version}.tgz`;
    const manifests = Object.entries(versions).map(([version, text]): [string, unknown] => [
        version,
        {
            name,
            version,
            _resolved: origin,
            dist: { tarball: origin + tarball(version), integrity: `sha512-${hash("sha512", text, "base64")}` },
        },
    ]);
    return {
        [`/${name.replace("/", "%2f")}`]: JSON.stringify({ name, versions: Object.fromEntries(manifests) }),
        ...Object.fromEntries(Object.entries(versions).map(([version, text]) => [tarball(version), text])),
    };
}

/** A project in an index at /simple/ that speaks only HTML. */
export function pypiFiles(
    name: string,
    wheels: Pick<Wheel, "filename" | "bytes">[],
    at = "../..",
): Record<string, Served> {
    const links = wheels.map(({ filename, bytes }) => `<a href="${at}/f/${filename}#sha256=${sha256(bytes)}">x</a>`);
    return {
        [`/simple/${name}/`]: links.join("\n"),
        ...Object.fromEntries(wheels.map(({ filename, bytes }) => [`/f/${filename}`, bytes])),
    };
}

export function mavenFiles(files: Record<string, string>): Record<string, Served> {
    return Object.fromEntries(
        Object.entries(files).flatMap(([path, text]): [string, string][] => [
            [`/${path}`, text],
            [`/${path}.sha1`, `${hash("sha1", text)}  some-name`],
        ]),
    );
}
