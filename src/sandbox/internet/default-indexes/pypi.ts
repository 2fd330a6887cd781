/**
 * python.lab as uv and Poetry expect PyPI. Their lockfiles record every file of a release with its hash, so the lists
 * have the wheels as they were published, and those of other computers.
 */
import { normalizedName, projectOfFile, versionOf } from "../package-indexes/python-index";
import { forward, isOwnHost, refusal, type Call, type Handler } from "./call";

const INDEX = "http://python.lab";
const JSON_TYPE = "application/vnd.pypi.simple.v1+json";
/** The build tag of the copies with bytecode. */
const OWN_BUILD = "-1drydock-";

/** PEP 691. */
export interface ListedFile {
    filename: string;
    url: string;
    hashes: { sha256: string };
    "requires-python"?: string | undefined;
    "core-metadata"?: false | { sha256: string } | undefined;
    yanked?: string | boolean | undefined;
}

const FILE = /^\/packages\/.+\/([\w.+!-]+\.(?:whl|tar\.gz|zip))(\.metadata)?$/;

export const pypi: Handler = call => {
    const { url, client, request } = call;
    if (isOwnHost(url)) return undefined;
    const path = url.pathname.replace(/%2B/gi, "+").replace(/%21/g, "!");
    const [, filename, metadata] = FILE.exec(path) ?? [];
    const ofFile = filename && projectOfFile(filename);
    if (ofFile) return file(call, ofFile, filename, metadata !== undefined);
    const [, name, version] = /^\/pypi\/([\w.-]+)\/([\w.+!-]+)\/json$/.exec(path) ?? [];
    if (name) return release(call, normalizedName(name), version!);
    // pip keeps no lockfile, and the router sends it to python.lab
    const wantsList = request.headers.get("Accept")?.includes(JSON_TYPE) && !client.startsWith("pip/");
    const project = wantsList ? /^\/simple\/([\w.-]+)\/?$/.exec(path)?.[1] : undefined;
    return project ? list(call, normalizedName(project)) : undefined;
};

/** What can be downloaded here, with absolute addresses. Empty for an unknown project; a response for any other failure. */
export async function filesOf(call: Call, name: string): Promise<ListedFile[] | Response> {
    const response = await call.ask(`${INDEX}/simple/${name}/`, { headers: { Accept: JSON_TYPE } });
    if (!response.ok) return response.status === 404 ? [] : response;
    const { files } = (await response.json()) as { files: ListedFile[] };
    return files.map(one => ({ ...one, url: INDEX + one.url }));
}

/** `files` as a lockfile should have them. */
async function forLockfile(call: Call, name: string, files: readonly ListedFile[]): Promise<ListedFile[]> {
    const names = new Set(files.map(({ filename }) => filename));
    const isCopy = ({ filename }: ListedFile) =>
        filename.includes(OWN_BUILD) && names.has(filename.replace(OWN_BUILD, "-"));
    const here = files.filter(one => !isCopy(one));
    const response = await call.ask(`${INDEX}/other-platforms/${name}`);
    const hashes = response.ok ? ((await response.json()) as Record<string, string>) : {};
    const others = Object.entries(hashes).flatMap(([filename, sha256]): ListedFile[] => {
        const sibling = wheelOf(here, versionOf(filename));
        if (!sibling || names.has(filename)) return [];
        const metadata = filename.endsWith(".whl") && sibling["core-metadata"];
        const python = sibling["requires-python"];
        return [{ filename, url: "", hashes: { sha256 }, "requires-python": python, "core-metadata": metadata }];
    });
    return [...here, ...others].map(one => ({
        filename: one.filename,
        url: call.url.origin + publicPath(name, one.filename),
        hashes: one.hashes,
        "requires-python": one["requires-python"],
        "core-metadata": one["core-metadata"],
        yanked: one.yanked,
    }));
}

/** The wheel whose metadata stands for a whole release. */
const wheelOf = (files: readonly ListedFile[], version: string): ListedFile | undefined =>
    files
        .filter(({ filename }) => filename.endsWith(".whl") && versionOf(filename) === version)
        .sort((a, b) => Number(a.filename.includes(OWN_BUILD)) - Number(b.filename.includes(OWN_BUILD)))[0];

/** PyPI redirects this form of address to the file, so a lockfile with it works on other computers. */
function publicPath(name: string, filename: string): string {
    const python = filename.endsWith(".whl") ? filename.split("-").at(-3)! : "source";
    return `/packages/${python}/${name[0]}/${name}/${encodeURIComponent(filename)}`;
}

async function list(call: Call, name: string): Promise<Response> {
    const files = await filesOf(call, name);
    if (files instanceof Response) return files;
    if (files.length === 0) return unknownProject(call, name);
    const body = { meta: { "api-version": "1.0" }, name, files: await forLockfile(call, name, files) };
    return new Response(JSON.stringify(body), { headers: { "Content-Type": JSON_TYPE, "Cache-Control": "no-cache" } });
}

/** Not 404, for which neither client shows a reason. */
async function unknownProject(call: Call, name: string): Promise<Response> {
    const response = await call.ask(`${INDEX}/lacking?requirement=${name}`);
    if (!response.ok) return response;
    // a page that is online then asks the real host
    call.tell({ kind: "unknown-host" });
    return refusal(((await response.json()) as { words: string }).words, 424);
}

function notLockedHere(
    call: Call,
    what: string,
    name: string,
    files: readonly ListedFile[],
): Promise<Response> | Response {
    if (files.length === 0) return unknownProject(call, name);
    const versions = [...new Set(files.map(({ filename }) => versionOf(filename)))];
    const lacks = versions.includes(versionOf(what))
        ? "has only other files of that release"
        : `has ${name} ${versions.slice(-5).join(", ")}`;
    call.tell({ kind: "unknown-host" });
    return refusal(
        `${what} is not in this sandbox, which ${lacks}. Delete uv.lock or poetry.lock, and write it again here with "uv lock" or "poetry lock".`,
        424,
    );
}

async function file(call: Call, name: string, filename: string, metadata: boolean): Promise<Response> {
    const files = await filesOf(call, name);
    if (files instanceof Response) return files;
    const found =
        files.find(one => one.filename === filename) ?? (metadata ? wheelOf(files, versionOf(filename)) : undefined);
    return found
        ? forward(call, found.url + (metadata ? ".metadata" : ""))
        : notLockedHere(call, filename, name, files);
}

/** The part of PyPI's JSON API that Poetry reads. */
async function release(call: Call, name: string, version: string): Promise<Response> {
    const files = await filesOf(call, name);
    if (files instanceof Response) return files;
    const own = files.filter(({ filename }) => versionOf(filename) === version);
    if (own.length === 0) return notLockedHere(call, `${name} ${version}`, name, files);
    const wheel = wheelOf(own, version);
    const response = wheel?.["core-metadata"] ? await call.ask(`${wheel.url}.metadata`) : undefined;
    const head = response?.ok ? (await response.text()).split(/\r?\n\r?\n/, 1)[0]! : undefined;
    const field = (key: string) => head?.match(new RegExp(`(?<=^${key}: ).*`, "gm"));
    return Response.json({
        info: {
            name,
            version,
            summary: field("Summary")?.[0] ?? "",
            // null makes Poetry read them from a file
            requires_dist: head === undefined ? null : (field("Requires-Dist") ?? []),
            requires_python: own[0]!["requires-python"] ?? null,
            yanked: own.every(({ yanked }) => yanked),
        },
        urls: (await forLockfile(call, name, own)).map(({ filename, url, hashes, yanked }) => ({
            filename,
            url,
            digests: hashes,
            packagetype: filename.endsWith(".whl") ? "bdist_wheel" : "sdist",
            yanked: Boolean(yanked),
        })),
    });
}
