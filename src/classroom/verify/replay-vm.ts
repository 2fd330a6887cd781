import type { Shell } from "../../machine/agent/shell";
import type { ExpectationResult } from "../../course/checks/check";
import type { Observed } from "../../course/runner/runner";
import type { RunningCommands } from "../../course/runner/running-commands";
import type { SceneFailure } from "../../course/runner/setup";
import type { DockerLists } from "../hand-in/references";
import type { Step } from "../../course/format/lesson";
import type { Scene } from "../../course/format/setup";
import type { Workspace } from "../../course/workspace/workspace";

export type ReplayShell = Pick<
    Shell,
    "output" | "state" | "events" | "exit" | "write" | "resize" | "close" | "printed"
>;

/** A fresh VM with a lesson's start files. */
export interface ReplayVm {
    /** Aborts with the reason when the VM is lost or a limit is reached. */
    readonly signal: AbortSignal;
    readonly workspace: Pick<Workspace, "write" | "create" | "rename" | "remove" | "idle">;
    /** The engine that `docker` reaches in this terminal. */
    dockerIn(terminal: number): DockerLists;
    /** For the checks to see. */
    readonly running: RunningCommands;
    /** It started from a prebuilt checkpoint that holds the lesson's own setup, and not only its cluster. */
    readonly prepared: boolean;
    openShell(size: { columns: number; rows: number }, terminal: number): Promise<ReplayShell>;
    setUp(scene: Scene, keepFiles: boolean): Promise<SceneFailure | undefined>;
    check(step: Step, observed: Observed, readsOnly: boolean): Promise<ExpectationResult[]>;
    /** Whether the guest computes. Takes a second. */
    isBusy(): Promise<boolean>;
    sleep(milliseconds: number): Promise<void>;
    close(): Promise<void>;
}
