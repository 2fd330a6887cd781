/** Sandboxes as a server sees them. Only types: the portable folder's server has no drivers. */
import type { ClassGit } from "../../sandbox/internet/class-git";
import type { ServerOptions } from "../server/server";

export interface Access {
    kind: "class" | "link";
    /**
     * Whose a page's credential is: at most 128 characters, never reused for another person. undefined: nobody's. Asked
     * again while the page is connected. Rejects if that cannot be known at the moment.
     */
    ownerOf(credential: string): Promise<string | undefined>;
    /** The page's addresses, where a proxy does not pass the Host header on. */
    addresses: readonly string[];
    /** Reaches the class's repositories. */
    git?: Omit<ClassGit, "token">;
}

export interface SandboxOverview {
    /** `since`: milliseconds since 1970. */
    claimed: { owner: string; name: string; since: number }[];
    /** The owners in this gateway's queue, first to last. */
    waiting: string[];
    /** In the pool. */
    ready: number;
    max: number;
    /** Why sandboxes do not start, if they do not. */
    problem?: string | undefined;
}

export interface SandboxService {
    /** `options` with the gateway's WebSocket and its field of config.json. Call it once. */
    serve(options: ServerOptions, access: Access): ServerOptions;
    overview(): SandboxOverview;
    /** Ends the owner's sandbox; their page gets "gateway.restarted". False if they have none. */
    restart(owner: string): Promise<boolean>;
    /** Drops the pages' connections; call it before closing the server. Students' sandboxes keep running. */
    close(): Promise<void>;
}
