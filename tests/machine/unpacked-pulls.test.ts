/** Layers that the page unpacks, compared with what the engine makes of the same image. */
// @module-tag slow
import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { beforeAll, beforeEach, expect, test } from "vitest";
import { digestOf } from "../../src/image/builder/formats/oci-folder";
import { compressZstd } from "../../src/image/builder/formats/zstd-threads";
import { layerBetween } from "../../src/image/builder/tree/layers";
import { fileNode } from "../../src/image/builder/tree/node";
import { entriesOf, writeTar, type TarEntry } from "../../src/image/builder/tree/tar";
import { openHeadless, type HeadlessOptions } from "../../src/image/headless/headless";
import type { Guest } from "../../src/machine/guest/guest";
import { serveImages } from "../real-images/serve-images";
import { sampleTree } from "../unit/image/builder/tree/sample-tree";

function layerOf(entries: TarEntry[]) {
    const tar = writeTar(entries, { mtime: 1_700_000_000 });
    const blob = gzipSync(tar, { level: 1 });
    const mediaType = "application/vnd.oci.image.layer.v1.tar+gzip";
    return { descriptor: { mediaType, digest: digestOf(blob), size: blob.length }, diffId: digestOf(tar), blob };
}

const noise = (path: string, megabytes = 5): TarEntry => ({ path, node: fileNode(randomBytes(megabytes << 20)) });

const [lower, upper] = [sampleTree(), sampleTree()];
// more than the staging area takes at once
lower.write("/large", Buffer.concat([randomBytes(4 << 20), Buffer.alloc(13 << 20, "seven b")]));
lower.write("/opaque/hidden", "");
upper.remove("/etc/empty", "/many/file-1*");
upper.write("/many/-before-the-dots", "changed");
const base = layerOf(entriesOf(lower));
const changes = layerOf([
    ...layerBetween(sampleTree(), upper),
    ...["/opaque/.wh..wh..opq", "/opaque/shown"].map(path => ({ path, node: fileNode("") })),
    // or the engine would unpack it whenever another pull has stored the base first
    noise("/changes"),
]);
const otherTar = writeTar([noise("/other")], { mtime: 1_700_000_000 });
const other = await compressZstd(otherTar, 1);
const zstd = { mediaType: "application/vnd.oci.image.layer.v1.tar+zstd", digest: digestOf(other), size: other.length };
const images = {
    app: [base, changes],
    other: [base, { descriptor: zstd, diffId: digestOf(otherTar), blob: other }],
    forged: [{ ...layerOf([noise("/forged")]), diffId: base.diffId }],
    throughlink: [
        base,
        layerOf([...entriesOf(lower).filter(({ path }) => /^\/(bin|usr)/.test(path)), noise("/bin/x")]),
    ],
};

const pointsFolder = mkdtempSync(join(tmpdir(), "drydock-pulls-"));
let registry: Awaited<ReturnType<typeof serveImages>>;
let guest: Guest;

async function open(options: HeadlessOptions): Promise<Guest> {
    const opened = await openHeadless({ pointsFolder, ...options });
    await opened.engineReady();
    return opened;
}

async function sh(script: string, { agent } = guest): Promise<string> {
    const { code, stdout, stderr } = await agent.exec(["sh", "-ec", script]);
    expect(code, stderr).toBe(0);
    return stdout.trim();
}

const mountedLayers = async (): Promise<number> => Number(await sh("grep -c ' erofs ' /proc/mounts || :"));

/** Each file as a container has it, with its attributes. */
const exported = (image: string, where = guest): Promise<string> =>
    sh(
        `id=$(docker create ${image} none); docker export "$id" >/tmp/export.tar; docker rm "$id" >/dev/null
        tar --full-time --numeric-owner -tvf /tmp/export.tar | grep -E ' 2023-'
        tar -xOf /tmp/export.tar | md5sum; grep -ac security.capability /tmp/export.tar`,
        where,
    );

beforeAll(async () => {
    registry = await serveImages(images);
    guest = await open({ mirror: registry.mirror });
    return async () => {
        await guest.machine.stop();
        await registry.close();
        rmSync(pointsFolder, { recursive: true });
    };
});

beforeEach(() => async () => {
    await sh("docker images -q 'real/*' | xargs -r docker rmi -f; docker builder prune -af");
    expect(await mountedLayers()).toBe(0);
    expect(await sh("find /var/lib/docker/overlay2 /var/lib/docker/tmp -maxdepth 3 -name layer.erofs")).toBe("");
});

test("an image has its digests, and the files and the size that the engine gives it", async () => {
    const { manifest, config } = registry.digests["app"]!;
    expect(await sh("docker pull real/app")).toContain(`Digest: ${manifest}`);
    expect(await mountedLayers()).toBe(2);
    const describe = async () => [
        await sh("docker inspect -f '{{.Id}} {{.Size}}' real/app"),
        await exported("real/app"),
    ];
    const unpacked = await describe();
    expect(unpacked[0]).toContain(config);
    expect(unpacked[1]).toMatch(/many\/file-499/);
    expect(unpacked[1]).not.toMatch(/opaque\/hidden|file-199/);

    const [top, below] = (
        await sh("docker inspect -f '{{.GraphDriver.Data.UpperDir}} {{.GraphDriver.Data.LowerDir}}' real/app")
    ).split(" ");
    expect(await guest.agent.readLayer(top!, [below!])).toContainEqual(
        expect.objectContaining({ path: "etc/empty", change: "removed" }),
    );

    // loading verifies each layer against its diff id
    await sh("docker save real/app >/tmp/app.tar; docker rmi real/app; docker load </tmp/app.tar");
    expect(await mountedLayers()).toBe(0);
    expect(await describe()).toEqual(unpacked);
});

test("pulls at the same time share a layer, which stays for as long as one image needs it", async () => {
    await sh("docker pull -q real/app & docker pull -q real/other; wait");
    expect(await mountedLayers()).toBe(3);
    await sh('pid=$(pidof dockerd); kill "$pid"; while kill -0 "$pid" 2>/dev/null; do sleep 0.2; done');
    await guest.engineReady();
    await sh("docker rmi real/app");
    expect(await mountedLayers()).toBe(2);
    expect(await exported("real/other")).toMatch(/ large\n/);
});

test("a build starts from unpacked layers", async () => {
    const dockerfile = `FROM real/app
        COPY --from=real/other /other /other`;
    await sh(`echo '${dockerfile}' | docker build -q -t real/built -`);
    expect(await mountedLayers()).toBe(3);
    expect(
        await sh("id=$(docker create real/built none); docker cp $id:/many/file-7 - | tar -xO; docker rm $id"),
    ).toMatch(/^7/);
});

test("a layer that is not the one which its image names is refused", async () => {
    const { code, stderr } = await guest.agent.exec(["docker", "pull", "real/forged"]);
    expect([code, stderr]).toEqual([
        1,
        expect.stringContaining("layers from manifest don't match image configuration"),
    ]);
});

test("the engine unpacks an unusual layer itself, on top of the others", async () => {
    expect(await sh("docker pull real/throughlink")).toMatch(/Already exists[^]*Pull complete/);
    expect(await exported("real/throughlink")).toMatch(/ usr\/bin\/x\n/);
});

test("a checkpoint has the layers without the mirror", async () => {
    await sh("docker pull -q real/app");
    const files = await exported("real/app");
    const { id } = await guest.machine.checkpoints!.keep({ lesson: "playground", step: "", reason: "latest" });
    const resumed = await open({ boot: { point: id } });
    try {
        await sh("echo 3 >/proc/sys/vm/drop_caches", resumed);
        expect(await exported("real/app", resumed)).toBe(files);
    } finally {
        await resumed.machine.stop();
    }
});
