/** What the project's own clusters depend on. */
import { expect, test, vi } from "vitest";
import { prebuiltLesson } from "../../../../src/authoring/prebuilt/name";
import { BARE_BASE_IMAGES } from "../../../../src/image/builder/packs/bare-images";
import { planImage } from "../../../../src/image/builder/plan";
import { silentReporter } from "../../../../src/image/builder/stage-runner/reporter";
import * as stage from "../../../../src/image/builder/stage-runner/stage";
import { setupOf } from "../../../../src/course/format/cluster-setup/cluster";
import { clusterPlaygrounds } from "../../../../src/course/format/playground/playground";

const { hashPath } = stage;
const pulled = new Set(clusterPlaygrounds.flatMap(lesson => prebuiltLesson(lesson)!.requires.images));

/** `folder`: the one in vm-images/hub that counts as edited. */
async function keysAfterEditing(folder: string): Promise<Record<string, string>> {
    vi.spyOn(stage, "hashPath").mockImplementation(async (path, skip) =>
        path.endsWith(`/hub/${folder}`) ? "edited" : hashPath(path, skip),
    );
    const plan = await planImage({ report: silentReporter, signal: new AbortController().signal });
    const images = [...plan.images].filter(([{ ref }]) => pulled.has(ref));
    expect(images).toHaveLength(pulled.size);
    const stages = [(await plan.base([])).stage, (await plan.bareBase()).stage, ...images.map(([, one]) => one)];
    return Object.fromEntries(stages.map(({ name, key }) => [name, key]));
}

const before = await keysAfterEditing("nothing");

test.each([
    ["python", ["base"]],
    ["alpine-like", []],
    ["openjdk", ["hub-openjdk", "hub-kafka", "hub-cassandra"]],
    ["hello-world", ["base", "bare-base"]],
])("of the bases and the clusters' images, a change to %s rebuilds %j", async (folder, rebuilt) => {
    const after = await keysAfterEditing(folder);
    expect(Object.keys(after).filter(name => after[name] !== before[name])).toEqual(rebuilt);
});

test("a setup of hosts pulls those of a lesson's images that the bare base lacks", () => {
    expect(setupOf({ hosts: 3 }, [...BARE_BASE_IMAGES, "python:3.13-slim"]).images).toEqual(["python:3.13-slim"]);
});
