/** The messages between embed.js in a host page and the embedded page. The embedded page trusts none of them. */
import type { CheckResult, ExecResult, SandboxError, SandboxEvents } from "./api";

/** A browser may have cached the script of another release than the page's. */
export const PROTOCOL_VERSION = 1;

export type Theme = "light" | "dark";

/** What the element's attributes and children ask for. */
export interface Setup {
    theme: Theme;
    /** Goes before the browser's languages. */
    language?: string | undefined;
    files: [path: string, content: string][];
    editor: boolean;
    /** "", "auto", "8080" or "8080/path". */
    preview?: string | undefined;
    lesson?: string | undefined;
    step?: string | undefined;
    command?: string | undefined;
}

/** The only message to the window. It carries the port for all others. */
export interface Connect {
    drydock: number;
    setup: Setup;
}

export type Request =
    | { kind: "write"; path: string; content: string | Uint8Array }
    | { kind: "read"; path: string }
    | { kind: "run"; command: string; terminal?: number | undefined; interrupt?: boolean | undefined }
    | { kind: "exec"; command: string }
    | { kind: "check" }
    | { kind: "preview"; port: number; path?: string | undefined }
    | { kind: "theme"; theme: Theme }
    | { kind: "focus" };

export interface Results extends Record<Request["kind"], unknown> {
    read: string;
    exec: ExecResult;
    check: CheckResult;
}

export type SandboxEvent = {
    [Name in keyof SandboxEvents]: { kind: "event"; name: Name; detail: SandboxEvents[Name] };
}[keyof SandboxEvents];

export type FromFrame =
    | { kind: "connected" }
    | { kind: "result"; id: number; value: unknown }
    | { kind: "refusal"; id: number; error: SandboxError }
    /** The reader has pressed the key that gives the focus back to the host page. */
    | { kind: "leave" }
    | SandboxEvent;
