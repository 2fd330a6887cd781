import { CORE } from "../../../src/image/builder/packs/list";
import { planImage } from "../../../src/image/builder/plan";
import type { Reporter } from "../../../src/image/builder/stage-runner/reporter";
import type { Stage } from "../../../src/image/builder/stage-runner/stage";

const withAllNeeds = (stage: Stage): Stage[] => [...stage.needs.flatMap(withAllNeeds), stage];

/** The stages of the first image up to its snapshot and its pack, each after those that it needs. */
export async function firstStages(report: Reporter): Promise<Stage[]> {
    const plan = await planImage({ report, signal: new AbortController().signal });
    const last = [(await plan.base([])).snapshot, plan.packs.get(CORE)!.stage];
    return [...new Set(last.flatMap(withAllNeeds))];
}
