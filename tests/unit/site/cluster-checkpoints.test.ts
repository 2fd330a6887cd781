import { expect, test } from "vitest";
import { preparedName } from "../../../src/authoring/prepared/name";
import { onCluster } from "../../../src/lesson/cluster/on-cluster";
import { clusterPlaygrounds, playground } from "../../../src/lesson/playground";
import { isOfCluster } from "../../../src/site/image/base-files";

test("a site knows the checkpoint of every kind of cluster by its name", () => {
    const lessons = [...clusterPlaygrounds, onCluster({ ...playground, cluster: { hosts: 2 } })];
    expect(lessons.map(lesson => isOfCluster(`${preparedName(lesson)}.point`))).toEqual([true, true, true]);
    expect(isOfCluster("cluster-basics-0123456789abcdef.point")).toBe(false);
});
