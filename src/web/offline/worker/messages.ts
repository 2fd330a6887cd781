/** What the page asks the service worker, with a port for the reply. `entry`: the path of a build's entry chunk. */
export type ShellRequest = { kind: "complete" | "tidy"; entry: string };

/** "refused": the worker is of another build or, for "tidy", another tab is open. */
export type ShellReply = "done" | "refused" | "failed";
