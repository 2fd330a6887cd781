/** Why a host is out of reach. Clients say little about that, and `curl … | sh` may say nothing. */
import { adviceFor } from "../../shared/advice";
import { msg, sentences, type Translatable } from "../../shared/i18n/message";
import type { RelayProblem } from "./relay";

/** Why the guest has no relay. "absent": nothing offers one. */
export type Closed = "absent" | "lesson" | "off" | "imported" | "older-vm";

export type Obstacle = Closed | RelayProblem;

const REASONS: Record<Obstacle, (port: number) => Translatable> = {
    absent: () =>
        adviceFor({
            page: msg("This site gives the machine no internet access. Drydock on your own computer does."),
            commandLine: "This machine has no internet access without --internet.",
        }),
    lesson: () => msg("Lessons use only Drydock's catalogue. The playground has internet access."),
    off: () => msg("Turn on internet access in the Network tab."),
    imported: () => msg("This machine has run an imported course. Restart it in the playground for internet access."),
    "older-vm": () => msg("This machine was resumed from an earlier release, and has no internet access."),
    "not-public": () => msg("It has no public address, or this computer is offline."),
    port: port => msg("Port {port} is closed. Drydock opens it with --internet-port {port}.", { port: String(port) }),
    unreachable: () => msg("It does not accept the connection, or this computer is offline."),
    "proxy-refused": port =>
        msg(
            "The proxy refused a tunnel to port {port}. If it accepts only names, start Drydock with --internet-trust-proxy.",
            { port: String(port) },
        ),
    "proxy-only": () =>
        msg("This computer cannot look up its name. If only the proxy can, start Drydock with --internet-trust-proxy."),
    "proxy-setting": () => msg("This computer's proxy setting is not an http or https URL."),
    limit: () => msg("Too many connections are open. End some in the Network tab."),
    "no-server": () => msg("Drydock's server does not respond, or you are not signed in to its class."),
};

export const reasonOf = (obstacle: Obstacle, port: number): Translatable => REASONS[obstacle](port);

export const noticeOf = (host: string, obstacle: Obstacle, port: number): Translatable =>
    sentences(msg("{host} is out of reach.", { host }), reasonOf(obstacle, port));
