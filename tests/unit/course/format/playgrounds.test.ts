import { expect, test } from "vitest";
import { preparedName } from "../../../../src/authoring/prebuilt/name";
import { checkpointOwner, checkpointStem } from "../../../../src/course/format/cluster-setup/checkpoint-stem";
import { onCluster } from "../../../../src/course/format/cluster-setup/on-cluster";
import { packCourse } from "../../../../src/course/format/packaging/pack-course";
import { readIndex } from "../../../../src/course/format/packaging/packed-course";
import { playground, playgrounds } from "../../../../src/course/format/playground/playground";
import { broken, kinds } from "./fixture";

test.each([
    ...playgrounds,
    { ...playground, id: "a/hosts", cluster: { hosts: 2 } },
    { ...playground, id: "a/ahead", ahead: true as const },
])("the stem of $id is its checkpoint's name without the hash", lesson => {
    expect(checkpointStem(lesson)).toBe(preparedName(lesson)?.replace(/-[0-9a-f]+$/, ""));
});

test("the first script knows the playgrounds' machines, and the index a lesson's cluster", () => {
    const course = broken("lesson.md", "minutes: 8", "minutes: 8\ncluster: { kubernetes: true }");
    const { start, files } = packCourse(course, kinds, preparedName);
    expect(start.machines["playground/kubernetes"]).toEqual(start.machines["images/small"]);
    expect(start.machines["playground/kubernetes"]?.memory).toBe(1024);
    expect(start.machines["playground/swarm"]?.prepared).toMatch(/^cluster-swarm-/);
    const { parts } = readIndex(JSON.parse(files.get("lessons/index.json") as string));
    expect(parts.flatMap(part => part.lessons)).toContainEqual(expect.objectContaining({ cluster: "kubernetes" }));
});

test.each([
    [{ kubernetes: true as const }, ["redis"], 512, "playground/kubernetes"],
    [{ hosts: 3, managers: 1 }, ["busybox"], 512, "playground/swarm"],
    [{ hosts: 3, managers: 1 }, ["redis"], 512, undefined],
    [{ hosts: 3, managers: 3 }, [], 512, undefined],
    [{ kubernetes: true as const }, [], 2048, undefined],
])(
    "another course's lesson with %j, %j and %i MB starts from the checkpoint of %s",
    (cluster, images, memory, owner) => {
        const requires = { ...playground.requires, images, memory };
        expect(checkpointOwner(onCluster({ ...playground, id: "@mine/a/b", cluster, requires }))).toBe(owner);
    },
);
