import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { CLUSTERS, LARGE_KINDS } from "../../../../src/course/format/cluster-setup/registry";
import { WORKLOADS } from "../../../../src/image/builder/linked/workloads/list";
import { packsOfImages, withNeeds } from "../../../../src/image/builder/packs/list";
import { repositoryOf } from "../../../../src/shared/domain/image-reference";
import { root } from "../../../../src/shared/node/project";

const IN_SYSTEM_MODULE = ["busybox", "debian", "hello-world"];

const linked = [...IN_SYSTEM_MODULE, ...WORKLOADS.flatMap(({ images }) => images)];

const withoutModule = (refs: string[]) => [...new Set(refs.map(repositoryOf))].filter(name => !linked.includes(name));

test("each image that a lesson uses has a linked module", () => {
    const lessons = join(root, "lessons");
    const refs = readdirSync(lessons, { recursive: true, encoding: "utf8" })
        .filter(path => path.endsWith("lesson.md"))
        .flatMap(
            path => /^ {2}images: \[(.+)\]/m.exec(readFileSync(join(lessons, path), "utf8"))?.[1]!.split(",") ?? [],
        )
        .map(ref => ref.replace(/[" ]/g, ""));
    expect(refs).toContain("python:3.13-slim");
    expect(withoutModule(refs)).toEqual([]);
});

test.each(LARGE_KINDS)("each image of the cluster %s has a linked module", kind => {
    expect(withoutModule(CLUSTERS[kind].setup({}, []).images)).toEqual([]);
});

test.each(WORKLOADS.filter(({ cluster }) => cluster))(
    "the workload $name has the packs of the images that its cluster pulls",
    ({ packs, cluster }) => {
        expect(withNeeds(packs)).toEqual(expect.arrayContaining(packsOfImages(cluster!.images)));
    },
);
