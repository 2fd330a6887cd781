/** --mirror and its settings, for `serve`, `class` and `exec`. */
import { join } from "node:path";
import { cacheFolder } from "../shared/node/cache";
import { usage } from "../shared/node/usage";
import type { PullThrough } from "../hosting/mirror/pull-through";
import { readHubLogin } from "../hosting/mirror/hub-login";
import { KINDS } from "../hosting/mirror/upstream";
import { chooseUpstreams, problemOf, upstreamChooser, type UpstreamChoices } from "../hosting/mirror/upstreams";
import { internetFlags, internetHelp, internetSettings, type InternetSettings, type InternetValues } from "./internet";

const DEFAULT_MEGABYTES = 4096;

export const mirrorFlags = {
    mirror: { type: "boolean" },
    "mirror-size": { type: "string" },
    "mirror-from": { type: "string", multiple: true },
    "mirror-allow": { type: "string", multiple: true },
    ...internetFlags,
} as const;

export const mirrorHelp = `Any public package, fetched once (docs/reference/mirror.md):

  --mirror                fetch packages and images for the guest from where this computer's own clients get theirs, and cache them
  --mirror-size MB        the cache's limit (default ${DEFAULT_MEGABYTES})
  --mirror-from KIND=URL  another upstream, or KIND=off. May be repeated. Kinds:
                          ${KINDS.join(", ")}
  --mirror-allow ORIGIN   a further host to which upstreams may redirect or link. May be repeated

DRYDOCK_DOCKER_HUB_USER, with DRYDOCK_DOCKER_HUB_TOKEN or DRYDOCK_DOCKER_HUB_TOKEN_FILE, logs the mirror in to Docker Hub.

${internetHelp}`;

export interface MirrorSettings extends UpstreamChoices {
    /** Bytes. */
    limit: number;
    internet?: InternetSettings;
}

interface Values extends InternetValues {
    mirror?: boolean | undefined;
    "mirror-size"?: string | undefined;
    "mirror-from"?: string[] | undefined;
    "mirror-allow"?: string[] | undefined;
}

/** undefined without --mirror, unless the page `mayOffer` the mirror to this computer's user. Throws "cli.usage". */
export function mirrorSettings(command: string, values: Values, mayOffer = false): MirrorSettings | undefined {
    const isGiven = values.mirror === true || values.internet === true;
    const internet = internetSettings(command, values, mayOffer && !isGiven);
    if (!isGiven && !mayOffer) {
        const stray = (["mirror-size", "mirror-from", "mirror-allow"] as const).find(
            flag => values[flag] !== undefined,
        );
        if (stray) throw usage(command, `--${stray} needs --mirror`);
        return undefined;
    }
    const size = values["mirror-size"] ?? String(DEFAULT_MEGABYTES);
    if (!/^[1-9]\d{0,8}$/.test(size)) throw usage(command, "--mirror-size takes a whole number of MB, at least 1");
    const from: UpstreamChoices["from"] = {};
    for (const choice of values["mirror-from"] ?? []) {
        const kind = KINDS.find(one => choice.startsWith(`${one}=`));
        if (!kind) throw usage(command, `--mirror-from takes KIND=URL or KIND=off; the kinds are ${KINDS.join(", ")}`);
        const address = choice.slice(kind.length + 1);
        const problem = address === "off" ? undefined : problemOf(address);
        if (problem) throw usage(command, `the address of --mirror-from ${kind} ${problem}`);
        from[kind] = address;
    }
    const allow = values["mirror-allow"] ?? [];
    if (allow.some(origin => problemOf(origin) !== undefined || new URL(origin).pathname !== "/"))
        throw usage(command, "--mirror-allow takes a scheme and a host, such as https://files.example.org");
    return {
        limit: Number(size) * 2 ** 20,
        from,
        allow,
        ...(internet && { internet }),
        ...(!isGiven && { isPersonal: true }),
    };
}

/** Prints the upstreams on standard error. Rejects with "mirror.login". */
export async function openMirror(settings: MirrorSettings | undefined): Promise<PullThrough | undefined> {
    if (!settings) return undefined;
    const [{ hostClients }, { openPullThrough }, { publicFetch }] = await Promise.all([
        import("../hosting/mirror/host-clients"),
        import("../hosting/mirror/pull-through"),
        import("../hosting/outbound/fetch"),
    ]);
    const login = await readHubLogin(process.env);
    const cache = {
        folder: join(cacheFolder(), "mirror"),
        limit: settings.limit,
        anyRegistry: settings.internet && settings.from.images !== "off" ? publicFetch(settings.internet) : undefined,
        tell: (text: string) => console.error(text),
    };
    if (settings.isPersonal) {
        const choose = upstreamChooser(settings, hostClients, login);
        return openPullThrough({
            ...cache,
            upstreams: async kind => {
                const { upstream, words } = await choose(kind);
                console.error(`  The mirror's upstream for ${kind}: ${words}`);
                return upstream;
            },
        });
    }
    const { upstreams, lines } = await chooseUpstreams(settings, hostClients, login);
    console.error("The mirror passes on whatever these upstreams give this computer without a login:");
    for (const line of lines) console.error(`  ${line}`);
    return openPullThrough({ ...cache, upstreams });
}
