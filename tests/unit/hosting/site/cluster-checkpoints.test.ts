import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { preparedName } from "../../../../src/authoring/prebuilt/name";
import { manifestIn } from "../../../../src/image/store/stored-images";
import { onCluster } from "../../../../src/course/format/cluster-setup/on-cluster";
import { clusterPlaygrounds, playground } from "../../../../src/course/format/playground/playground";
import { baseFiles, isLeftOut } from "../../../../src/hosting/site/image/base-files";
import { clusterBaseFiles } from "../../../../src/hosting/site/image/cluster-base-files";
import { parseManifest } from "../../../../src/machine/image/manifest";
import { baseIdOf } from "../../../../src/machine/image/base";
import { addBareBase, addClusterBase, chunkOf, writeIn, writeTinyImage } from "../../web/offline/tiny-image";

// the tiny image's disk has no file system
vi.mock("../../../../src/hosting/site/image/left-out-layers", () => ({ unusedChunks: async () => ({ chunks: [] }) }));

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

test("a site has the bare base only with a cluster's checkpoint", async () => {
    const folder = mkdtempSync(join(tmpdir(), "drydock-bare-site-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeTinyImage(folder, ["main"]);
    writeIn(folder, "prepared/cluster-kafka-0a1b.point", "state");
    const siteWith = async (...packs: string[]) =>
        baseFiles(folder, (await manifestIn(folder))!, new Set(), new Set(packs));
    const before = await siteWith();
    const id = addBareBase(folder, ["bare"]);

    expect(await siteWith()).toEqual(before);
    expect(await siteWith("kubernetes")).toEqual(before);
    const { bases, files } = await siteWith("kafka");
    expect(baseIdOf(bases.bareBase!)).toBe(id);
    const { snapshot, emulator } = bases.bareBase!;
    const paths = [chunkOf("bare").slice("vm/".length), snapshot.file.path, emulator.module.path];
    expect([...files.keys()]).toEqual(expect.arrayContaining([...paths, "prepared/cluster-kafka-0a1b.point"]));
});

test("a site has the own bases of its clusters, with the emulator as the site names it", async () => {
    const folder = mkdtempSync(join(tmpdir(), "drydock-cluster-site-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeTinyImage(folder, ["main"]);
    addBareBase(folder, ["bare"]);
    const id = addClusterBase(folder, "cluster-kafka-0a1b", ["kafka"]);
    addClusterBase(folder, "cluster-spark-0a1b", ["spark"]);
    const image = (await manifestIn(folder))!;
    const { bases, files } = await baseFiles(folder, image, new Set(), new Set(["kafka"]));
    const own = await clusterBaseFiles(folder, { ...image, ...bases }, [...files.keys()]);

    const base = parseManifest(own.get(`bases/${id}.json`) as string);
    expect(baseIdOf(base)).toBe(id);
    expect(files.has(base.emulator.module.path)).toBe(true);
    expect([...own.keys()]).toEqual([`bases/${id}.json`, base.disk.table.path, chunkOf("kafka").slice("vm/".length)]);
});
