/** A registry on loopback whose images hold the real programs in gzip layers, and nothing of Drydock. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { blobOf, digestOf, writeBlob, type Descriptor } from "../../src/image/builder/formats/oci-folder";
import { requirePip } from "../../src/image/builder/stage-runner/host-packages";
import { run } from "../../src/image/builder/stage-runner/program";
import { defineStage, type StageContext } from "../../src/image/builder/stage-runner/stage";
import { debianRoot, quietWorkshop } from "../sandboxes/image";
import { realPrograms, type RealName, type RealProgram } from "./programs";
import { serveImages, type ServedLayer } from "./serve-images";

const SYSTEM = ["base-files", "bash", "coreutils", "dash", "grep", "sed", "libc-bin"];
const UNUSED = [
    "./include",
    "./share/doc",
    "./share/man",
    "./share/locale",
    "./conda-meta",
    "*.a",
    "__pycache__/*.opt-*",
];

interface Layer {
    descriptor: Descriptor;
    diffId: string;
    /** Unpacked. */
    bytes: number;
}

/** `fill` returns tar's arguments. The stage has the blob, and layer.json. */
const layerStage = (name: string, inputs: unknown, fill: (work: string, context: StageContext) => Promise<string[]>) =>
    defineStage(quietWorkshop(), {
        name: `test-layer-${name}`,
        code: [],
        inputs: [JSON.stringify(inputs)],
        needs: [],
        async run(context) {
            const work = join(context.out, "work");
            mkdirSync(work);
            const file = join(work, "layer.tar");
            await run("tar", ["--owner=0", "--group=0", "-cf", file, ...(await fill(work, context))], context);
            const tar = readFileSync(file);
            const descriptor = await writeBlob(
                context.out,
                "application/vnd.oci.image.layer.v1.tar+gzip",
                gzipSync(tar),
            );
            const layer: Layer = { descriptor, diffId: digestOf(tar), bytes: tar.length };
            writeFileSync(join(context.out, "layer.json"), JSON.stringify(layer));
            rmSync(work, { recursive: true });
        },
    }).make();

const systemLayer = () =>
    layerStage("system", SYSTEM, async work => {
        mkdirSync(join(work, "etc"));
        writeFileSync(join(work, "etc/passwd"), "root:x:0:0::/root:/bin/bash\n");
        return [
            ...UNUSED.map(one => `--exclude=${one.replace("./", "./usr/")}`),
            "-C",
            await debianRoot("test-system", SYSTEM),
            ".",
            "-C",
            work,
            "./etc/passwd",
        ];
    });

const programLayer = (name: string, { conda, wheel, without = [] }: RealProgram) =>
    layerStage(name, [conda, wheel, without], async (work, context) => {
        const env = join(work, "env");
        if (conda) {
            const channel = ["--override-channels", "--channel", "conda-forge"];
            const places = ["--root-prefix", join(work, "root"), "--prefix", env, "--relocate-prefix", "/opt/env"];
            await run("micromamba", ["create", "--yes", "--quiet", ...channel, ...places, ...conda], context);
        } else {
            const flags = ["--platform", "musllinux_1_2_x86_64", "--no-deps", "--target", env];
            await run(requirePip(), ["-m", "pip", "install", ...flags, wheel!], context);
        }
        const excluded = [...UNUSED, ...without].map(pattern => `--exclude=${pattern}`);
        return [...excluded, "--transform=s,^\\.,opt/env,S", "-C", env, "."];
    });

/** Has `real/NAME:latest` for each name, and a mirror in front of it. `unpacked`: the bytes of each image. */
export async function startRealRegistry(names: readonly RealName[]) {
    const images: Record<string, ServedLayer[]> = {};
    const unpacked: Partial<Record<RealName, number>> = {};
    for (const name of names) {
        const layers = [await systemLayer(), await programLayer(name, realPrograms[name])].map(folder => {
            const layer = JSON.parse(readFileSync(join(folder, "layer.json"), "utf8")) as Layer;
            return { ...layer, blob: blobOf(folder, layer.descriptor.digest) };
        });
        images[name] = layers;
        unpacked[name] = layers.reduce((sum, { bytes }) => sum + bytes, 0);
    }
    return { ...(await serveImages(images)), unpacked };
}
