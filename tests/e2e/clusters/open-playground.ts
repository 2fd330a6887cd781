import { expect, onTestFinished } from "vitest";
import { preparedName } from "../../../src/authoring/prebuilt/name";
import { CLUSTERS } from "../../../src/course/format/cluster-setup/registry";
import { playgroundOf } from "../../../src/course/format/playground/playground";
import { clusterBaseIn } from "../../../src/image/store/cluster-bases";
import { currentImage } from "../../../src/image/store/current-image";
import { preparedPath } from "../../../src/machine/machine";
import { scenarios, type Cluster } from "../../bench/clusters/scenarios";
import { SLOW, Visit } from "../visit";

/** `tool`: a command that the cluster's setup installs. */
export async function listsItsNodes(kind: Cluster, tool: string): Promise<void> {
    const { playground, nodes } = scenarios[kind];
    const opened = Math.floor(Date.now() / 1000);
    const visit = await Visit.open();
    onTestFinished(() => visit.close());
    await visit.student.open(visit.url, playground);
    const status = async (command: string) => (await visit.student.type(command)).code;

    await expect.poll(() => status(nodes), { interval: 2_000, timeout: SLOW }).toBe(0);

    // otherwise the VM has ignored its prebuilt checkpoint and run the setup
    expect(await status(`[ $(stat -c %Y /usr/local/bin/${tool}) -lt ${opened} ]`)).toBe(0);
    const { folder, manifest } = await currentImage();
    const checkpoint = preparedPath(preparedName(playgroundOf(playground)!)!);
    // the build gives each cluster with a health check a base of its own
    const base = CLUSTERS[kind].healthCheck ? await clusterBaseIn(folder, manifest, checkpoint) : manifest.bareBase;
    const tables = new Set(visit.asked.filter(url => url.endsWith("-chunks.bin")));
    expect([...tables]).toEqual([`${visit.url}vm/${base!.disk.table.path}`]);
    expect(visit.complaints).toEqual([]);
}
