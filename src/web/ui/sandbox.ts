/**
 * The running sandbox as the interface sees it: machine, agent, engine client, files and preview as one object with one
 * state. `web/app/session/session.ts` builds it from the real parts, the component tests from plain objects.
 */
import type { ExecOptions, ExecResult } from "../../machine/agent/agent";
import type { Shell, ShellMemory } from "../../machine/agent/shell";
import type { DrydockError } from "../../shared/errors";
import type { Feed, Readable } from "../../shared/state/store";
import type { Cluster } from "../../sandbox/cluster-state/cluster";
import type { Lab } from "../../sandbox/inspector/inspector";
import type { GuestUsage, PublishedPort } from "../../machine/guest/guest-watch";
import type { PreviewBridge } from "../../sandbox/preview/bridge";
import type { MirrorChoice } from "../../sandbox/internet/mirror/offered-mirror";
import type { RelayedConnection } from "../../sandbox/internet/relayed-connection";
import type { RelayMode } from "../../sandbox/relay/guest-relay";
import type { Exchange } from "../../sandbox/internet/traffic";
import type { StartStage } from "../../machine/machine";

export type SandboxState =
    /** `loaded` and `total` in bytes; `total` is 0 if unknown. */
    | { kind: "starting"; stage: StartStage | "files"; loaded: number; total: number }
    /** There is a prompt. `docker` false: the engine is starting (after a cold boot), or starting again. */
    | {
          kind: "ready";
          docker: boolean;
          /** The snapshot could not be used. */ fallback: DrydockError | undefined;
          /** Why the engine is starting again. */ engineEnded?: DrydockError;
          /** The last one that a program has run and the CPU lacks. */ unknownInstruction?: string | undefined;
      }
    | { kind: "failed"; error: DrydockError };

/** The machine has stopped for a reason that may pass. */
export interface Stall {
    error: DrydockError;
    /** Milliseconds since 1970. */
    since: number;
}

/** What the guest asks its internet for, and the switch to the real one. */
export interface Network {
    /** Oldest first. */
    readonly exchanges: Readable<readonly Exchange[]>;
    /** To real hosts, oldest first. */
    readonly connections?: Readable<readonly RelayedConnection[]>;
    /** Without an id, all of them. */
    endConnection?(id?: number): void;
    /** Left out where the server decides that. */
    readonly relayMode?: Readable<RelayMode>;
    /** Clears the requests and connections that have ended. */
    clear(): void;
    /** The last request that was refused because the VM is an earlier release's. Left out where it cannot be. */
    readonly outdatedVm?: Readable<DrydockError | undefined>;
    /** Left out where the server has nothing to which the student could agree. */
    readonly mirror?: OfferedMirror | undefined;
    /** Whether the page asks real hosts for what it lacks. */
    readonly online: Readable<boolean>;
    /** Left out where the guest cannot go online. */
    setOnline?(on: boolean): void;
    /** Whether other images may answer for those that are missing. */
    readonly standIns: Readable<StandInState>;
    /** The student's choice. */
    setStandIns(on: boolean): void;
    /** Of the lesson that is open. `byDefault`: they are on unless the student has turned them off. */
    lessonWantsStandIns(on: boolean, byDefault?: boolean): void;
}

export interface OfferedMirror {
    readonly choice: Readable<MirrorChoice>;
    /** A command waits for the student's answer. */
    readonly isAsking: Readable<boolean>;
    /** The machine runs code of a link or an imported course. */
    readonly isForOthers: boolean;
    choose(on: boolean): void;
}

/** Who has turned stand-ins on. The lesson goes before: it needs them. */
export type StandInState = "off" | "student" | "lesson";

/** A shell on a pseudo terminal in the guest. */
export type TerminalShell = Pick<
    Shell,
    "output" | "write" | "resize" | "exit" | "close" | "state" | "events" | "memory"
>;

export interface Sandbox extends Readable<SandboxState> {
    /** The guest runs on the server's kernel, and the server answers its requests. */
    readonly native?: boolean;
    readonly preview: PreviewBridge;
    readonly network: Network;
    readonly cluster: Cluster;
    readonly lab: Lab;
    readonly ports: Readable<readonly PublishedPort[]>;
    readonly usage: Readable<GuestUsage | undefined>;
    readonly warmUp: Readable<"idle" | "running" | "done">;
    /** Set while the machine waits, for example for a piece of its disk that the network does not deliver. */
    readonly stall: Readable<Stall | undefined>;
    /** True after a step has passed, until the VM has paused for the next one's checkpoint. `skip` gives that up. */
    readonly inputHold: Readable<boolean> & { skip(): void };
    /** Waits for the prompt. Rejects if the machine has failed or the signal aborts. */
    openShell(options: {
        terminal: number;
        columns: number;
        rows: number;
        signal?: AbortSignal;
    }): Promise<TerminalShell>;
    /** A shell that was kept with the machine; undefined if the machine has none of this terminal. Rejects as `openShell` does. */
    resumeShell(
        options: { terminal: number; columns: number; rows: number; signal?: AbortSignal },
        memory: ShellMemory,
    ): Promise<TerminalShell | undefined>;
    /** Runs a program outside the terminals, once the workspace's files are in the machine. Rejects as `Agent.exec` does. */
    exec(argv: string[], options?: ExecOptions): Promise<ExecResult>;
    /** Call before the student acts. Resolves when background work has stopped. */
    giveWay(): Promise<void>;
    /** Starts a fresh machine and keeps the files. */
    restart(): Promise<void>;
    /** As `restart`, with this much memory, in MB. Left out where it cannot be chosen. */
    resize?(memory: number): Promise<void>;
    /** The kernel has killed a program, because the machine had no memory left. */
    readonly outOfMemory?: Pick<Feed<void>, "listen">;
}
