import { join } from "node:path";

/** The VM's thread under Node. A bundle must have it beside itself, as worker-entry.mjs. */
export const WORKER_SOURCE = join(import.meta.dirname, "worker.ts");
