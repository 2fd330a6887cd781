import { expect, test } from "vitest";
import { preparedName } from "../../../src/authoring/prepared/name";
import { onCluster } from "../../../src/lesson/cluster/on-cluster";
import { clusterPlaygrounds, playground } from "../../../src/lesson/playground";
import { isLeftOut } from "../../../src/site/image/base-files";

test("a site has a cluster's checkpoint only with the pack for it", () => {
    const lessons = [...clusterPlaygrounds, onCluster({ ...playground, cluster: { hosts: 2 } })];
    const kept = (...packs: string[]) =>
        lessons
            .map(lesson => `${preparedName(lesson)}.point`)
            .filter(file => !isLeftOut(file, new Set(packs)))
            .map(file => file.split("-")[1]);
    expect(kept()).toEqual([]);
    expect(kept("kubernetes")).toEqual(["swarm", "kubernetes", "hosts"]);
    expect(kept("kafka")).toEqual(["kafka"]);
    expect(isLeftOut("cluster-basics-0123456789abcdef.point", new Set())).toBe(false);
});
