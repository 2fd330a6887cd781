/**
 * The mirror's only way to the network: GET and HEAD requests to one upstream. Students read its errors, so they name
 * no address; the cause does, for the server's terminal.
 */
import pLimit from "p-limit";
import { DrydockError } from "../../shared/errors";
import {
    isRegistryHost,
    notMirrored,
    OTHER_REGISTRIES,
    RATE_LIMITED,
    type RegistryHost,
} from "../../sandbox/internet/mirror/mirror";
import { fetchTrusted, type Fetch } from "../outbound/fetch";
import { NOT_PUBLIC } from "../outbound/public-address";
import { Reachability } from "./reachable";

/** "images" is Docker Hub. */
const IMAGE_KINDS = ["images", ...OTHER_REGISTRIES] as const;
export const KINDS = [
    "npm",
    "pypi",
    "go",
    "maven",
    "debian",
    "debian-security",
    "alpine",
    "ubuntu",
    ...IMAGE_KINDS,
] as const;
export type Kind = (typeof KINDS)[number];

export const isImageKind = (kind: Kind): kind is (typeof IMAGE_KINDS)[number] => IMAGE_KINDS.some(one => one === kind);

export interface Login {
    /** Of the registry's token service. No other gets the login. */
    origin: string;
    /** The header's value. */
    authorization: string;
}

export interface Upstream {
    /** Ends in a slash, and has no credentials. */
    url: string;
    /** Further origins, to which its redirects and its lists may lead. */
    origins?: readonly string[];
    /** Matches the URLs that a public registry is known to use for tokens and storage. */
    ownHosts?: RegExp | undefined;
    /** For a registry that a guest has chosen. It may lead to any https host that this lets through. */
    guardedFetch?: Fetch;
    /** Gives up within seconds if there is no network. A class server waits, since its line may only be slow. */
    failsFast?: boolean;
    /** Docker Hub only. */
    login?: Login | undefined;
    /** Go only: it is Go's default proxy, which redirects large archives to a storage host that no setting names. */
    redirectsArchives?: boolean | undefined;
    /** Names that the host treats as private: npm scopes, or Go's patterns. */
    private?: readonly string[];
    /** Go only: the checksum database. Its `url` ends in a slash. */
    checksums?: { name: string; url: string } | undefined;
}

export interface Fetched {
    /** Where the redirects led. */
    url: URL;
    headers: Headers;
    body: AsyncIterable<Uint8Array>;
}

export interface RequestOptions {
    /** Headers are empty if the upstream does not support HEAD. */
    method?: "GET" | "HEAD";
    /** A login can read private repositories, so the caller must know that this one is public. */
    withLogin?: boolean;
}

const MOST_REDIRECTS = 5;

/** Milliseconds without a byte, after which a request is given up. */
const SILENCE = 30_000;

/** Bytes of a list that is read into memory. npm's longest have tens of megabytes. */
const LONGEST_TEXT = 100 << 20;

/** So many are read at a time, which bounds the memory whatever a room asks for. */
const MOST_TEXTS = 8;

const LOGIN_REFUSED =
    "Mirror: Docker Hub refused the login, so pulls are anonymous from now on. Check the user name and the token, and restart the server.";

export class UpstreamClient {
    readonly #reading = pLimit(MOST_TEXTS);
    readonly #reachability = new Reachability();
    readonly #origins: ReadonlySet<string>;
    /** Dropped once it is refused: further attempts could lock the account. */
    #login: Login | undefined;

    /** `closed` cancels all requests. `tell` is for the server's terminal. */
    constructor(
        readonly kind: Kind | RegistryHost,
        readonly upstream: Upstream,
        private readonly closed: AbortSignal,
        private readonly tell: (text: string) => void,
    ) {
        this.#login = upstream.login;
        const { url, origins = [], checksums } = upstream;
        this.#origins = new Set([url, ...origins, ...(checksums ? [checksums.url] : [])].map(originOf));
    }

    get hasLogin(): boolean {
        return this.#login !== undefined;
    }

    get #isRegistry(): boolean {
        return this.kind === "images" || isRegistryHost(this.kind);
    }

    allows(url: URL): boolean {
        const { guardedFetch, ownHosts } = this.upstream;
        const isKnown = guardedFetch
            ? url.protocol === "https:" && url.port === ""
            : this.#origins.has(url.origin) || (ownHosts?.test(url.origin + url.pathname) ?? false);
        return /^https?:$/.test(url.protocol) && isKnown && !url.username && !url.password;
    }

    /**
     * `address` is relative to the upstream, or absolute. The caller reads the body to its end or leaves the loop.
     * Rejects with "internet.missing", "mirror.other-host", "mirror.rate-limited" or "mirror.unreachable".
     */
    async get(
        address: string,
        accept = "*/*",
        { method = "GET", withLogin = false }: RequestOptions = {},
    ): Promise<Fetched> {
        let url = new URL(address, this.upstream.url);
        let token: { origin: string; value: string } | undefined;
        let isStorage = false;
        for (let redirects = 0; redirects <= MOST_REDIRECTS;) {
            const { response, body } = await this.#request(
                url,
                {
                    Accept: accept,
                    ...(token?.origin === url.origin && { Authorization: `Bearer ${token.value}` }),
                },
                isStorage,
                method,
            );
            const { status, headers } = response;
            if (response.ok) return { url, headers, body };
            await response.body?.cancel();
            if (method === "HEAD" && [405, 501].includes(status)) return { url, headers: new Headers(), body };
            const location = headers.get("Location");
            const challenge = status === 401 ? headers.get("WWW-Authenticate") : null;
            if (status >= 300 && status < 400 && location !== null && URL.canParse(location, url.href)) {
                const next = new URL(location, url);
                isStorage = this.#leadsToStorage(url, next);
                url = next;
                redirects++;
            } else if (this.#isRegistry && token?.origin !== url.origin && challenge?.startsWith("Bearer "))
                // a redirect may lead to another repository, which nobody has shown to be public
                token = { origin: url.origin, value: await this.#token(challenge, withLogin && redirects === 0) };
            else if (status === 429) throw this.#rateLimited(url, response);
            // what needs a login is as good as absent, and students need not learn that it exists
            else if ([400, 401, 403, 404, 410].includes(status))
                throw notMirrored(`The mirror's ${this.kind} upstream has no such public file.`);
            else throw this.#unreachable(new Error(`${url.origin} responded with status ${status}`));
        }
        throw this.#unreachable(new Error(`${url.origin} redirects without end`));
    }

    async text(address: string, accept?: string): Promise<{ url: URL; text: string }> {
        return this.#reading(async () => {
            const { url, body } = await this.get(address, accept);
            return { url, text: await this.#textOf(body) };
        });
    }

    /** For content that is not in the form that its protocol has. */
    unreadable(cause?: unknown): DrydockError {
        return new DrydockError(
            "mirror.unreadable",
            `The mirror cannot read what its ${this.kind} upstream sent.`,
            "Whoever runs the server can choose another upstream with --mirror-from.",
            { cause },
        );
    }

    /** One hop, chosen by the upstream itself, and never from https to http. */
    #leadsToStorage(from: URL, to: URL): boolean {
        const { url, redirectsArchives = false } = this.upstream;
        const isArchive = from.origin === originOf(url) && from.pathname.endsWith(".zip");
        return redirectsArchives && isArchive && to.protocol === from.protocol && !to.username && !to.password;
    }

    async #textOf(body: Fetched["body"]): Promise<string> {
        const chunks: Uint8Array[] = [];
        let bytes = 0;
        for await (const chunk of body) {
            if ((bytes += chunk.byteLength) > LONGEST_TEXT) throw this.unreadable(new Error("the list is too long"));
            chunks.push(chunk);
        }
        return Buffer.concat(chunks).toString();
    }

    /** Registries want a token even for public images. */
    async #token(challenge: string, withLogin: boolean): Promise<string> {
        const field = (name: string) => new RegExp(`\\b${name}="([^"]*)"`).exec(challenge)?.[1] ?? "";
        if (!URL.canParse(field("realm"))) throw this.unreadable(new Error("its challenge has no realm"));
        const url = new URL(field("realm"));
        for (const name of ["service", "scope"]) if (field(name)) url.searchParams.set(name, field(name));
        const login = withLogin && this.#login?.origin === url.origin ? this.#login : undefined;
        const { response, body } = await this.#request(url, login ? { Authorization: login.authorization } : {});
        const text = await this.#textOf(body);
        if (login && [401, 403].includes(response.status)) {
            if (this.#login) this.tell(LOGIN_REFUSED);
            this.#login = undefined;
            return this.#token(challenge, false);
        }
        if (response.status === 429) throw this.#rateLimited(url, response);
        if (response.status > 429) throw this.#unreachable(new Error(`${url.origin} gave no token`));
        const token = response.ok ? /"(?:access_)?token"\s*:\s*"([\w.~+/=-]+)"/.exec(text)?.[1] : undefined;
        if (!token) throw notMirrored(`The mirror's ${this.kind} upstream has no such public file.`);
        return token;
    }

    async #request(
        url: URL,
        headers: Record<string, string>,
        isStorage = false,
        method = "GET",
    ): Promise<{ response: Response; body: Fetched["body"] }> {
        if (!isStorage && !this.allows(url))
            throw new DrydockError(
                "mirror.other-host",
                `The mirror's ${this.kind} upstream has this file on another host, which the mirror may not contact.`,
                this.upstream.guardedFetch
                    ? "It follows a registry only to https on port 443."
                    : "Whoever runs the server can permit it with --mirror-allow.",
                { cause: new Error(`the host is ${url.protocol}//${url.host}`) },
            );
        const silent = new AbortController();
        const within = async <T>(work: Promise<T>): Promise<T> => {
            const stop = () => silent.abort();
            const timer = setTimeout(stop, SILENCE);
            if (this.closed.aborted) stop();
            this.closed.addEventListener("abort", stop);
            try {
                return await work;
            } catch (thrown) {
                stop();
                throw this.#unreachable(thrown);
            } finally {
                clearTimeout(timer);
                this.closed.removeEventListener("abort", stop);
            }
        };
        const send = (): Promise<Response> =>
            (this.upstream.guardedFetch ?? fetchTrusted)(url, {
                method,
                headers,
                redirect: "manual",
                signal: silent.signal,
            });
        const response = await within(this.upstream.failsFast ? this.#reachability.guard(url, send) : send());
        async function* body(): AsyncGenerator<Uint8Array> {
            const reader = (response.body as ReadableStream<Uint8Array> | null)?.getReader();
            if (!reader) return;
            try {
                for (let part = await within(reader.read()); !part.done; part = await within(reader.read()))
                    yield part.value;
            } finally {
                await reader.cancel().catch(() => undefined); // a read has already thrown the stream's error
            }
        }
        return { response, body: body() };
    }

    #rateLimited({ origin }: URL, { headers }: Response): DrydockError {
        const seconds = /^\d{1,7}$/.exec(headers.get("Retry-After") ?? "")?.[0];
        const when = seconds === undefined ? "later" : `in ${Math.max(1, Math.ceil(Number(seconds) / 60))} min`;
        const isHub = this.kind === "images";
        const remedy = !isHub
            ? ""
            : this.hasLogin
              ? ". A paid account on Docker Hub has a higher limit"
              : ". For a higher limit, set DRYDOCK_DOCKER_HUB_USER and DRYDOCK_DOCKER_HUB_TOKEN: see docs/reference/mirror.md";
        return new DrydockError(
            RATE_LIMITED,
            `The mirror has reached the rate limit of ${isHub ? "Docker Hub" : `its ${this.kind} upstream`}.`,
            `What it has cached still works. Try again ${when}${isHub && !this.hasLogin ? ", or ask whoever runs the server to log the mirror in" : ""}.`,
            { cause: new Error(`${origin} responded with status 429, so try again ${when}${remedy}`) },
        );
    }

    #unreachable(cause: unknown): DrydockError {
        const refusal = cause instanceof Error ? cause.cause : undefined;
        if (refusal instanceof DrydockError && refusal.code === NOT_PUBLIC)
            return new DrydockError("mirror.unreachable", refusal.message, refusal.advice);
        return new DrydockError(
            "mirror.unreachable",
            `The mirror cannot reach its ${this.kind} upstream.`,
            "Try again later.",
            { cause },
        );
    }
}

const originOf = (address: string): string => new URL(address).origin;
