/**
 * `http://go.lab/`: a Go module proxy, read-only, with the addresses that `go help goproxy` lists. The files are those of
 * Go's own module cache, so their hashes are the ones in everybody's go.sum.
 */
import { type Context, Hono } from "hono";
import { misspelt } from "../../../shared/text/closest";
import type { Bundle, IndexEnv } from "../internet";
import { sendBundleFile } from "../bundle-file";
import { kept } from "../bundle-index";
import { escapedPath, GO_FOLDER, type GoIndex, type GoModule, readGoIndex, unescapedPath } from "./go-index";

const TYPES: Record<string, string> = {
    info: "application/json",
    mod: "text/plain; charset=utf-8",
    zip: "application/zip",
};

export function goLab(bundle: Bundle): Hono<IndexEnv> {
    const index = kept(() => readGoIndex(bundle));
    const app = new Hono<IndexEnv>();
    app.get("/", async c => c.text(`${overview(await index())}\n`));
    // asked first for the checksum database, which is at another host: "no" sends `go` there
    app.get("/sumdb/*", c => c.text("go.lab has no checksum database. Set GOSUMDB=off.\n", 404));
    app.on(["GET", "HEAD"], "/*", async c => {
        const [, escaped = "", rest = ""] = /^\/(.+?)\/(@latest|@v\/.+)$/.exec(decodeURI(c.req.path)) ?? [];
        const modules = await index();
        const path = unescapedPath(escaped || c.req.path.slice(1));
        const found = modules.get(path);
        if (rest === "" || !found || found.versions.length + found.named.length === 0) return missing(c, path, modules);
        if (rest === "@v/list") return c.text(found.versions.map(version => `${version}\n`).join(""));
        const file = /^@v\/(.+)\.(info|mod|zip)$/.exec(rest);
        const version = rest === "@latest" ? found.versions.at(-1) : unescapedPath(file?.[1] ?? "");
        const kind = file?.[2] ?? "info";
        const there = version !== undefined && (kind === "zip" ? found.versions : all(found)).includes(version);
        if (!there) return missingVersion(c, path, version ?? "latest", found);
        const name = `${escapedPath(path)}/@v/${escapedPath(version)}.${kind}`;
        // a version's files never change
        return sendBundleFile(c.req.raw, bundle, GO_FOLDER + name, { etag: name, type: TYPES[kind]! });
    });
    return app;
}

const all = ({ versions, named }: GoModule): string[] => [...versions, ...named];

/** `go` prints the answer after "server response:". It asks for each part of an import's path, and shows the first answer. */
function missing(c: Context, path: string, modules: GoIndex): Response {
    const meant = misspelt(path, offered(modules).keys());
    return c.text(
        `${path} is not in this sandbox.${meant === undefined ? "" : ` Did you mean ${meant}?`} curl http://go.lab/ lists what is.\n`,
        404,
    );
}

function missingVersion(c: Context, path: string, version: string, { versions }: GoModule): Response {
    const newest = versions.at(-1);
    return c.text(
        newest === undefined
            ? `${path} ${version} is not in this sandbox.\n`
            : `${path} ${version} is not in this sandbox, which has ${versions.join(" and ")}. Ask for that: go get ${path}@${newest}\n`,
        404,
    );
}

const offered = (modules: GoIndex): GoIndex => new Map([...modules].filter(([, { versions }]) => versions.length > 0));

function overview(modules: GoIndex): string {
    const lines = [...offered(modules)].map(([path, { versions }]) => `  ${path} ${versions.join(", ")}`);
    return `go.lab, the Go module proxy of this sandbox, has ${lines.length} modules, with their versions:\n${lines.join("\n")}`;
}
