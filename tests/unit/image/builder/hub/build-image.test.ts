import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { decompress } from "../../../../../src/image/builder/formats/compression";
import { digestOf, entriesOf, readImage, writeStacked } from "../../../../../src/image/builder/formats/oci-folder";
import { buildImage, filesOfImage } from "../../../../../src/image/builder/hub/build-image";
import type { Recipe } from "../../../../../src/image/builder/recipes/recipe";
import { readTar } from "../../../../../src/image/builder/tree/tar";
import { Tree } from "../../../../../src/image/builder/tree/tree";

let folder: string;
beforeEach(async () => void (folder = await mkdtemp(join(tmpdir(), "drydock-recipe-"))));
afterEach(async () => rm(folder, { recursive: true }));

const EPOCH = Date.UTC(2026, 10, 30) / 1000;

/** Returns the layout's folder. */
async function build(name: string, recipe: Partial<Recipe>, below: string[] = []) {
    const files = new Tree();
    files.write("/script", "ours");
    files.write("/conf/sub/a", "a");
    const out = await mkdtemp(join(folder, name));
    const context = { log: join(folder, "log"), signal: new AbortController().signal, progress: () => undefined };
    const order = { out, work: folder, files, below, refs: [`${name}:1`], version: "1", epoch: EPOCH, level: 3 };
    await buildImage(
        { code: "/recipes/own.ts", description: "ours", ...recipe },
        { ...context, ...order, debs: () => Promise.resolve([]) },
    );
    return out;
}

const base = (): Promise<string> =>
    build("base", {
        cmd: ["sh"],
        env: { A: "1", B: "2" },
        ports: [80],
        run({ root }) {
            root.write("/usr/bin/busybox", "busybox");
            root.symlink("/usr/bin/script", "busybox");
            root.symlink("/bin", "usr/bin");
            root.write("/etc/passwd", "");
            root.write("/etc/group", "");
            root.mkdir("/srv", { mode: 0o700, uid: 7 });
        },
    });

test("an image stores one layer, with what differs from its parent", async () => {
    const below = await base();
    const own = await build("own", { workdir: "/data", run: ({ root }) => root.remove("/etc/group") }, [below]);
    const { layers, configuration } = await readImage(own);
    expect(layers[0]!.descriptor).toEqual((await readImage(below)).layers[0]!.descriptor);
    expect(layers.map(({ path }) => existsSync(path))).toEqual([false, true]);
    const tar = await decompress(await readFile(layers[1]!.path));
    expect(digestOf(tar)).toBe(layers[1]!.diffId);
    expect(readTar(tar).map(({ name, node }) => [name, node.mtime])).toEqual(
        ["data/", "etc/", "etc/.wh.group"].map(name => [name, EPOCH]),
    );
    expect(configuration).toMatchObject({ created: "2026-11-30T00:00:00Z", architecture: "amd64", os: "linux" });
    expect(configuration.config).toMatchObject({ Cmd: ["sh"], WorkingDir: "/data" });
    expect((await filesOfImage([below, own])).list("/etc")).toEqual(["passwd"]);
});

test("the same inputs give the same digest", async () => {
    const [[one], [other]] = [await entriesOf(await base()), await entriesOf(await base())];
    expect(one!.digest).toBe(other!.digest);
});

test("settings add to the parent's, and an entrypoint drops the parent's command", async () => {
    const settings: Partial<Recipe> = { env: { B: "3" }, ports: ["53/udp"], entrypoint: ["start"] };
    const { config, history } = (await readImage(await build("own", settings, [await base()]))).configuration;
    expect(config).toEqual({
        Env: [expect.stringMatching(/^PATH=/), "A=1", "B=3"],
        ExposedPorts: { "80/tcp": {}, "53/udp": {} },
        Entrypoint: ["start"],
        Labels: {
            "org.opencontainers.image.title": "own",
            "org.opencontainers.image.version": "1",
            "org.opencontainers.image.description": "ours",
            "org.opencontainers.image.base.name": "base:1",
        },
    });
    expect(history!.slice(-4).map(({ created_by, empty_layer }) => [created_by, empty_layer])).toEqual([
        ["RUN recipes/own.ts", undefined],
        ["ENV B=3", true],
        ["EXPOSE 53/udp", true],
        ['ENTRYPOINT ["start"]', true],
    ]);
});

test("a copy follows links to folders, replaces links to files, and merges folders", async () => {
    const below = await base();
    const root = await filesOfImage([below, await build("own", { copy: { script: "/bin/", conf: "/srv" } }, [below])]);
    expect(root.get("/bin")?.kind).toBe("link");
    expect(root.text("/usr/bin/script")).toBe("ours");
    expect(root.text("/usr/bin/busybox")).toBe("busybox");
    expect(root.get("/srv")).toMatchObject({ mode: 0o700, uid: 7 });
    expect(root.text("/srv/sub/a")).toBe("a");
});

test("a copy of a missing file is refused", async () => {
    await expect(build("own", { copy: { typo: "/" } })).rejects.toThrow("copies typo, which is not in its folder");
});

test("an image with another's layer on top names the layers of both, stores none, and keeps its settings", async () => {
    const bottom = await base();
    const below = await build("nginx", { cmd: ["nginx"], copy: { conf: "/etc" } }, [bottom]);
    const top = await build("alpine-like", { cmd: ["ash"], copy: { script: "/apk" } }, [bottom]);
    const own = join(folder, "stacked");
    await writeStacked(own, ["nginx:alpine-like", "nginx:1-alpine-like"], { below, top });

    const { layers, configuration } = await readImage(own);
    const expected = [...(await readImage(below)).layers, (await readImage(top)).layers[1]!];
    expect(layers).toMatchObject(expected.map(({ descriptor, diffId }) => ({ descriptor, diffId })));
    expect(layers.filter(({ path }) => existsSync(path))).toEqual([]);
    expect((await entriesOf(own)).map(({ annotations }) => Object.values(annotations))).toEqual([
        ["nginx:alpine-like"],
        ["nginx:1-alpine-like"],
    ]);
    expect(configuration.config).toMatchObject({
        Cmd: ["nginx"],
        Labels: { "org.opencontainers.image.base.name": "nginx:1" },
    });
});
