import { expect, onTestFinished } from "vitest";
import { currentImage } from "../../../src/image/store/current-image";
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
    const { disk, bareBase } = (await currentImage()).manifest;
    expect(visit.asked).toContain(`${visit.url}vm/${bareBase!.disk.table.path}`);
    expect(visit.asked).not.toContain(`${visit.url}vm/${disk.table.path}`);
    expect(visit.complaints).toEqual([]);
}
