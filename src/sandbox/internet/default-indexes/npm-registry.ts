/** node.lab as pnpm, Corepack and yarn 4 expect their default registry. */
import compare from "semver/functions/compare";
import satisfies from "semver/functions/satisfies";
import valid from "semver/functions/valid";
import { isCatalogueNode } from "../mirror/substitutes";
import { forward, refusal, type Call, type Handler } from "./call";

export const REGISTRY = "http://node.lab";

/** Later releases need Node.js 22. Only a mirror has them. */
const FOR_THE_NODE_IMAGE = new Map([
    ["pnpm", "<11"],
    ["corepack", "<0.35"],
]);

/** yarn 4 refuses a version without a date as too new, and node.lab knows no dates. */
const UNKNOWN_DATE = new Date(0).toISOString();

export interface Packument {
    "dist-tags": Record<string, string>;
    versions: Record<string, { dist: { tarball: string } }>;
}

const PATH = /^\/((?:@[\w.~-]+\/)?\w[\w.~-]*)(?:\/(?:-\/([\w.+-]+\.tgz)|(latest|\d[\w.+-]*))?)?$/;

export const npmRegistry: Handler = call => {
    const { url, client } = call;
    const [, name, tarball, version] = PATH.exec(url.pathname.replace(/%2f/i, "/").replace("%40", "@")) ?? [];
    // registries of container images have such names too
    if (name === undefined || name === "v2" || name === "token") return undefined;
    if (url.origin === REGISTRY)
        return FOR_THE_NODE_IMAGE.has(name) && !tarball ? list(call, name, version) : undefined;
    if (!url.hostname.startsWith("registry.")) return undefined;
    // These two are set to node.lab. The router redirects the tarballs in their lockfiles, which may name any host.
    const isConfigured = /^(npm|yarn)\//.test(client);
    if (tarball && isConfigured) return undefined;
    return (tarball ? download(call, name, tarball) : list(call, name, version)).then(response => {
        // a mirror around this internet, or a page that is online, then asks the real host
        if (isConfigured || !response.ok) call.tell({ kind: "unknown-host" });
        return response;
    });
};

/** The versions that can be installed, or the response that says why there are none. */
export async function packumentOf(call: Call, name: string): Promise<Packument | Response> {
    const response = await call.ask(`${REGISTRY}/${name}`, { headers: call.request.headers });
    if (response.ok) return (await response.json()) as Packument;
    if (response.status !== 404) return response;
    return refusal(((await response.json()) as { error: string }).error);
}

export const releasesOf = ({ versions }: Packument): string[] =>
    Object.keys(versions)
        .filter(number => valid(number) !== null && !number.includes("-"))
        .sort(compare);

async function list(call: Call, name: string, version: string | undefined): Promise<Response> {
    const packument = await packumentOf(call, name);
    if (packument instanceof Response) return packument;
    const { versions, "dist-tags": tags } = packument;
    const range = isCatalogueNode(call.client) ? FOR_THE_NODE_IMAGE.get(name) : undefined;
    const latest = range && releasesOf(packument).findLast(number => satisfies(number, range));
    if (latest) tags.latest = latest;
    // pnpm and yarn write a tarball's address into the lockfile unless it is on the registry that they asked
    for (const { dist } of Object.values(versions)) dist.tarball = dist.tarball.replace(REGISTRY, call.url.origin);
    const headers = { "Cache-Control": "no-store" };
    if (version === undefined) {
        const time = Object.fromEntries(Object.keys(versions).map(number => [number, UNKNOWN_DATE]));
        return Response.json({ ...packument, time }, { headers });
    }
    const manifest = versions[tags[version] ?? version];
    return manifest ? Response.json(manifest, { headers }) : refusal(lacking(`${name}@${version}`, name, packument));
}

async function download(call: Call, name: string, tarball: string): Promise<Response> {
    const response = await forward(call, `${REGISTRY}/${name}/-/${tarball}`);
    if (response.status !== 404) return response;
    const packument = await packumentOf(call, name);
    if (packument instanceof Response) return packument;
    return refusal(`${lacking(tarball, name, packument)} If a lockfile asks for it, delete that and install again.`);
}

export const lacking = (what: string, name: string, packument: Packument): string =>
    `${what} is not in this sandbox, which has ${name} ${releasesOf(packument).slice(-5).join(", ")}.`;
