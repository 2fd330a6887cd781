/** The evidence of the working tree, and for --changed that of an earlier revision. */
import { execFile } from "node:child_process";
import { mkdtemp, rm, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { repositoryPins, sourceInputs } from "../../../src/authoring/passes/image-inputs";
import { PassRecords } from "../../../src/authoring/passes/records";
import { root } from "../../../src/shared/node/project";
import { mergeBase } from "../selection/git";
import type { Project } from "../selection/project";
import { Evidence, type AllInputs } from "./evidence";

const run = promisify(execFile);

/** That revision's own code computes them. If it cannot, every job counts as new. */
async function inputsAt(revision: string): Promise<AllInputs> {
    const cwd = await mkdtemp(join(tmpdir(), "drydock-earlier-"));
    try {
        const copy = 'set -o pipefail; git archive "$0" | tar -x -C "$1"';
        await run("bash", ["-c", copy, mergeBase(revision), cwd], { cwd: root });
        await symlink(join(root, "node_modules"), join(cwd, "node_modules"));
        const argv = ["--import=tsx", "tests/suites/evidence/inputs-main.ts"];
        return JSON.parse((await run(process.execPath, argv, { cwd, maxBuffer: Infinity })).stdout) as AllInputs;
    } catch {
        console.error(`The inputs of the tests at ${revision} are unknown, so all count as changed.`);
        return {};
    } finally {
        await rm(cwd, { recursive: true });
    }
}

/** `npm test` always builds its image from the sources, so a downloaded one does not count. */
export async function openEvidence(project: Project, since?: string): Promise<Evidence> {
    const earlier = since !== undefined && project.changes?.paths.length ? inputsAt(since) : undefined;
    return new Evidence(project, new PassRecords(await sourceInputs(await repositoryPins())), await earlier);
}
