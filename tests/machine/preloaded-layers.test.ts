/**
 * The engine holds the layers of large images from the start and knows nothing of the images. labstore stands for them
 * all here; packs/ checks for each image that its layers are there.
 */
// @module-tag slow
// @packs labstore
import { expect, test } from "vitest";
import { containerImages } from "../../src/image/builder/stages/container-images";
import { BundledImages } from "./image-contracts/bundled-image";
import { nativeIfPossible } from "./machine";
import { layersRequested, listedImages, pullPreloaded } from "./packs/pulls";
import { useGuest } from "./test-guest";

const REF = "labstore:1";
const preloaded = containerImages.filter(image => image.preloaded === "image");

const guest = useGuest({ native: nativeIfPossible, perTest: true });
const { sh } = guest;

/** Reads a file of the image's own layer. */
const READ = "head -n 1 /usr/src/labstore/go.mod";

async function build(settings = ""): Promise<void> {
    await sh(`printf 'FROM ${REF}\\nRUN ${READ} >/answer\\n' | ${settings} docker build -t built -`);
    expect(await sh("docker run --rm --entrypoint cat built /answer; docker rmi built >/dev/null")).toMatch(/^module /);
}

async function expectUsable(): Promise<void> {
    expect(await sh(`docker run --rm --entrypoint sh ${REF} -c '${READ}'`)).toMatch(/^module /);
}

test("docker images and docker system df show the preloaded images only", async () => {
    expect(await listedImages(guest)).toEqual(preloaded.map(({ ref }) => ref).sort());
    expect(await sh("docker images --all --quiet | sort -u | wc -l")).toBe(String(preloaded.length));
    const sizes = JSON.parse(await sh(`docker system df --format '{{json .}}' | grep '"Type":"Images"'`)) as Record<
        string,
        string
    >;
    expect(sizes).toMatchObject({ TotalCount: String(preloaded.length) });
    // debian with python on it and busybox; no layer without an image counts
    const unpacked = Number(
        await sh(
            "docker image inspect -f '{{.Size}}' python:3.13-slim busybox hello-world | awk '{ sum += $1 } END { print sum }'",
        ),
    );
    expect(sizes["Size"]).toBe(`${(unpacked / 1e6).toPrecision(4)}MB`);
});

test.each([
    ["BuildKit", ""],
    ["the classic builder", "DOCKER_BUILDKIT=0"],
])("a build with %s unpacks no layer", async (_, settings) => {
    await build(settings);
    expect(await layersRequested(guest, REF)).toEqual([]);
});

test("a build leaves its base's layers to the next pull, also when its cache is removed", async () => {
    await build();
    await sh(`docker pull -q ${REF}; docker builder prune -af`);
    expect(await layersRequested(guest, REF)).toEqual([]);
    await expectUsable();
});

test("docker image prune, docker system prune and a restart of the engine keep layers that no image has", async () => {
    await sh("docker image prune -af; docker system prune -af --volumes");
    expect(await listedImages(guest)).toEqual([""]);
    await sh("pid=$(pidof dockerd); kill $pid; while [ -e /proc/$pid ]; do sleep 0.1; done");
    await guest.machine.engineReady(); // init restarts it
    expect(await listedImages(guest)).toEqual([""]);
    await pullPreloaded(guest, REF);
    await expectUsable();
});

test("docker rmi removes the layers with the image; the next pull brings them", async () => {
    const hub = await BundledImages.open();
    const { layers, chainId } = await hub.read(REF);
    const own = layers.slice((await hub.read("debian:trixie-slim")).layers.length);
    await pullPreloaded(guest, REF);
    const record = `/var/lib/docker/image/overlay2/layerdb/${chainId.replace(":", "/")}`;
    const files = `/var/lib/docker/overlay2/${await sh(`cat ${record}/cache-id`)}`;
    expect(await sh(`test -d ${files}/diff; docker rmi ${REF}`)).toContain("Deleted: sha256:");
    expect(await sh(`test -e ${record} || test -e ${files} || echo gone`)).toBe("gone");
    expect(await listedImages(guest)).not.toContain(REF);
    expect(await sh(`docker pull ${REF}`)).toMatch(/: Already exists\n[^]*: Pull complete/);
    expect(await layersRequested(guest, REF)).toEqual(own.map(({ digest }) => digest));
    await expectUsable();
});
