/** Starts a playground's cluster for `exec --cluster`, as the page and `solve` do. */
import { presentState } from "./solve-target";
import { definitionOf } from "../../course/format/cluster-setup/cluster";
import type { Lesson } from "../../course/format/lesson";
import { whyNotOnSandbox } from "../../course/format/requirements/sandbox-needs";
import { actsOf, setScene, type SceneAct, type SceneGuest } from "../../course/runner/setup";
import { WORKSPACE } from "../../course/workspace/workspace";
import type { HeadlessOptions } from "../../image/headless/headless";
import { clockSetterFor } from "../../machine/guest/clock";
import type { SandboxOffer } from "../../shared/domain/sandbox-offer";
import { DrydockError } from "../../shared/errors";
import { inEnglish } from "../../shared/i18n/translate";

/** `offer`: of the sandboxes, if it runs on one. Rejects with "sandbox.unfit" if they cannot hold the cluster. */
export async function clusterOptions(
    playground: Lesson,
    offer: SandboxOffer | undefined,
    memory: number | undefined,
): Promise<HeadlessOptions> {
    const why = offer && whyNotOnSandbox(playground, offer);
    if (why !== undefined)
        throw new DrydockError(
            "sandbox.unfit",
            `A sandbox cannot run this cluster. ${inEnglish(why)}`,
            "Leave out --sandboxes to run it in the VM, or see docs/reference/sandboxes.md for what the host needs.",
        );
    const leastMemory = playground.requires.memory;
    // a checkpoint has a fixed size of memory
    const prepared = offer || (memory ?? leastMemory) !== leastMemory ? undefined : await presentState(playground);
    return { leastMemory, prepared, setClock: clockSetterFor(definitionOf(playground.cluster)) };
}

const describe = (act: SceneAct): string => (act.kind === "run" ? act.command.split("\n")[0]! : `write ${act.path}`);

/** In a VM that began with the prebuilt checkpoint, each command exits at once. Rejects with "exec.cluster". */
export async function startCluster({ prepare, title }: Lesson, { agent }: Pick<SceneGuest, "agent">): Promise<void> {
    const acts = actsOf(prepare!);
    const onAct = (index: number): void => {
        if (acts[index]!.kind === "run") console.error(`${title}: ${describe(acts[index]!)}`);
    };
    const write: SceneGuest["write"] = (path, content) => agent.files.write(`${WORKSPACE}/${path}`, content);
    const failure = await setScene(prepare!, { agent, write }, { onAct });
    if (!failure) return;
    if (failure.output) console.error(failure.output);
    throw new DrydockError(
        "exec.cluster",
        `The cluster's setup failed at \`${describe(failure.act)}\`. ${failure.message}`,
        "Your command was not run. Try again when the computer is less busy.",
    );
}
