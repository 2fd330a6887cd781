/** `bench --clusters`. */
import { packsOfLesson } from "../../../src/authoring/lesson-packs";
import { setUp } from "../../../src/cli/set-up";
import { currentImage } from "../../../src/image/store/current-image";
import { playgroundOf } from "../../../src/course/format/playground/playground";
import { ensurePage } from "../../../src/hosting/server/page";
import { startServer } from "../../../src/hosting/server/server";
import { STEP_SHARE } from "../flags";
import { clusterTable, type ClusterResult } from "./figures";
import type { ClusterOptions } from "./options";
import { scenarios } from "./scenarios";
import { visitCluster } from "./visit";

/** Prints a table for each cluster. The two versions take turns, so they meet the same computer. */
export async function benchClusters({ clusters, runs, against, reading }: ClusterOptions): Promise<ClusterResult[]> {
    const prebuilt = clusters.map(cluster => scenarios[cluster].playground);
    const packs = prebuilt.flatMap(id => packsOfLesson(playgroundOf(id)!));
    await setUp({ image: true, page: true, browser: true, packs, prebuilt });
    const server = await startServer({ port: 0, dist: await ensurePage(), image: (await currentImage()).folder });
    try {
        console.log(
            `First visits to each cluster: ${runs}. Reading: ${reading} s after the listing of nodes, then ${reading * STEP_SHARE} s before each measured command.`,
        );
        const results: ClusterResult[] = [];
        for (const cluster of clusters) {
            const result: ClusterResult = { cluster, visits: [], otherVisits: [] };
            for (let run = 1; run <= runs; run++) {
                const visit = (name: string, url: string) =>
                    visitCluster(url, scenarios[cluster], reading, line =>
                        console.error(`${cluster}, ${name}, visit ${run}: ${line}`),
                    );
                if (against !== undefined) result.otherVisits.push(await visit("other", against));
                result.visits.push(await visit("this", server.url));
            }
            console.log(`\n${clusterTable(result)}\n`);
            results.push(result);
        }
        return results;
    } finally {
        await server.close();
    }
}
