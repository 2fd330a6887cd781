import { expect, test } from "vitest";
import { baseIdOf } from "../../../../../src/machine/image/base";
import type { ImageManifest } from "../../../../../src/machine/image/image";
import { ImageLoader } from "../../../../../src/machine/image/loader";
import type { OpenPoint } from "../../../../../src/machine/emulator/checkpoints/open-checkpoint";
import { startingBase } from "../../../../../src/machine/emulator/worker/starting-base";
import { BASE } from "../fake-image";
import { baseWith, manifest } from "../fake-manifest";

const plain: ImageManifest = manifest();
const current: ImageManifest = { ...plain, bareBase: baseWith("b") };
const earlier: ImageManifest = { ...manifest(), ...baseWith("d"), bareBase: baseWith("e") };
const CLUSTER = { prepared: "prepared/cluster-kafka-0a1b.point" };

/** `savedOn`: the base of the student's checkpoint. */
async function baseFor(image: ImageManifest, options: Parameters<typeof startingBase>[2], savedOn?: string) {
    const loader = new ImageLoader(BASE, async url => Response.json(url.endsWith("/image.json") ? image : earlier));
    const point = { record: { image: savedOn, onSnapshot: true } } as OpenPoint;
    const { manifest } = await startingBase(loader, savedOn ? Promise.resolve({ value: point }) : undefined, options);
    return baseIdOf(manifest);
}

test.each([
    ["a lesson without a prebuilt checkpoint", {}, current],
    ["a lesson with one of its own", { prepared: "prepared/cluster-basics-0a1b.point" }, current],
    ["a cluster", CLUSTER, baseWith("b")],
    ["the build of a cluster's checkpoint", { bareBase: true }, baseWith("b")],
])("%s starts on its base", async (_, options, base) => {
    expect(await baseFor(current, options)).toBe(baseIdOf(base));
});

test("in an image without a bare base, a cluster starts on the main one", async () => {
    expect(await baseFor(plain, CLUSTER)).toBe(baseIdOf(plain));
});

test.each([
    ["the main base", current],
    ["the bare base", baseWith("b")],
    ["an earlier main base", earlier],
    ["an earlier bare base", baseWith("e")],
])("a student's cluster that was saved on %s resumes there", async (_, base) => {
    expect(await baseFor(current, CLUSTER, baseIdOf(base))).toBe(baseIdOf(base));
});
