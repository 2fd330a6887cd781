/**
 * Debian packages made of our images' files, so that `apk add npm` gives the npm that knows the sandbox's registry and
 * stand-ins. Debian's own npm is some 380 packages.
 */
import { readFileSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join, posix } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { root } from "../../../shared/node/project";
import { decompress } from "../formats/compression";
import { writeDeb } from "../formats/deb-file";
import { topLayerOf } from "../formats/oci-folder";
import { ARCHITECTURE } from "../pins/debian";
import { epochOf, type ImageLock } from "../pins/lock";
import { defineStage, type Stage } from "../stage-runner/stage";
import { applyLayer } from "../tree/layers";
import { entriesOf, loadTree, readTar } from "../tree/tar";
import { Tree } from "../tree/tree";
import { upstreamVersion, type ContainerImage } from "./container-images";
import type { Inputs } from "./inputs";
import { npmProgramsStage } from "./npm-programs";

interface ImageDeb {
    /** The image that has the same files. */
    image: "node" | "python";
    control: { Package: string; Version: string; Depends: string; Description: string; Provides?: string };
    /** Patterns of paths in it. */
    paths: string[];
    /** Lines to append, by path: what the image sets in its environment. */
    settings?: Record<string, string>;
    /** The text of maintainer scripts, by name. */
    scripts?: Record<string, string>;
}

const AUTHORITIES = "/etc/ssl/certs/ca-certificates.crt";

const pipScript = (name: string): string => readFileSync(join(root, "vm-images/python3-pip", name), "utf8");

export const imageDebs = ({ npmProgram, yarnProgram, debian }: ImageLock): ImageDeb[] => [
    {
        image: "node",
        control: {
            Package: "npm",
            Version: npmProgram.version,
            Depends: "nodejs, libsqlite3-0",
            Description: "npm and npx, as in the node image",
        },
        paths: [
            "usr/local/lib/node_modules/npm",
            "usr/local/bin/npm",
            "usr/local/bin/npx",
            "usr/local/share/prebuilds",
        ],
        settings: { "usr/local/lib/node_modules/npm/npmrc": `cafile=${AUTHORITIES}` },
    },
    {
        image: "node",
        control: {
            Package: "yarn",
            Version: yarnProgram?.version ?? "1",
            Depends: "npm",
            Description: "yarn, as in the node image",
        },
        paths: ["opt/yarn", "usr/local/bin/yarn*", "usr/etc/yarnrc"],
        settings: { "usr/etc/yarnrc": `cafile "${AUTHORITIES}"` },
    },
    {
        image: "python",
        control: {
            Package: "python3-pip",
            Version: upstreamVersion(debian.images.python!["python3-pip-whl"]!),
            Depends: "python3",
            Provides: "pip",
            Description: "pip, as in the python image",
        },
        paths: ["usr/local/lib/python3.*/site-packages", "usr/local/bin/pip*", "etc/pip.conf"],
        scripts: { postinst: pipScript("postinst"), prerm: pipScript("prerm") },
    },
    {
        image: "python",
        control: {
            Package: "py3-pip",
            Version: upstreamVersion(debian.images.python!["python3-pip-whl"]!),
            Depends: "python3-pip",
            Provides: "python3-venv",
            Description: "pip, venv and the command python, as in the python image",
        },
        paths: ["usr/lib/python3.*/ensurepip", "usr/bin/python"],
    },
];

/** Output: the packages, uncompressed. */
export async function imageDebsStage(inputs: Inputs, images: ReadonlyMap<ContainerImage, Stage>): Promise<Stage> {
    const { workshop, lock } = inputs;
    const debs = imageDebs(lock);
    const python = [...images].find(([{ folder }]) => folder === "python")![1];
    // not the node image itself, which takes much longer to build
    const programs = await npmProgramsStage(inputs);
    return defineStage(workshop, {
        name: "image-debs",
        code: [import.meta.filename],
        inputs: [JSON.stringify(debs)],
        needs: [programs, python],
        async run({ out }) {
            const layer = readTar(await decompress(await readFile(await topLayerOf(python.folder))));
            const files = {
                node: await loadTree(join(programs.folder, "files.tar")),
                python: applyLayer(new Tree(), layer),
            };
            for (const deb of debs) {
                const bytes = await writeDeb(contentOf(deb, files[deb.image]), { mtime: Number(epochOf(lock)) });
                await writeFile(join(out, `${deb.control.Package}.deb`), bytes);
            }
        },
    });
}

function contentOf(deb: ImageDeb, image: Tree): Parameters<typeof writeDeb>[0] {
    const tree = new Tree();
    for (const pattern of deb.paths) {
        const paths = image.glob(`/${pattern}`);
        if (paths.length === 0)
            throw new DrydockError(
                "image.no-file",
                `The ${deb.image} image has no ${pattern} for the package ${deb.control.Package}.`,
                "Correct the paths in src/image/builder/stages/image-debs.ts.",
            );
        // outside the python image, Debian's Python knows only the second name
        for (const path of paths) tree.copy(path, path.replace("site-packages", "dist-packages"), image);
    }
    for (const [path, line] of Object.entries(deb.settings ?? {})) tree.append(posix.join("/", path), `${line}\n`);
    const entries = [{ path: "/", node: tree.root }, ...entriesOf(tree)];
    for (const { node } of entries) {
        if (node.kind === "link") continue;
        Object.assign(node, { uid: 0, gid: 0, mode: node.kind === "folder" || node.mode & 0o111 ? 0o755 : 0o644 });
    }
    const fields = Object.entries({ ...deb.control, Architecture: ARCHITECTURE, Maintainer: "Drydock" });
    const texts = { control: fields.map(([name, value]) => `${name}: ${value}\n`).join(""), ...deb.scripts };
    return { controlFiles: new Map(Object.entries(texts).map(([name, text]) => [name, Buffer.from(text)])), entries };
}
