/** The web server: the page on one port, the preview's own origin on the next. */
import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import { join } from "node:path";
import { unescape } from "node:querystring";
import { DrydockError, messageOf } from "../../shared/errors";
import { FROZEN_LOCK } from "../../shared/domain/frozen-paths";
import { locate, sendFile } from "../../shared/node/file-serving/files";
import { listen, type Certificate, type Listening, type UpgradeListener } from "./listen";
import {
    bridgePolicy,
    commonHeaders,
    embeddersFor,
    headersFor,
    type Origins,
    originsFor,
    PICTURE_POLICY,
    previewHeaders,
    previewOrigins,
    tabPolicy,
} from "./security/headers";
import { EMBED_PAGE, listedOrigins, type EmbedOrigins } from "./security/embedding";
import { answerPack, type ServedPacks } from "./pack-routes";
import { configuredEmbedders, configuredOrigins, RUNNER_FILE } from "./security/preview-policy";
import { previewTab } from "./preview-tab";
import { isPublished, type ServedSite } from "./served-site";
import { sendSiteList } from "./site-list";
import { currentImageId, findVmFile, type ServedImages } from "./vm-files";

/** Files by the id of what they belong to, and their path in it. */
export interface ServedFiles {
    readonly ids: readonly string[];
    /** Those that a page lists only if its class names them. */
    readonly unlisted?: readonly string[];
    /** undefined if there is no such file. */
    file(id: string, path: string): Promise<string | Uint8Array | undefined>;
    /** All of them. Without it, they cannot be downloaded for offline use. */
    files?(id: string): Promise<ReadonlyMap<string, string | Uint8Array>>;
    /** Those of frozen projects, which `files` leaves out. */
    frozenParts?(id: string): Promise<ReadonlyMap<string, { bytes: number; sha256: string }>>;
}

export interface ServerOptions extends ServedImages {
    /** First port to try, default 5173; the next free pair is used. 0 lets the system choose. */
    port?: number;
    /** Default: the port after the page's. */
    previewPort?: number;
    /** The page's and the preview's public origins, if a proxy forwards them to the two ports. */
    secondOrigin?: Origins;
    /** Default: those that `site` lists, or else none. A server is often private, which a foreign page must not undo. */
    embedOrigins?: EmbedOrigins | undefined;
    /** Address to listen on, default "localhost" (this machine only). */
    host?: string;
    /** Folder of the built page. */
    dist: string;
    /** Set if `dist` is a written site. */
    site?: ServedSite;
    /** Builds the packs that the image lacks. */
    packs?: ServedPacks;
    /** Whether the image is still being built. None is served meanwhile: one from earlier sources may not fit the page. */
    isImagePending?: () => boolean;
    /** Courses beside the page's own, below /courses/<id>/. */
    courses?: ServedFiles;
    version?: string;
    /** The text of /NOTICES.txt for the page in `dist`; without it, the file there is served. */
    notices?: (dist: string) => Promise<string>;
    /** A file of the page's own course, by its path below /lessons/, in place of the built one. */
    lessons?: (path: string) => Promise<string | Uint8Array | undefined>;
    /** Files and routes that get a 404. `path`: as in site.json. */
    isLeftOut?: (path: string) => boolean;
    /** Answers everything below /author/, for an author's preview. */
    author?: (request: IncomingMessage, response: ServerResponse) => Promise<void>;
    /** Further handlers by path prefix, such as "/class/". They get every method. */
    routes?: Record<string, (request: IncomingMessage, response: ServerResponse) => Promise<void>>;
    /** A request on the page's port waits for it. */
    admit?: (request: IncomingMessage, response: ServerResponse) => Promise<void>;
    /** Takes the WebSockets on the page's port. Its owner closes them. */
    upgrade?: UpgradeListener;
    /** Further fields of config.json. */
    config?: Record<string, unknown>;
    /** Serves the page over https. The preview then has no origin of its own, which the certificate would not cover. */
    tls?: Certificate;
    /** Serves the page instead of `dist` (Vite's development server). */
    middleware?: (request: IncomingMessage, response: ServerResponse) => void;
}

export interface RunningServer {
    /** The page's address, with a slash at the end. */
    url: string;
    /** The preview's address for this computer's browser, with a slash at the end. */
    previewUrl: string;
    close(): Promise<void>;
}

/** Ports tried after the first before giving up. */
const TRIES = 20;

/** Hyper-V and WSL reserve ports in blocks of this size, often several in a row, and Windows then reports EACCES. */
const RESERVED_BLOCK = 100;

/** Below this, EACCES means that the user is not root, and moving far away would only hide that. */
const FIRST_UNPRIVILEGED_PORT = 1024;

function nextPort(port: number, code: string): number {
    if (port === 0) return 0;
    return port + (code === "EACCES" && port >= FIRST_UNPRIVILEGED_PORT ? RESERVED_BLOCK : 2);
}

/**
 * Rejects with "serve.port-taken" if no pair of ports is free, and with "serve.address" if `host` is not an address of
 * this machine.
 */
export async function startServer(options: ServerOptions): Promise<RunningServer> {
    const host = options.host ?? "localhost";
    const ports = { page: 0, preview: 0 };
    const page = guarded(
        header => {
            const origins = configuredOrigins(header, options.secondOrigin) ?? originsFor(header, ports);
            // a site's documents have a policy that does not know the second origin, and an https page cannot frame plain http
            return origins && (options.site || options.tls) ? { ...origins, previews: [] } : origins;
        },
        (request, response, origins) => servePage(request, response, origins, options),
    );
    const preview = guarded(
        header => configuredEmbedders(header, options.secondOrigin) ?? embeddersFor(header, ports),
        (request, response, embedders) => servePreview(request, response, embedders, options),
    );
    const first = options.port ?? 5173;
    for (let attempt = 0, wanted = first; ; attempt++) {
        const open: Listening[] = [];
        try {
            open.push(await listen(page, wanted, host, options.tls, options.upgrade));
            ports.page = open[0]!.port;
            open.push(await listen(preview, options.previewPort ?? (wanted === 0 ? 0 : ports.page + 1), host));
            ports.preview = open[1]!.port;
        } catch (thrown) {
            await Promise.all(open.map(one => one.close()));
            const code = (thrown as NodeJS.ErrnoException).code;
            if (code === "EADDRNOTAVAIL" || code === "ENOTFOUND")
                throw new DrydockError(
                    "serve.address",
                    `This computer has no address ${host}.`,
                    "Use --host localhost, or --host 0.0.0.0 for every address.",
                    { cause: thrown },
                );
            const pinned = options.previewPort !== undefined && options.previewPort !== 0;
            if ((code !== "EADDRINUSE" && code !== "EACCES") || pinned || attempt >= TRIES)
                throw new DrydockError(
                    "serve.port-taken",
                    `Port ${first} or the next one cannot be used (${messageOf(thrown)}).`,
                    "Choose another port with --port.",
                    { cause: thrown },
                );
            wanted = nextPort(wanted, code);
            continue;
        }
        const name = host === "0.0.0.0" || host === "::" ? "localhost" : host.includes(":") ? `[${host}]` : host;
        return {
            url: `${options.tls ? "https" : "http"}://${name}:${ports.page}/`,
            previewUrl: `${previewOrigins(ports.preview)[0]}/`,
            close: async () => {
                await Promise.all(open.map(one => one.close()));
            },
        };
    }
}

/** What holds for every request: it gets our headers, its host must be one that `known` accepts, and it always ends. */
function guarded<T>(
    known: (hostHeader: string | undefined) => T | undefined,
    handler: (request: IncomingMessage, response: ServerResponse, host: T) => Promise<void>,
): RequestListener {
    return (request, response) => {
        for (const [name, value] of Object.entries(commonHeaders)) response.setHeader(name, value);
        const host = known(request.headers.host);
        if (host === undefined) return plain(response, 400, "This server does not answer to that host name.");
        handler(request, response, host).catch((thrown: unknown) => {
            console.error(`${request.url}: ${messageOf(thrown)}`);
            if (response.headersSent) response.destroy();
            else plain(response, 500, "The server could not read the file.");
        });
    };
}

function plain(response: ServerResponse, status: number, text: string): void {
    response
        .writeHead(status, { "Content-Type": "text/plain; charset=utf-8", "Cache-Control": "no-store" })
        .end(`${text}\n`);
}

/** Answers a request that wants to change something, since nothing here can be changed. True if it was one. */
function refused(request: IncomingMessage, response: ServerResponse): boolean {
    if (request.method === "GET" || request.method === "HEAD") return false;
    response.setHeader("Allow", "GET, HEAD");
    plain(response, 405, "Only GET and HEAD are allowed.");
    return true;
}

const pathOf = (request: IncomingMessage): string => (request.url ?? "/").split("?", 1)[0]!;

/** One spelling for all the paths that `locate` may resolve to a file or to its compressed copy, on any file system. */
const canonical = (path: string): string =>
    unescape(path).split("/").filter(Boolean).join("/").toLowerCase().replace(/\.br$/, "");

async function servePage(
    request: IncomingMessage,
    response: ServerResponse,
    origins: Origins,
    options: ServerOptions,
): Promise<void> {
    if (options.admit) await options.admit(request, response);
    const path = pathOf(request);
    const development = options.middleware !== undefined;
    const embedOrigins = path === `/${EMBED_PAGE}` ? await configuredEmbedOrigins(options) : undefined;
    for (const [name, value] of Object.entries(headersFor(path, origins, development, embedOrigins)))
        response.setHeader(name, value);
    const tab = previewTab(request.url ?? "/", origins.previews);
    if (tab !== undefined) {
        response.setHeader("Content-Security-Policy", tabPolicy(origins));
        if (refused(request, response)) return;
        return void response
            .writeHead(200, { "Content-Type": "text/html; charset=utf-8", "Cache-Control": "no-store" })
            .end(tab);
    }
    if (options.isLeftOut?.(canonical(path))) return plain(response, 404, "There is no such page.");
    for (const [prefix, handler] of Object.entries(options.routes ?? {}))
        if (path.startsWith(prefix)) return handler(request, response);
    if (options.author && path.startsWith("/author/")) return options.author(request, response);
    if (path.startsWith("/packs/")) {
        const answer = await answerPack(request, path.slice("/packs/".length), options.packs);
        return "refused" in answer ? plain(response, answer.refused, answer.text) : sendJson(response, answer);
    }
    if (options.middleware && path !== "/config.json" && !/^\/(vm|courses)\//.test(path))
        return options.middleware(request, response);
    if (refused(request, response)) return;
    if (path === "/config.json") return sendConfig(response, origins, options);
    if (options.isImagePending?.() && /^\/(vm\/|site\.json$|NOTICES\.txt$)/.test(path))
        return plain(response, 503, "The server is still building the VM image.");
    if (options.notices && path === "/NOTICES.txt") return plain(response, 200, await options.notices(options.dist));
    if (!(await isPublished(options.site, path))) return plain(response, 404, "There is no such page.");
    if (path === "/site.json" && !options.author && !(await locate(options.dist, path)))
        return sendSiteList(request, response, options);
    const [, id, rest] = /^\/courses\/([a-z0-9-]+)\/([\w./-]+)$/.exec(path) ?? [];
    if (path.startsWith("/courses/"))
        return sendCourseFile(response, rest, async name => options.courses?.file(id!, name));
    if (options.lessons && canonical(path).startsWith("lessons/"))
        return sendCourseFile(response, path.slice("/lessons/".length), options.lessons);
    if (path.startsWith("/vm/")) {
        // an author's lessons change while they are shown: their scenes are set as they are now
        const isOutdated = options.author !== undefined && path.startsWith("/vm/prepared/");
        const found = isOutdated ? undefined : await findVmFile(options, path.slice("/vm/".length));
        if (!found) return plain(response, 404, "The VM image has no such file.");
        return sendFile(request, response, found.file, { cache: found.cache });
    }
    // The preview's files belong to the other origin only.
    const file = path.startsWith("/preview/")
        ? undefined
        : await locate(options.dist, path === "/" ? "/index.html" : path);
    if (!file) return plain(response, 404, "There is no such page.");
    const isVersioned = path.startsWith("/assets/") || request.url?.startsWith(`/${RUNNER_FILE}?visit=`);
    return sendFile(request, response, file, { cache: isVersioned ? "forever" : "revalidate" });
}

/** For both the header and config.json, so that the browser and the embedded page agree. */
async function configuredEmbedOrigins({ site, embedOrigins }: ServerOptions): Promise<readonly string[] | undefined> {
    const written: { embedOrigins?: string[] } | undefined = await site?.config();
    return listedOrigins(embedOrigins ?? written?.embedOrigins ?? []);
}

async function servePreview(
    request: IncomingMessage,
    response: ServerResponse,
    embedders: readonly string[],
    options: ServerOptions,
): Promise<void> {
    for (const [name, value] of Object.entries(previewHeaders)) response.setHeader(name, value);
    response.setHeader("Content-Security-Policy", bridgePolicy(embedders));
    if (refused(request, response)) return;
    const isWorker =
        request.headers["service-worker"] === "script" || request.headers["sec-fetch-dest"] === "serviceworker";
    if (isWorker && pathOf(request) !== "/service-worker.js")
        return plain(response, 403, "Only the preview's own script is a service worker here.");
    const folder = join(options.dist, "preview");
    const file = await locate(folder, pathOf(request));
    if (file) return sendFile(request, response, file, { cache: "revalidate" });
    if (request.headers["sec-fetch-dest"] === "document")
        return plain(
            response,
            403,
            "Pages of the machine are shown inside Drydock only. Use the preview pane of its tab.",
        );
    // Anything else is for the guest and should have gone through the service worker: answer with a document that
    // installs it and loads again.
    const waiting =
        request.headers["sec-fetch-dest"] === undefined ||
        /^(iframe|frame)$/.test(String(request.headers["sec-fetch-dest"]))
            ? await locate(folder, "/waiting.html")
            : undefined;
    if (!waiting) return plain(response, 404, "The preview's service worker should answer this, but it is not active.");
    return sendFile(request, response, waiting, { cache: "revalidate" });
}

function sendJson(response: ServerResponse, value: object): void {
    response.writeHead(200, { "Content-Type": "application/json; charset=utf-8", "Cache-Control": "no-store" });
    response.end(JSON.stringify(value));
}

async function sendConfig(response: ServerResponse, origins: Origins, options: ServerOptions): Promise<void> {
    const frozen: string[] = [];
    for (const id of options.courses?.ids ?? [])
        if ((await options.courses?.file(id, FROZEN_LOCK)) !== undefined) frozen.push(id);
    sendJson(response, {
        ...(await options.site?.config()),
        previewOrigins: origins.previews,
        previewOrigin: origins.previews[0], // the first release's field
        embedOrigins: await configuredEmbedOrigins(options),
        version: options.version ?? "development",
        ...(options.isImagePending?.() ? { imagePending: true } : { image: await currentImageId(options) }),
        courses: options.courses?.ids ?? [],
        ...(options.courses?.unlisted?.length && { unlisted: options.courses.unlisted }),
        ...(frozen.length > 0 && { frozen }),
        ...(options.author && { author: true }),
        ...options.config,
    });
}

/** By the ending of a course's files: what `packCourse` writes, its pictures and handouts, and frozen files. */
const courseTypes: Record<string, string> = {
    json: "application/json; charset=utf-8",
    svg: "image/svg+xml",
    png: "image/png",
    jpg: "image/jpeg",
    webp: "image/webp",
    pdf: "application/pdf",
    bin: "application/octet-stream",
};

async function sendCourseFile(
    response: ServerResponse,
    path = "",
    read: NonNullable<ServerOptions["lessons"]>,
): Promise<void> {
    const type = courseTypes[path.split(".").at(-1)!.toLowerCase()];
    const content = type === undefined ? undefined : await read(path);
    if (content === undefined) return plain(response, 404, "There is no such file of a course.");
    response.setHeader("Content-Security-Policy", PICTURE_POLICY);
    // some browsers' viewers show nothing under this policy
    if (type === courseTypes.pdf) response.setHeader("Content-Disposition", "attachment");
    response.writeHead(200, { "Content-Type": type!, "Cache-Control": "no-cache" }).end(content);
}
