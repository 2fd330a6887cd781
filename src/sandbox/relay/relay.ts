/** What a guest needs of a relay, which makes real connections for it (docs/reference/internet.md). */
import type { Duplex } from "../../shared/bytes/duplex";
import { DrydockError } from "../../shared/errors";

/** Of the relay's WebSocket, below the page's address. */
export const RELAY_PATH = "relay";

/** ssh, http, https and git. */
export const USUAL_PORTS: readonly number[] = [22, 80, 443, 9418];

/** Both methods reject with a `RelayError`. */
export interface Relay {
    readonly ports: readonly number[];
    /** Resolves if the name has a public address. */
    lookUp(host: string): Promise<void>;
    /** `signal` ends the connection at any time. */
    connect(host: string, port: number, signal: AbortSignal): Promise<Duplex>;
}

/** Only this crosses the network: the cause may name an address or a proxy of the server's. */
export const RELAY_PROBLEMS = [
    "not-public",
    "port",
    "unreachable",
    "proxy-refused",
    /** There is a proxy, and this computer cannot look the name up itself. */
    "proxy-only",
    "proxy-setting",
    "limit",
    "no-server",
] as const;
export type RelayProblem = (typeof RELAY_PROBLEMS)[number];

export class RelayError extends DrydockError {
    constructor(
        readonly problem: RelayProblem,
        cause?: unknown,
    ) {
        super(`relay.${problem}`, `The relay made no connection: ${problem}.`, "", { cause });
    }
}

export const problemOf = (thrown: unknown): RelayProblem =>
    thrown instanceof RelayError ? thrown.problem : "unreachable";
