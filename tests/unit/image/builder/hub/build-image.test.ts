import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { decompress } from "../../../../../src/image/builder/formats/compression";
import { attributeLayers } from "../../../../../src/image/builder/formats/image-history";
import { digestOf, entriesOf, readImage } from "../../../../../src/image/builder/formats/oci-folder";
import { buildImage, filesOfImage } from "../../../../../src/image/builder/hub/build-image";
import type { Recipe } from "../../../../../src/image/builder/recipes/recipe";
import { readTar } from "../../../../../src/image/builder/tree/tar";
import { Tree } from "../../../../../src/image/builder/tree/tree";

let folder: string;
beforeEach(async () => void (folder = await mkdtemp(join(tmpdir(), "drydock-recipe-"))));
afterEach(async () => rm(folder, { recursive: true }));

const EPOCH = Date.UTC(2026, 10, 30) / 1000;

/** Returns the layout's folder. */
async function build(name: string, lines: string[], recipe: Omit<Recipe, "code"> = {}, below: string[] = []) {
    const files = new Tree();
    files.write("/Dockerfile", lines.join("\n"));
    files.write("/script", "ours");
    files.write("/conf/sub/a", "a");
    const out = join(folder, name);
    const context = { log: join(folder, "log"), signal: new AbortController().signal, progress: () => undefined };
    const order = { out, work: folder, files, below, refs: [`${name}:1`], version: "1", epoch: EPOCH, level: 3 };
    await buildImage({ code: "", ...recipe }, { ...context, ...order, debs: () => Promise.resolve([]) });
    return out;
}

const base = (name = "base"): Promise<string> =>
    build(name, ["FROM scratch", "RUN base.ts", 'CMD ["sh"]'], {
        run({ root }) {
            root.write("/usr/bin/busybox", "busybox");
            root.symlink("/usr/bin/script", "busybox");
            root.symlink("/bin", "usr/bin");
            root.write("/etc/passwd", "www:x:33:34::/:/bin/sh\n");
            root.write("/etc/group", "crew:x:50:\n");
            root.mkdir("/srv", { mode: 0o700, uid: 7 });
        },
    });

test("an image stores one layer, with what differs from its parent", async () => {
    const below = await base();
    const lines = ["FROM base:1", "RUN own.ts", "WORKDIR /data"];
    const own = await build("own", lines, { run: ({ root }) => root.remove("/etc/group") }, [below]);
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
    const [[one], [other]] = [await entriesOf(await base("one")), await entriesOf(await base("other"))];
    expect(one!.digest).toBe(other!.digest);
});

test("the published history has each layer on the instructions that made it", async () => {
    const below = await base();
    const own = await build("own", ["FROM base:1", "ENV A=1", "COPY script /", "EXPOSE 80"], {}, [below]);
    const history = attributeLayers((await readImage(own)).configuration.history!);
    expect(history.filter(entry => !entry.empty_layer)).toEqual([
        { created: "2026-11-30T00:00:00Z", created_by: "RUN base.ts" },
        { created: "2026-11-30T00:00:00Z", created_by: "COPY script /", comment: "FROM base:1" },
    ]);
});

test("the recipe runs at the place of RUN, and COPY finds what it prepared", async () => {
    const own = await build("own", ["FROM scratch", "COPY compiled /before", "RUN own.ts", "COPY script /after"], {
        prepare: ({ files }) => files.write("/compiled", ""),
        run: ({ root }) => root.write("/seen", root.list("/").join()),
    });
    expect((await filesOfImage([own])).text("/seen")).toBe("before");
});

test("COPY follows links to folders, replaces links to files, and merges folders", async () => {
    const below = await base();
    const copies = ["COPY --chmod=755 script /bin", "COPY --chown=www:crew conf /srv", "COPY --chown=5 script /new/x"];
    const root = await filesOfImage([below, await build("own", ["FROM base:1", ...copies], {}, [below])]);
    expect(root.get("/bin")?.kind).toBe("link");
    expect(root.get("/usr/bin/script")).toMatchObject({ kind: "file", mode: 0o755, uid: 0 });
    expect(root.text("/usr/bin/busybox")).toBe("busybox");
    expect(root.get("/srv")).toMatchObject({ mode: 0o700, uid: 7 });
    expect(root.get("/srv/sub")).toMatchObject({ mode: 0o755, uid: 33, gid: 50 });
    expect(root.get("/srv/sub/a")).toMatchObject({ mode: 0o644, uid: 33, gid: 50 });
    for (const path of ["/new", "/new/x"]) expect(root.get(path)).toMatchObject({ uid: 5, gid: 5 });
});

test("a RUN without a recipe's code, code without a RUN, and a missing file are refused", async () => {
    await expect(build("a", ["FROM scratch", "RUN make"])).rejects.toThrow("has 1 RUN instructions");
    await expect(build("b", ["FROM scratch"], { run: () => undefined })).rejects.toThrow("has 0 RUN instructions");
    await expect(build("c", ["FROM scratch", "COPY typo /"])).rejects.toThrow(
        "copies typo, which is not in its folder",
    );
});
