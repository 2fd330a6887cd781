/** --internet and its settings. It implies the mirror, so they are a part of the mirror's flags and settings. */
import type { Relays } from "../hosting/relay/relays";
import { USUAL_PORTS } from "../sandbox/relay/relay";
import { usage } from "../shared/node/usage";

export const internetFlags = {
    internet: { type: "boolean" },
    "internet-port": { type: "string", multiple: true },
    "internet-trust-proxy": { type: "boolean" },
} as const;

export const internetHelp = `Real connections, but never for lessons (docs/reference/internet.md):

  --internet              let the guest connect to public addresses through this computer, on ports ${USUAL_PORTS.join(", ")}. Implies --mirror
  --internet-port N       a further port. May be repeated
  --internet-trust-proxy  give the proxy in HTTPS_PROXY names instead of checked addresses. It must then refuse private hosts itself`;

export interface InternetSettings {
    ports: readonly number[];
    trustsProxy: boolean;
}

export interface InternetValues {
    internet?: boolean | undefined;
    "internet-port"?: string[] | undefined;
    "internet-trust-proxy"?: boolean | undefined;
}

const MOST_PORTS = 100;

/** undefined without --internet, unless the page `isOffered` it. Throws "cli.usage". */
export function internetSettings(
    command: string,
    values: InternetValues,
    isOffered: boolean,
): InternetSettings | undefined {
    if (!values.internet && !isOffered) {
        const stray = (["internet-port", "internet-trust-proxy"] as const).find(flag => values[flag] !== undefined);
        if (stray) throw usage(command, `--${stray} needs --internet`);
        return undefined;
    }
    const further = values["internet-port"] ?? [];
    if (
        further.length > MOST_PORTS ||
        further.some(port => !/^[1-9]\d{0,4}$/.test(port) || Number(port) > 65535 || port === "53")
    )
        throw usage(
            command,
            `--internet-port takes a number from 1 to 65535 other than 53, at most ${MOST_PORTS} times`,
        );
    const ports = [...new Set([...USUAL_PORTS, ...further.map(Number)])].sort((one, other) => one - other);
    return { ports, trustsProxy: values["internet-trust-proxy"] ?? false };
}

/** Contacts nothing. With the flag, it says so on standard error. */
export async function openRelays(
    settings: { internet?: InternetSettings; isPersonal?: boolean } | undefined,
): Promise<Relays | undefined> {
    if (!settings?.internet) return undefined;
    const { Relays } = await import("../hosting/relay/relays");
    if (!settings.isPersonal)
        console.error(`Internet access is on, to public addresses on ports ${settings.internet.ports.join(", ")}.`);
    return new Relays(settings.internet);
}
