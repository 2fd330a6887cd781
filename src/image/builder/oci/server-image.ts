/** The image of a server: Debian's Node.js, the VM image, and Drydock as an installed package. */
import { existsSync } from "node:fs";
import { mkdir, readdir, rm, writeFile } from "node:fs/promises";
import { dirname, join, relative, sep } from "node:path";
import { baseIdOf } from "../../../machine/image/base";
import { DrydockError } from "../../../shared/errors";
import { root } from "../../../shared/node/project";
import type { BuiltImage } from "../../store/current-image";
import { noteOrigin } from "../../store/image-origin";
import { defineStage, hashPath, type Stage, type Workshop } from "../stage-runner/stage";
import { addHostFiles } from "../tree/host-files";
import { loadTree, saveTree } from "../tree/tar";
import { Tree } from "../tree/tree";
import { writeImageArchive, writeLayer, type HostFiles } from "./archive";
import { installedDependencies, packageIn } from "./installed-packages";
import { unpackedDebianStage } from "./unpacked-debian";

/** `kubectl cp` runs tar. */
const PACKAGES = ["nodejs", "ca-certificates", "dash", "coreutils", "git", "tar"];

/** The chart names it too. */
const USER = 10001;

const [PROGRAM, VM_IMAGES] = ["opt/drydock", "opt/vm-images"];

/** Run records change with every test run, and the hidden files may hold a client's settings. */
const LEFT_OUT = /^(passes\.json|\.npmrc|\.yarnrc(\.yml)?)$|\.(js|css)\.map$/;

/** The link is made at each start, because Kubernetes does not copy an image's files into a new volume. */
const entryPoint = (packageFolder: string): string => `#!/bin/sh -e
mkdir -p "$DRYDOCK_CACHE"
[ -e "$DRYDOCK_CACHE/images" ] || ln -s /${VM_IMAGES} "$DRYDOCK_CACHE/images"
exec node '/${packageFolder}/src/cli/bootstrap.mjs' "$@"
`;

const CONFIG = {
    Entrypoint: ["/usr/bin/drydock"],
    Env: ["PATH=/usr/bin", "HOME=/data", "DRYDOCK_CACHE=/data/cache", "LANG=C.UTF-8"],
    User: `${USER}:${USER}`,
    WorkingDir: "/data",
    Volumes: { "/data": {} },
    ExposedPorts: { "5173/tcp": {} },
};

export interface ServerImage {
    image: BuiltImage;
    /** The built page. */
    dist: string;
    ref: string;
}

/** Output: image.tar. Throws "image.needs-linux". */
export async function serverImageStage(workshop: Workshop, { image, dist, ref }: ServerImage): Promise<Stage> {
    if (process.platform !== "linux" || process.arch !== "x64")
        throw new DrydockError(
            "image.needs-linux",
            "The server's image gets this computer's npm packages, some of which are compiled, so it can be built only on x86-64 Linux.",
            "To build only the sandbox's image, add --no-server.",
        );
    const system = unpackedDebianStage(workshop, "server-system", PACKAGES, [baseIdOf(image.manifest)]);
    const dependencies = installedDependencies(root);
    let top = root;
    while (dependencies.some(folder => !folder.startsWith(join(top, sep)))) top = dirname(top);
    const packageFolder = join(PROGRAM, relative(top, root));
    const own = ["package.json", "LICENSE", "README.md", ...packageIn(root).files!].filter(
        name => name !== "dist" && existsSync(join(root, name)),
    );
    return defineStage(workshop, {
        name: "server-image",
        code: [import.meta.filename],
        inputs: [
            ref,
            image.id,
            // prebuilt checkpoints are added under the same id
            ...(await readdir(image.folder, { recursive: true })).sort(),
            ...dependencies.map(folder => `${relative(top, folder)}@${packageIn(folder).version}`),
            ...(await Promise.all(own.map(name => hashPath(join(root, name), /^passes\.json$/)))),
            await hashPath(dist, /\.map$/),
        ],
        needs: [system],
        async run({ out }) {
            const work = join(out, "work");
            const choice = join(work, "choice");
            await mkdir(join(choice, image.id), { recursive: true });
            await noteOrigin(join(choice, image.id), ref);
            await writeFile(join(choice, "current"), `${image.id}\n`);
            const tree = systemOf(await loadTree(join(system.folder, "root.tar")), packageFolder);
            await addHostFiles(tree, choice, VM_IMAGES);
            const layers = [join(work, "system.tar")];
            await saveTree(tree, layers[0]!);

            const outermost = dependencies.filter(
                folder => !dependencies.some(other => folder.startsWith(other + sep)),
            );
            const parts: HostFiles[] = [
                { from: dirname(image.folder), names: [image.id], to: VM_IMAGES },
                { from: top, names: outermost.map(folder => relative(top, folder)), to: PROGRAM },
                { from: root, names: own, to: packageFolder },
                { from: dist, names: await readdir(dist), to: `${packageFolder}/dist` },
            ];
            for (const part of parts) {
                layers.push(join(work, `${layers.length}.tar`));
                await writeLayer(layers.at(-1)!, { ...part, skip: LEFT_OUT });
            }
            await writeImageArchive(join(out, "image.tar"), { ref, layers, config: CONFIG });
            await rm(work, { recursive: true });
        },
    });
}

/** Debian's programs, what installing their packages would have made, and the entry point. */
function systemOf(debian: Tree, packageFolder: string): Tree {
    const tree = new Tree();
    for (const path of ["/usr", "/etc/ssl"]) tree.copy(path, path, debian);
    tree.remove("/usr/share/locale", "/usr/share/man");
    for (const name of ["bin", "lib", "lib64"]) tree.symlink(name, `usr/${name}`);
    const certificates = tree.glob("/usr/share/ca-certificates/mozilla/*").map(path => tree.text(path));
    tree.write("/etc/ssl/certs/ca-certificates.crt", certificates.join("\n"));
    tree.write("/etc/passwd", `root:x:0:0::/:/bin/sh\ndrydock:x:${USER}:${USER}::/data:/bin/sh\n`);
    tree.write("/etc/group", `root:x:0:\ndrydock:x:${USER}:\n`);
    tree.write("/usr/bin/drydock", entryPoint(packageFolder), { mode: 0o755 });
    tree.mkdir("/data", { uid: USER, gid: USER });
    tree.mkdir("/tmp", { mode: 0o1777 });
    return tree;
}
