/** `image prepare` */
import { parseArgs } from "node:util";
import { aboutTime } from "../../../shared/text/estimate";
import { currentImage } from "../../../image/store/current-image";
import { usage } from "../../../shared/node/usage";
import { CLUSTERS, isLargeKind, LARGE_KINDS, type LargeKind } from "../../../course/format/cluster-setup/registry";
import { playgroundId } from "../../../course/format/lesson-address";
import { withBuilder, type Builder, type Building } from "../../build/builder";
import { checkpointSeconds } from "../../build/costs";
import { isFixed, lacksPacks } from "../../build/fixed-image";
import { buildLargeCheckpoint, hasLargeCheckpoint } from "../../build/large-checkpoints";

export async function prepareCommand(argv: string[]): Promise<number> {
    const { positionals } = parseArgs({ args: argv, allowPositionals: true });
    const unknown = positionals.find(name => !isLargeKind(name));
    if (unknown !== undefined)
        throw usage("image", `there is no cluster "${unknown}" to prepare; choose from ${LARGE_KINDS.join(", ")}`);
    await withBuilder(async (builder, building) => {
        if (positionals.length === 0) await builder.checkpoints("all", building);
        for (const kind of positionals.filter(isLargeKind)) await prepareCluster(kind, builder, building);
    });
    return 0;
}

async function prepareCluster(kind: LargeKind, builder: Builder, building: Building): Promise<void> {
    const image = await currentImage();
    const title = `${CLUSTERS[kind].title} cluster`;
    if (!hasLargeCheckpoint(kind, image)) {
        if (await isFixed(image)) throw await lacksPacks(image, [kind]);
        const time = aboutTime(checkpointSeconds(kind, image));
        building.report.note(`Building the ${title} takes ${time}. Ctrl-C stops it; finished stages are kept.`);
        await buildLargeCheckpoint(kind, builder, currentImage, building);
    } else if (!(await isFixed(image))) {
        await builder.checkpoints([playgroundId(kind)], building); // its later stages may have been interrupted
    }
    building.report.note(`The ${title} is ready.`);
}
