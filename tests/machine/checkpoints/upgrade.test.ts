/** A checkpoint of the VM, after the site's image has changed. */
// @module-tag slow
import { link, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { currentImage } from "../../../src/image/store/current-image";
import { baseIdOf, basePath } from "../../../src/machine/image/base";
import { writeRecord } from "../../../src/machine/emulator/checkpoints/checkpoint-record";
import { PointStore } from "../../../src/machine/emulator/checkpoints/checkpoint-store";
import type { MachineOptions, MachineState } from "../../../src/machine/machine";
import { FolderFiles } from "../../../src/machine/emulator/node/folder-files";
import { createNodeMachine } from "../../../src/machine/emulator/node/node-machine";
import { imageVariants, otherDisk, otherSnapshot } from "../image-variants";
import { startMachine } from "../machine";

const pointsFolder = await mkdtemp(join(tmpdir(), "drydock-points-"));
afterAll(() => rm(pointsFolder, { recursive: true, force: true }));
const files = new FolderFiles(pointsFolder);
const store = new PointStore(files);
const variant = imageVariants();
const original = await currentImage();
const source = (folder: string) => ({ base: pathToFileURL(`${folder}/`).href });
const label = { lesson: "a/b", step: "one", reason: "named" } as const;

/** The same VM, as this version saves it and with the record that release 318b8ed wrote. */
const ids = { "its base": "", "an image id": "" };
const both = Object.keys(ids) as (keyof typeof ids)[];
let rebuilt: string;

beforeAll(async () => {
    const first = await startMachine({ pointsFolder });
    try {
        await first.agent.exec(["docker", "run", "-d", "--name", "clock", "busybox", "sleep", "10000"]);
        for (const names of both) ids[names] = (await first.machine.keep(label)).id;
    } finally {
        await first.stop();
    }
    const { record } = await store.open(ids["an image id"]);
    await files.write(`${record.id}.point`, await writeRecord({ ...record, version: 1, image: original.id }));
    rebuilt = await variant(otherSnapshot);
});

/** Without waiting for the guest. */
async function stateOf(folder: string, options: Partial<MachineOptions>): Promise<MachineState> {
    const machine = createNodeMachine({ image: source(folder), pointsFolder, ...options });
    try {
        await machine.start();
        return machine.state;
    } finally {
        await machine.stop();
    }
}

test.each(both)("a checkpoint that names %s is not restored onto another snapshot with that image id", async names => {
    expect(await stateOf(rebuilt, { boot: { point: ids[names] } })).toMatchObject({
        from: "snapshot",
        fallback: { code: "point.other-image" },
    });
});

test.each(both)("a prebuilt checkpoint that names %s is used on its own snapshot only", async names => {
    const file = join(rebuilt, "small.point");
    await writeFile(file, (await store.export(ids[names])).stream());
    const prepared = pathToFileURL(file).href;
    expect(await stateOf(original.folder, { prepared })).toEqual({ kind: "running", from: "prepared" });
    expect(await stateOf(rebuilt, { prepared })).toEqual({ kind: "running", from: "snapshot" });
});

test.each(both)(
    "a checkpoint that names %s resumes on that base while it is served, and is saved on it",
    async names => {
        const site = await variant(otherDisk);
        const { manifest } = original;
        const served = join(site, basePath(names === "its base" ? baseIdOf(manifest) : manifest.id));
        await mkdir(dirname(served), { recursive: true });
        await writeFile(served, JSON.stringify(manifest));
        await link(join(original.folder, manifest.disk.table.path), join(site, manifest.disk.table.path));
        const resumed = await startMachine({ image: source(site), pointsFolder, boot: { point: ids[names] } });
        try {
            expect(resumed.machine.state).toEqual({ kind: "running", from: "point" });
            const { stdout } = await resumed.agent.exec(["docker", "ps", "--format", "{{.Names}} {{.State}}"]);
            expect(stdout).toBe("clock running\n");
            expect(await resumed.machine.keep(label)).toMatchObject({ image: baseIdOf(manifest) });
        } finally {
            await resumed.stop();
        }
    },
);
