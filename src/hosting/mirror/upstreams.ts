/** Chooses an upstream for each kind: the one on the command line, or else that of the host's client. */
import { isOtherRegistry } from "../../sandbox/internet/mirror/mirror";
import type { HostClients } from "./host-clients";
import { DOCKER_HUB, PUBLIC_ARCHIVES, PUBLIC_REGISTRIES } from "./public-registries";
import { isImageKind, KINDS, type Kind, type Login, type Upstream } from "./upstream";

export interface UpstreamChoices {
    /** An address, or "off". */
    from: Partial<Record<Kind, string>>;
    /** Origins that every upstream may lead to. */
    allow: readonly string[];
    /** The mirror is for this computer's own user, whose Docker would ask Docker Hub too. */
    isPersonal?: boolean;
    /** Set if guests may have internet access, and so could ask Docker Hub themselves. */
    internet?: object;
}

/** `words`: for the terminal. */
interface Chosen {
    upstream?: Upstream;
    words: string;
}

/** Asks a client when its kind is first wanted. */
export function upstreamChooser(
    { from, allow, isPersonal = false, internet }: UpstreamChoices,
    clients: HostClients,
    hubLogin?: Login,
): (kind: Kind) => Promise<Chosen> {
    const chosen = new Map<Kind, Promise<Chosen>>();
    const chooser = (kind: Kind): Promise<Chosen> => chosen.get(kind) ?? chosen.set(kind, choose(kind)).get(kind)!;

    async function choose(kind: Kind): Promise<Chosen> {
        if (from[kind] === "off") return { words: "off" };
        const advice = `Name an upstream with --mirror-from ${kind}=${kind === "images" ? DOCKER_HUB : "URL"}`;
        let configured: Upstream | undefined;
        if (isOtherRegistry(kind) || kind === "alpine" || kind === "ubuntu") {
            if (from[kind] === undefined && !(await chooser("images")).upstream)
                return { words: `off, as images is. ${advice}` };
            configured = { url: isOtherRegistry(kind) ? PUBLIC_REGISTRIES[kind].url : PUBLIC_ARCHIVES[kind] };
        } else if (kind === "debian-security") {
            const main = (await chooser("debian")).upstream;
            if (from[kind] === undefined && !main) return { words: `off, as debian is. ${advice}` };
            // whoever names a mirror does not expect apt's hosts to be contacted
            if (from.debian === undefined) configured = await clients[kind]().catch(() => undefined);
            configured ??= main && securityArchiveBeside(main);
        }
        // asked even if the address is given, for the names that are private
        else configured = await clients[kind]().catch(() => undefined);
        const login = kind === "images" ? hubLogin : undefined;
        const address =
            from[kind] ??
            configured?.url ??
            (kind === "images" && (login || isPersonal || internet) ? DOCKER_HUB : undefined);
        if (address === undefined)
            return { words: `off: its client is not installed, or names no upstream. ${advice}` };
        const problem = problemOf(address);
        if (problem) return { words: `off: the configured address ${problem}. ${advice}` };
        const url = new URL(address).href.replace(/\/?$/, "/");
        const own = configured?.url.replace(/\/?$/, "/") === url ? configured : undefined;
        const known = isImageKind(kind) && PUBLIC_REGISTRIES[kind].url === url ? PUBLIC_REGISTRIES[kind] : undefined;
        const upstream: Upstream = {
            ...configured,
            url,
            origins: [...(own?.origins ?? []), ...allow],
            redirectsArchives: own?.redirectsArchives,
            ownHosts: known?.ownHosts,
            login: known && login,
            ...(isPersonal && { failsFast: true }),
        };
        if (!login) return { upstream, words: url };
        const remark = known
            ? "with the login, for public repositories only"
            : "not Docker Hub itself, so the login is not used";
        return { upstream, words: `${url} (${remark})` };
    }
    return chooser;
}

/** Many mirrors have it there, but Debian does not require that. */
function securityArchiveBeside(main: Upstream): Upstream {
    const url = new URL(main.url);
    url.pathname = url.pathname.replace(/\/$/, "-security/");
    return { url: url.href };
}

/** `lines`: for the terminal, one for each kind. */
export async function chooseUpstreams(
    ...choices: Parameters<typeof upstreamChooser>
): Promise<{ upstreams: Partial<Record<Kind, Upstream>>; lines: string[] }> {
    const choose = upstreamChooser(...choices);
    const all = await Promise.all(KINDS.map(async kind => ({ kind, ...(await choose(kind)) })));
    return {
        upstreams: Object.fromEntries(all.flatMap(({ kind, upstream }) => (upstream ? [[kind, upstream]] : []))),
        lines: all.map(({ kind, words }) => `${kind.padEnd(6)}  ${words}`),
    };
}

/** An upstream that needs a login may hold private packages, so it is not even asked anonymously. */
export function problemOf(address: string): string | undefined {
    if (!/^https?:\/\//i.test(address) || !URL.canParse(address)) return "is not an http or https URL";
    const { username, password, search, hash } = new URL(address);
    return username || password || search || hash ? "has credentials or a query" : undefined;
}
