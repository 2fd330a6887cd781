import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { DockerStore, splitTar, UnfitLayer } from "../../../../../src/image/builder/disk/docker-store";
import { TarSplit } from "../../../../../src/machine/docker/tar-split";
import { digestOf } from "../../../../../src/image/builder/formats/oci-folder";
import { entriesOf, readTar, writeTar } from "../../../../../src/image/builder/tree/tar";
import { Tree } from "../../../../../src/image/builder/tree/tree";
import { sampleTree } from "../tree/sample-tree";

const RECORDS = "/var/lib/docker/image/overlay2";

function layerWith(files: Record<string, string>) {
    const tree = new Tree();
    for (const [path, text] of Object.entries(files)) tree.write(path, text);
    const blob = writeTar(entriesOf(tree));
    return { digest: digestOf(Buffer.concat([blob, blob])), diffId: digestOf(blob), read: async () => blob };
}

const base = layerWith({ "/etc/motd": "12345", "/old/file": "" });
const top = layerWith({ "/etc/.wh.motd": "", "/old/.wh..wh..opq": "", "/app": "123" });
const image = (name: string, layers: (typeof base)[]) => ({
    ref: `${name}:1`,
    repository: `library/${name}`,
    digest: digestOf(Buffer.from(`manifest of ${name}`)),
    configuration: Buffer.from(name),
    layers,
});

test("the checksum is CRC-64/GO-ISO", async () => {
    const split = await TarSplit.create();
    split.addContent(Buffer.from("123456789"));
    split.endEntry("digits", 9);
    const { payload } = JSON.parse(gunzipSync(split.finish()).toString());
    expect(Buffer.from(payload, "base64").toString("hex")).toBe("b90956c775a41001");
});

test("the archive can be put together again from the record and the files", async () => {
    const tree = sampleTree();
    const archive = writeTar(entriesOf(tree));
    const lines = gunzipSync(await splitTar(archive, readTar(archive)))
        .toString()
        .trimEnd()
        .split("\n");
    const parts = lines
        .map(line => JSON.parse(line))
        .flatMap(({ type, name, size, payload }) => {
            if (type === 2) return Buffer.from(payload, "base64");
            return size > 0 ? tree.read(name) : [];
        });
    expect(Buffer.concat(parts).equals(archive)).toBe(true);
});

test("images share a layer, and one added as layers is not listed", async () => {
    const disk = new Tree();
    const store = new DockerStore(disk, async () => undefined);
    const added = await store.addImage(image("base", [base]));
    expect(added).toEqual({ id: digestOf(Buffer.from("base")), bytes: 5 });
    expect(await store.addLayers(image("app", [base, top]))).toBe(8);
    expect(JSON.parse(disk.text(`${RECORDS}/repositories.json`)).Repositories).toEqual({
        base: { "base:1": added.id, [`base@${image("base", []).digest}`]: added.id },
    });

    const folderOf = (chainId: string) =>
        `/var/lib/docker/overlay2/${disk.text(`${RECORDS}/layerdb/${chainId.replace(":", "/")}/cache-id`)}`;
    const upper = folderOf(digestOf(Buffer.from(`${base.diffId} ${top.diffId}`)));
    expect(disk.list(`${RECORDS}/layerdb/sha256`)).toHaveLength(2);
    expect(disk.resolve(`/var/lib/docker/overlay2/${disk.text(`${upper}/lower`)}`)).toBe(
        `${folderOf(base.diffId)}/diff`,
    );
    expect(disk.get(`${upper}/diff/etc/motd`)).toMatchObject({ kind: "character", major: 0, minor: 0 });
    expect(disk.get(`${upper}/diff/old`)!.xattrs).toEqual({ "trusted.overlay.opaque": Buffer.from("y") });
    expect(disk.glob(`${upper}/diff/**/.wh.*`)).toEqual([]);
});

test("a layer that is not what its image names is refused", async () => {
    const store = new DockerStore(new Tree(), async () => undefined);
    await expect(store.addLayers(image("app", [{ ...base, diffId: top.diffId }]))).rejects.toThrow("damaged");
});

test("a layer that cannot be unpacked is left to the engine, and those below it stay", async () => {
    const disk = new Tree();
    const store = new DockerStore(disk, () => Promise.resolve());
    const unfit = { ...top, read: () => Promise.resolve(Buffer.from("another format")) };
    const added = { ...image("app", [base, unfit]), repository: "ghcr.io/acme/app" };
    await expect(store.addLayers(added)).rejects.toBeInstanceOf(UnfitLayer);
    expect(disk.list(`${RECORDS}/layerdb/sha256`)).toEqual([base.diffId.slice("sha256:".length)]);
    expect(disk.text(`${RECORDS}/distribution/v2metadata-by-diffid/${base.diffId.replace(":", "/")}`)).toContain(
        '"SourceRepository":"ghcr.io/acme/app"',
    );
});
