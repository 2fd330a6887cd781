/** The stages that any process is building in the cache: each has a folder `*.part`, and holds its lock. */
import { readdir, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { stagesFolder } from "../../../shared/node/cache";
import { isBuildLocked } from "../stage-runner/build-lock";
import { stageOfFolder } from "../stage-runner/stage-words";
import { stageSeconds } from "./build-times";

export interface RunningStage {
    name: string;
    /** Milliseconds since 1970. */
    started: number;
    /** Its latest report, which only the process that asked for the build gets. */
    progress?: string;
}

/** The oldest first. */
export async function runningStages(): Promise<RunningStage[]> {
    const names = await readdir(stagesFolder()).catch(() => []); // nothing built yet
    const running: RunningStage[] = [];
    for (const part of names.filter(name => name.endsWith(".part"))) {
        const folder = basename(part, ".part");
        if (!(await isBuildLocked(folder))) continue; // left by an interrupted build
        const found = await stat(join(stagesFolder(), part)).catch(() => undefined); // finished just now
        // some file systems record no time of birth
        if (found) running.push({ name: stageOfFolder(folder), started: found.birthtimeMs || found.mtimeMs });
    }
    return running.sort((one, other) => one.started - other.started);
}

/** 0 if it takes longer than usual; undefined if there is no figure for it. */
export function stageSecondsLeft(
    { name, started, progress = "" }: RunningStage,
    now = Date.now(),
    usual = stageSeconds(name),
): number | undefined {
    if (usual === undefined) return undefined;
    // by a percentage, the estimate does not run out on a slow computer
    const percent = /(\d+) %/.exec(progress)?.[1];
    const left = percent === undefined ? usual - (now - started) / 1000 : usual * (1 - Number(percent) / 100);
    return Math.max(0, Math.round(left));
}
