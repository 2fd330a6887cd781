/** A scratch run: a copy of the workspace, optionally a Compose project of its own, and the cleanup around them. */
import type { ExecOptions } from "../../../machine/agent/agent";
import { abortable } from "../../../shared/async/abort";
import { removeScratch } from "../../../machine/docker/scratch";
import { Transport } from "../../../machine/docker/transport";
import type { CheckContext } from "../check";
import { composeConfig } from "../inspect/compose-config";
import { COMPOSE_FILE, COPY, copyWorkspace, environment, killProcesses, removeCopy, writeComposeFile } from "./folder";
import { scratchProject } from "./project";
import { watchVolumes } from "./volumes";

/** Milliseconds for one cleanup. */
const CLEANUP_LIMIT = 45_000;

/** Milliseconds that a check needs beyond its script: for the cleanup of an aborted run before it, and for its own. */
export const SCRATCH_MARGIN = 2 * CLEANUP_LIMIT;

export interface ScratchWork<Result> {
    run(place: ExecOptions): Promise<Result>;
    /** Called instead of `run` if Compose rejects the student's files. */
    rejected(message: string): Result;
}

/** The last run on each engine. All runs use one name, and an aborted run is still cleaning up when its caller has left. */
const lastRuns = new WeakMap<object, Promise<unknown>>();

export function inScratch<Result>(
    mode: "files" | "compose",
    context: CheckContext,
    work: ScratchWork<Result>,
): Promise<Result> {
    const before = lastRuns.get(context.docker) ?? Promise.resolve();
    const run = before.then(() => withCleanup(context, () => prepareAndRun(mode, context, work)));
    lastRuns.set(context.docker, Promise.allSettled([run]));
    return abortable(run, context.signal);
}

async function prepareAndRun<Result>(
    mode: "files" | "compose",
    context: CheckContext,
    work: ScratchWork<Result>,
): Promise<Result> {
    await copyWorkspace(context);
    const place = { cwd: COPY, env: { ...environment } };
    if (mode === "files") return work.run(place);
    const config = await composeConfig(context, place);
    if ("rejected" in config) return work.rejected(config.rejected.replaceAll(COPY, "/workspace"));
    await writeComposeFile(context, scratchProject(config.model));
    return work.run({ ...place, env: { ...place.env, COMPOSE_FILE } });
}

async function withCleanup<Result>(context: CheckContext, work: () => Promise<Result>): Promise<Result> {
    const { exec } = context;
    const transport = new Transport(context);
    context.signal.throwIfAborted();
    // a page that was closed during a run has left everything behind
    await killProcesses(context);
    await removeScratch(transport, context.signal);
    const volumes = await watchVolumes(context);
    try {
        return await work();
    } finally {
        const signal = AbortSignal.timeout(CLEANUP_LIMIT);
        try {
            await killProcesses({ exec, signal });
            await removeScratch(transport, signal);
            await removeCopy({ exec, signal });
            await volumes.remove(transport, signal);
        } finally {
            volumes.stop();
        }
    }
}
