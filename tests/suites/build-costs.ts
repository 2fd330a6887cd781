/** How long the builds take that a job needs and the cache lacks. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { preparedName } from "../../src/authoring/prebuilt/name";
import { ownLessons } from "../../src/cli/build/own-lessons";
import { currentImage } from "../../src/image/store/current-image";
import { CORE, packNamed, withNeeds } from "../../src/image/builder/packs/list";
import { builtPacks } from "../../src/image/builder/pipeline";
import { BUILD_SECONDS, packSeconds, stageSeconds } from "../../src/image/builder/progress/build-times";
import { CLUSTERS, kindOf } from "../../src/course/format/cluster-setup/registry";
import { preparedPath } from "../../src/machine/machine";
import type { BuildCosts } from "./selection/budget";

const stages = (...names: string[]): number => names.reduce((sum, name) => sum + stageSeconds(name)!, 0);

/** A guess: a lesson's setup without a cluster is a few commands. */
const LESSON_SETUP = 60;

export async function buildCosts(): Promise<BuildCosts> {
    const [built, lessons] = await Promise.all([builtPacks(), ownLessons()]);
    const image = built.includes(CORE) ? await currentImage().catch(() => undefined) : undefined; // none yet
    const lacking = lessons.filter(lesson => {
        const name = preparedName(lesson);
        return name !== undefined && !(image && existsSync(join(image.folder, preparedPath(name))));
    });
    return ({ packs, prebuilt = [] }) => {
        const costs = new Map<string, number>();
        for (const name of packs ? withNeeds(packs).filter(one => !built.includes(one)) : []) {
            costs.set(`pack ${name}`, name === CORE ? stages("kernel") : packSeconds(name));
            if (packNamed(name).images.some(({ preloaded }) => preloaded !== "nothing"))
                costs.set("base", stages("disk", "chunks", "snapshot", "rehearsal"));
        }
        for (const { id, cluster } of lacking.filter(lesson => prebuilt.includes(lesson.id))) {
            const kind = cluster && kindOf(cluster);
            const { clusterRehearsal } = BUILD_SECONDS;
            costs.set(kind ?? id, kind ? CLUSTERS[kind].setupSeconds + clusterRehearsal : LESSON_SETUP);
            if (kind && !image?.manifest.bareBase) costs.set("bare base", stages("disk", "chunks", "snapshot"));
        }
        return costs;
    };
}
