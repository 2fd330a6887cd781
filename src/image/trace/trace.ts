/** Notes what the guests of a run really use, so that its recorded pass depends on that and on nothing else. */
import { AsyncLocalStorage } from "node:async_hooks";
import { appendFileSync, readFileSync } from "node:fs";

export type Touched =
    | { kind: "guest"; native: boolean }
    /** A file of the sandbox's internet that was read; `path` is below `folder`. */
    | { kind: "file"; folder: string; path: string }
    /** An image that the engine had from the start. */
    | { kind: "preloaded"; ref: string };

export type Trace = (touched: Touched) => void;

/** Names a file to which a whole process and its children append one line of JSON for each. */
export const TRACE_VARIABLE = "DRYDOCK_TRACE";

const scope = new AsyncLocalStorage<Trace>();

/** For every guest that `work` opens. */
export const withTrace = <T>(trace: Trace, work: () => T): T => scope.run(trace, work);

/** undefined: nobody wants to know. */
export function currentTrace(): Trace | undefined {
    const file = process.env[TRACE_VARIABLE];
    return scope.getStore() ?? (file ? touched => appendFileSync(file, `${JSON.stringify(touched)}\n`) : undefined);
}

export const readTrace = (file: string): Touched[] =>
    [...new Set(readFileSync(file, "utf8").split("\n"))].filter(Boolean).map(line => JSON.parse(line) as Touched);
