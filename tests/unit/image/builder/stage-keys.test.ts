/** What rebuilds the project's own stages. */
import { expect, test } from "vitest";
import { readPins, type Pins } from "../../../../src/image/builder/pins/pins";
import { planImage } from "../../../../src/image/builder/plan";
import { silentReporter } from "../../../../src/image/builder/stage-runner/reporter";
import { stageFiles } from "../../../../src/image/fingerprint/stage-code";

const pins = await readPins();

async function keysWith(change: (lock: Pins["lock"]) => unknown = () => undefined) {
    const own = structuredClone(pins);
    change(own.lock);
    const plan = await planImage({ report: silentReporter, signal: new AbortController().signal }, own);
    const { compressed, prefetch } = await plan.base([]);
    const stages = new Set([compressed, prefetch, ...[...plan.packs.values()].map(({ stage }) => stage)]);
    for (const { needs } of stages) for (const need of needs) stages.add(need);
    return Object.fromEntries([...stages].map(({ name, key }) => [name, key]));
}

const before = await keysWith();

test("the lock's date rebuilds nothing", async () => {
    expect(await keysWith(lock => (lock.date = "2031-02-03"))).toEqual(before);
});

test("a pin of one image rebuilds that image's pack alone", async () => {
    const after = await keysWith(lock => (lock.debian.images.caddy!.caddy += "+b9"));
    expect(Object.keys(after).filter(name => after[name] !== before[name])).toEqual([
        "pack-caddy",
        "images-caddy",
        "hub-caddy",
    ]);
});

test("the CA is the one that releases made, because their bases trust no other", () => {
    expect(before.trust).toBe("146372e5c9b5094c5091");
});

test.each([
    ["kernel/debian-kernel", "src/image/builder/stages/kernel/modules.ts", true],
    ["emulator", "src/machine/emulator/node/emulator-files.ts", true],
    ["../hub/recipe-stage", "src/image/builder/formats/oci-folder.ts", true],
    ["../hub/recipe-stage", "src/image/builder/stages/container-images.ts", false],
    ["../hub/recipe-stage", "src/image/builder/recipes/data/redis.ts", false],
    ["../recipes/install-script", "src/image/builder/stages/kubernetes.ts", false],
    ["../recipes/data/redis", "src/image/builder/dpkg/effects/redis.ts", true],
    ["../recipes/data/redis", "src/image/builder/dpkg/effects/nginx.ts", false],
    ["kernel/debian-kernel", "src/image/builder/stage-runner/reporter.ts", false],
    ["programs", "src/image/builder/stage-runner/program.ts", true],
    ["debian-root", "src/image/builder/pins/debian.ts", true],
    ["snapshot", "src/machine/agent/connect.ts", true],
    ["snapshot", "src/course/checks/registry.ts", false],
])("the code of the stage %s includes %s: %s", (stage, file, included) => {
    expect(stageFiles([`src/image/builder/stages/${stage}.ts`]).has(file)).toBe(included);
});
