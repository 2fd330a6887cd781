/** The page's end of the guest agent. Everything the page does inside the guest goes through here. */
import type { Bytes } from "../../shared/bytes/bytes";
import type { Duplex } from "../../shared/bytes/duplex";
import type { Stop } from "../../shared/async/lifetime";

export interface ExecOptions {
    /** Added to the agent's environment. */
    env?: Record<string, string>;
    /** Default "/". */
    cwd?: string;
    stdin?: Uint8Array | string;
    signal?: AbortSignal;
}

export interface ExecResult {
    stdout: string;
    stderr: string;
    /** Exit status; 128 + n if signal n ended it, as a shell reports it. */
    code: number;
}

/** A program in the guest, its three streams kept apart. Aborting the signal it was started with kills it. */
export interface GuestProcess {
    readonly stdin: WritableStream<Bytes>;
    readonly stdout: ReadableStream<Bytes>;
    readonly stderr: ReadableStream<Bytes>;
    readonly exit: Promise<number>;
    kill(signal?: "TERM" | "KILL" | "INT"): void;
}

export interface PtyOptions {
    argv: string[];
    env?: Record<string, string>;
    cwd?: string;
    columns: number;
    rows: number;
    /**
     * A name under which the terminal waits when its page goes. `attach` continues it on a connection with the same
     * page key; a connection with another key, or none, ends it.
     */
    keep?: string | undefined;
}

export interface AttachOptions {
    /** What `keep` named. */
    name: string;
    /** Bytes of its output that the page has seen. */
    seen: number;
    columns: number;
    rows: number;
}

/** A program on a pseudo terminal. */
export interface Pty {
    readonly output: ReadableStream<Bytes>;
    write(data: string | Uint8Array): Promise<void>;
    resize(columns: number, rows: number): void;
    readonly exit: Promise<number>;
    /** Hangs up. */
    close(): void;
}

export interface FileEntry {
    /** Path relative to the folder that was listed, "/" between parts. */
    path: string;
    kind: "file" | "folder" | "link" | "other";
    /** Bytes. */
    size: number;
    /** Permission bits. */
    mode: number;
    /** Milliseconds since 1970. */
    modified: number;
}

export type FileChange = { kind: "changed" | "removed"; path: string };

export interface GuestFiles {
    /** `limit` in bytes, default 16 MB: a larger file rejects with "agent.file-too-large". */
    read(path: string, options?: { limit?: number; signal?: AbortSignal }): Promise<Bytes>;
    /** Whole file, atomically (temporary file, rename); makes missing parent folders; keeps the mode of an existing file. */
    write(path: string, bytes: Uint8Array | string, options?: { mode?: number; signal?: AbortSignal }): Promise<void>;
    list(path: string, options?: { recursive?: boolean; signal?: AbortSignal }): Promise<FileEntry[]>;
    /** undefined if there is nothing at `path`. */
    stat(path: string): Promise<FileEntry | undefined>;
    makeFolder(path: string): Promise<void>;
    rename(from: string, to: string): Promise<void>;
    /** Removes a folder with everything in it. It is no error if nothing is there. */
    remove(path: string): Promise<void>;
    /**
     * Reports changes below `path`, including new folders, gathered over 50 ms. Paths are relative to `path`. A file
     * that `write` put there is left out, unless a program in the guest touched it as well, even at the same moment.
     */
    watch(path: string, onChange: (changes: FileChange[]) => void, onError?: (error: unknown) => void): Stop;
}

export type Address = { network: "unix"; path: string } | { network: "tcp"; host: string; port: number };

/** The headers of a message and the beginning of its body. */
export interface RecordedMessage {
    headers: readonly (readonly [name: string, value: string])[];
    /** At most 32 KB; 4 KB if the connection left HTTP. */
    body: Bytes;
    /** Of the whole body. */
    bytes: number;
}

/** An HTTP request that a program of the guest sent to a socket, and its answer. */
export interface CallRecord {
    /** Counts from 1 for each recording. */
    id: number;
    /** Milliseconds since 1970, guest clock. */
    began: number;
    /** undefined while the answer is not complete. */
    ended: number | undefined;
    caller: {
        pid: number;
        /** The process that started it. */
        parent: number;
        argv: readonly string[];
        /** It runs in a terminal. The page's own programs do not. */
        terminal: boolean;
        /** Its control group, which tells a container's program from others. */
        cgroup: string;
    };
    method: string;
    /** With the query. */
    path: string;
    /** undefined until there is an answer. */
    status: number | undefined;
    /** The answer ended the HTTP on this connection; what the server sent afterwards counts as the body. */
    raw: boolean;
    request: RecordedMessage;
    answer: RecordedMessage;
}

/** What an image's layer does to the layers below it. */
export interface LayerChange {
    /** Without a slash at the beginning. */
    path: string;
    kind: FileEntry["kind"];
    change: "added" | "changed" | "removed";
    /** Size of the file in this layer. */
    bytes: number;
    /** Size of the files below that nobody can see any more. */
    hidden: number;
}

/** A TCP connection that a program of the guest makes to a host outside. */
export interface OutgoingConnection {
    /** A name, or an IPv4 address. */
    host: string;
    port: number;
    /** The Docker engine, another program outside containers, or a container. Known only for ports 80 and 443. */
    from: "engine" | "guest" | "container";
}

export interface ConnectionHandler {
    /** False if there is no such host. */
    exists(name: string): Promise<boolean>;
    /**
     * Resolves to the other end, or to undefined if the handler of `serve` is to get its HTTP requests. Rejecting resets
     * the connection. `signal` aborts when the guest has given it up.
     */
    connect(connection: OutgoingConnection, signal: AbortSignal): Promise<Duplex | undefined>;
    /** A connection has ended before any request: its port is closed, or its client does not trust the sandbox's CA. */
    failed(host: string, port: number): Promise<void>;
}

/** The guest's way to real hosts. An agent of release 1.2 or earlier rejects with "agent.unknown-operation". */
export interface GuestConnections {
    /** Without one, only ports 80 and 443 answer. */
    handler: ConnectionHandler | undefined;
    /**
     * With `ports`, the handler decides about all names and connections, and the guest trusts the public CAs. While `on`,
     * real images get none of the sandbox's settings. It lasts until the next call or the end of this session.
     */
    setRelay(settings: { ports: readonly number[]; on: boolean }): Promise<void>;
    /** Has a terminal print one line before its next prompt. */
    note(text: string): Promise<void>;
}

export interface Agent {
    /**
     * Runs to the end and collects the output. Rejects only if the program could not be started or the agent is gone.
     */
    exec(argv: string[], options?: ExecOptions): Promise<ExecResult>;
    spawn(argv: string[], options?: Omit<ExecOptions, "stdin">): Promise<GuestProcess>;
    pty(options: PtyOptions): Promise<Pty>;
    /**
     * Continues a terminal that was kept. `from`: where its output goes on, after `seen` if the agent no longer has all
     * that the page has missed. Rejects with "agent.not-found", or "agent.unknown-operation" from an older agent.
     */
    attach(options: AttachOptions): Promise<Pty & { from: number }>;
    readonly files: GuestFiles;
    dial(address: Address, signal?: AbortSignal): Promise<Duplex>;
    /**
     * One HTTP request to a socket or port in the guest. The agent's HTTP client makes it and does not follow
     * redirects. `request.url` gives path and query (its host becomes the Host header). If nothing listens there,
     * rejects with "agent.refused".
     */
    http(address: Address, request: Request): Promise<Response>;
    /**
     * Reports the HTTP requests that programs of the guest make to the socket `path` from now on, without those made by
     * `http`: each when it begins and when it ends. `missed` requests came faster than they could be reported. Rejects
     * with "agent.too-old" if the machine's image lacks this; `onError` hears of what ends the recording later.
     */
    recordCalls(
        path: string,
        onNews: (news: CallRecord | { missed: number }) => void,
        onError: (error: unknown) => void,
    ): Promise<Stop>;
    /** Compares a layer's folder with those below it, the nearest first. Rejects with "agent.too-old" as above. */
    readLayer(path: string, below: readonly string[], signal?: AbortSignal): Promise<LayerChange[]>;
    /** Sets the guest's clock, milliseconds since 1970. */
    setTime(milliseconds: number): Promise<void>;
    /** Mixes 32 or more random bytes into the guest kernel's generator and forces a reseed. */
    reseed(bytes: Uint8Array): Promise<void>;
    /** Processor time and memory of the guest, for the status line. */
    usage(): Promise<{
        /** share 0..1 since the last call */ processor: number;
        memoryTotal: number;
        memoryAvailable: number;
    }>;
    /** Answers what the guest asks of the outside world. One handler at a time. */
    serve(handler: (request: Request) => Promise<Response> | Response): Stop;
    readonly connections: GuestConnections;
    /** While the machine stands still, the agent's silence is no failure. */
    standStill(still: boolean): void;
    /** Resolves with the reason when the connection has ended, whoever ended it. */
    readonly end: Promise<unknown>;
    /** Rejects or ends everything; the port stays open for another `connect`. */
    close(): void;
}
