/** /site.json for a server that has no site folder: its files with sizes and hashes, from which the page plans downloads. */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { readdir, stat } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join, relative, sep } from "node:path";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { isContentAddressed } from "../../shared/domain/content-addressed";
import { inParallel } from "../../shared/async/parallel";
import { manifestIn, namesOfBase } from "../../image/store/stored-images";
import { findVmFile, type ServedImages } from "./vm-files";

export interface ListedSite extends ServedImages {
    dist: string;
    version?: string;
    lessons?: (path: string) => Promise<string | Uint8Array | undefined>;
    isLeftOut?: (path: string) => boolean;
    courses?: {
        readonly ids: readonly string[];
        files?(id: string): Promise<ReadonlyMap<string, string | Uint8Array>>;
        frozenParts?(id: string): Promise<ReadonlyMap<string, Listed[1]>>;
    };
}

type Listed = [path: string, content: { bytes: number; sha256: string }];

/** Earlier bases in one request. */
const MOST_BASES = 16;

const sha256Of = (content: string | Uint8Array): string => createHash("sha256").update(content).digest("hex");

/** By a file's identity on disk: images share most of their files as hard links, and hashing one takes seconds. */
const hashes = new Map<string, Promise<string>>();

async function hashFile(file: string): Promise<string> {
    const hash = createHash("sha256");
    for await (const piece of createReadStream(file) as AsyncIterable<Buffer>) hash.update(piece);
    return hash.digest("hex");
}

async function describe(file: string): Promise<Listed[1]> {
    const { dev, ino, size, mtimeNs } = await stat(file, { bigint: true });
    const named = /[\\/]blobs[\\/]sha256[\\/]([0-9a-f]{64})$/.exec(file)?.[1];
    if (named !== undefined) return { bytes: Number(size), sha256: named };
    const identity = `${ino === 0n ? file : `${dev} ${ino}`} ${size} ${mtimeNs}`;
    const hash = hashes.get(identity) ?? hashFile(file);
    hashes.set(identity, hash);
    hash.catch(() => hashes.delete(identity));
    return { bytes: Number(size), sha256: await hash };
}

/** `keep` gets paths below `folder`; the result has them below `prefix`. */
async function listFolder(folder: string, prefix: string, keep: (path: string) => boolean): Promise<Listed[]> {
    const entries = await readdir(folder, { recursive: true, withFileTypes: true });
    const paths = entries
        .filter(entry => entry.isFile() && !/^\.|\.br$/.test(entry.name))
        .map(entry => relative(folder, join(entry.parentPath, entry.name)).replaceAll(sep, "/"))
        .filter(keep);
    return inParallel(8, paths.sort(), async path => [prefix + path, await describe(join(folder, path))]);
}

async function listPage({ dist, lessons, isLeftOut }: ListedSite): Promise<Listed[]> {
    const built = await listFolder(dist, "", path => !/^preview\/|\.map$/.test(path) && !isLeftOut?.(path));
    const served = await inParallel(8, built, async ([path, file]): Promise<Listed[]> => {
        if (!lessons || !path.startsWith("lessons/")) return [[path, file]];
        const content = await lessons(path.slice("lessons/".length));
        return content === undefined ? [] : [[path, { bytes: Buffer.byteLength(content), sha256: sha256Of(content) }]];
    });
    return served.flat();
}

async function listCourses({ courses }: ListedSite): Promise<Listed[]> {
    const listed: Listed[] = [];
    for (const id of courses?.ids ?? []) {
        for (const [path, content] of (await courses?.files?.(id)) ?? [])
            listed.push([`courses/${id}/${path}`, { bytes: Buffer.byteLength(content), sha256: sha256Of(content) }]);
        for (const [path, part] of (await courses?.frozenParts?.(id)) ?? [])
            listed.push([`courses/${id}/${path}`, part]);
    }
    return listed;
}

async function listBases(site: ListedSite, bases: readonly string[]): Promise<Listed[]> {
    const left = new Set(bases);
    const listed: Listed[][] = [];
    for (const folder of left.size > 0 ? ((await site.earlier?.()) ?? []) : []) {
        const names = (await namesOfBase(folder)).filter(name => left.delete(name));
        if (names.length === 0) continue;
        for (const path of names.map(name => `bases/${name}.json`)) {
            const manifest = await findVmFile({ image: folder }, path);
            if (manifest) listed.push([[`vm/${path}`, await describe(manifest.file)]]);
        }
        listed.push(await listFolder(folder, "vm/", path => isContentAddressed(path) && !path.startsWith("internet/")));
    }
    return listed.flat();
}

/** In the format of src/hosting/site/site-file.ts. `bases`: ids of earlier ones, whose files go into `earlier`. */
export async function listSite(site: ListedSite, bases: readonly string[]): Promise<object> {
    const folder = typeof site.image === "string" ? site.image : await site.image();
    const files = Object.fromEntries([
        ...(await listPage(site)),
        ...(await listCourses(site)),
        ...(await listFolder(folder, "vm/", path => !site.isLeftOut?.(`vm/${path}`))),
    ]);
    const current = await namesOfBase(folder);
    const earlier = await listBases(
        site,
        bases.filter(base => !current.includes(base)),
    );
    const manifest = await manifestIn(folder);
    const since = new Date(0).toISOString(); // a cache does not record it
    return {
        format: 1,
        id: sha256Of(JSON.stringify(files)).slice(0, 20),
        version: site.version ?? "development",
        image: manifest?.id ?? "",
        packs: manifest?.packs?.map(({ name }) => name) ?? [],
        courses: site.courses?.ids ?? [],
        files,
        earlier: Object.fromEntries(
            earlier.flatMap(([path, one]) => (path in files ? [] : [[path, { ...one, since }]])),
        ),
    };
}

/** The listings under way: a whole class may ask at once, and each looks at thousands of files. */
const listings = new WeakMap<ListedSite, Map<string, Promise<string>>>();

/** Those of `asked` that the server has, in its own order, so that made-up ids cannot start a listing each. */
async function knownBases(site: ListedSite, asked: readonly string[]): Promise<string[]> {
    const folders = asked.length > 0 ? ((await site.earlier?.()) ?? []) : [];
    return (await Promise.all(folders.map(namesOfBase))).flat().filter(name => asked.includes(name));
}

export async function sendSiteList(
    request: IncomingMessage,
    response: ServerResponse,
    site: ListedSite,
): Promise<void> {
    const asked = new URLSearchParams(request.url?.split("?")[1]).get("bases") ?? "";
    const bases = await knownBases(site, asked.split(",", MOST_BASES).filter(Boolean));
    const key = bases.join();
    const underWay = listings.get(site) ?? new Map<string, Promise<string>>();
    listings.set(site, underWay);
    const listing =
        underWay.get(key) ??
        listSite(site, bases)
            .then(list => JSON.stringify(list))
            .finally(() => underWay.delete(key));
    underWay.set(key, listing);
    const text = await listing;
    const etag = `W/"${sha256Of(text).slice(0, 20)}"`;
    const headers = { "Cache-Control": "no-cache", ETag: etag, Vary: "Accept-Encoding" };
    if (request.headers["if-none-match"] === etag) return void response.writeHead(304, headers).end();
    const compress = /\bgzip\b/.test(request.headers["accept-encoding"] ?? "");
    const body = compress ? await promisify(gzip)(text) : text;
    response.writeHead(200, {
        ...headers,
        "Content-Type": "application/json; charset=utf-8",
        ...(compress && { "Content-Encoding": "gzip" }),
    });
    response.end(body);
}
