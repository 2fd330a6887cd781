import type { ClassClient } from "../client";
import type { Ledger } from "./ledger";
import type { LocalWork } from "./local-work";

/** What it takes to send or fetch the work in one lesson. */
export interface Exchange {
    client: Pick<ClassClient, "call">;
    ledger: Ledger;
    work: LocalWork;
    signal: AbortSignal;
}
