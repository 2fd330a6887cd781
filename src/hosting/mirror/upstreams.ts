/** Chooses an upstream for each kind: the one on the command line, or else that of the host's client. */
import type { HostClients } from "./host-clients";
import { KINDS, type Kind, type Upstream } from "./upstream";

export interface UpstreamChoices {
    /** An address, or "off". */
    from: Partial<Record<Kind, string>>;
    /** Origins that every upstream may lead to. */
    allow: readonly string[];
}

/** `lines`: for the terminal, one for each kind. */
export async function chooseUpstreams(
    { from, allow }: UpstreamChoices,
    clients: HostClients,
): Promise<{ upstreams: Partial<Record<Kind, Upstream>>; lines: string[] }> {
    const upstreams: Partial<Record<Kind, Upstream>> = {};
    const choose = async (kind: Kind): Promise<string> => {
        if (from[kind] === "off") return "off";
        // asked even if the address is given, for the names that are private
        const configured = await clients[kind]().catch(() => undefined);
        const address = from[kind] ?? configured?.url;
        const advice = `Name an upstream with --mirror-from ${kind}=URL`;
        if (address === undefined) return `off: its client is not installed, or names no upstream. ${advice}`;
        const problem = problemOf(address);
        if (problem) return `off: the configured address ${problem}. ${advice}`;
        const url = new URL(address).href.replace(/\/?$/, "/");
        const isConfigured = configured?.url.replace(/\/?$/, "/") === url;
        const origins = [...((isConfigured && configured.origins) || []), ...allow];
        const redirectsArchives = isConfigured ? configured.redirectsArchives : undefined;
        upstreams[kind] = { ...configured, url, origins, redirectsArchives };
        return url;
    };
    const lines = await Promise.all(KINDS.map(async kind => `${kind.padEnd(6)}  ${await choose(kind)}`));
    return { upstreams, lines };
}

/** An upstream that needs a login may hold private packages, so it is not even asked anonymously. */
export function problemOf(address: string): string | undefined {
    if (!/^https?:\/\//i.test(address) || !URL.canParse(address)) return "is not an http or https URL";
    const { username, password, search, hash } = new URL(address);
    return username || password || search || hash ? "has credentials or a query" : undefined;
}
