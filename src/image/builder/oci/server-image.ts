/** The image of a server: Debian's Node.js, the VM image, and Drydock as an installed package. */
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { dirname, join, relative, sep } from "node:path";
import { baseIdOf } from "../../../machine/image/base";
import { root } from "../../../shared/node/project";
import type { BuiltImage } from "../../store/current-image";
import { noteOrigin } from "../../store/image-origin";
import { run } from "../stage-runner/program";
import { defineStage, hashPath, type Stage, type Workshop } from "../stage-runner/stage";
import { writeImageArchive } from "./archive";
import { installedDependencies, packageIn } from "./installed-packages";
import { unpackedDebianStage } from "./unpacked-debian";

/** The mirror runs xz, and `kubectl cp` runs tar. */
const PACKAGES = ["nodejs", "ca-certificates", "dash", "coreutils", "tar", "xz-utils"];

/** The chart names it too. */
const USER = 10001;

const [PROGRAM, VM_IMAGES] = ["opt/drydock", "opt/vm-images"];

/** Run records change with every test run, and the others may hold a client's settings. */
const LEFT_OUT = ["passes.json", ".npmrc", ".yarnrc", ".yarnrc.yml"];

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

/** Needs root. Output: image.tar. */
export async function serverImageStage(workshop: Workshop, { image, dist, ref }: ServerImage): Promise<Stage> {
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
        async run({ out, log, signal }) {
            const [work, debian] = [join(out, "work"), join(system.folder, "root")];
            const added = join(work, "added");
            await writeAdded(added, debian, image, packageFolder);
            await noteOrigin(join(added, VM_IMAGES, image.id), ref);

            const layers = new Set<string>();
            /** Appends `names` in `from` to a layer, below `to`. Times stay: the server's ETags are made of them. */
            async function add(
                layer: string,
                from: string,
                names: string[],
                to = ".",
                ...flags: string[]
            ): Promise<void> {
                const file = join(work, `${layer}.tar`);
                layers.add(file);
                const usual = ["--sort=name", "--numeric-owner", "--owner=0", "--group=0", "--mode=a+rX,go-w,ug-s"];
                const excluded = [...LEFT_OUT, "*.js.map", "*.css.map"].map(name => `--exclude=${name}`);
                const argv = [
                    "-rf",
                    file,
                    ...usual,
                    ...excluded,
                    `--transform=s,^,${to}/,S`,
                    ...flags,
                    "-C",
                    from,
                    ...names,
                ];
                await run("tar", argv, { log, signal });
            }
            // nothing else of etc/, which names this computer's mirror and name servers
            await add(
                "system",
                debian,
                ["usr", "etc/ssl"],
                ".",
                "--exclude=usr/share/locale",
                "--exclude=usr/share/man",
            );
            await add("vm-image", dirname(image.folder), [image.id], VM_IMAGES);
            const outermost = dependencies.filter(
                folder => !dependencies.some(other => folder.startsWith(other + sep)),
            );
            await add(
                "dependencies",
                top,
                outermost.map(folder => relative(top, folder)),
                PROGRAM,
            );
            await add("program", added, await readdir(added));
            await add("program", root, own, packageFolder);
            await add("program", dist, await readdir(dist), `${packageFolder}/dist`);
            for (const name of ["data", "tmp"]) await mkdir(join(work, name));
            await add("program", work, ["data"], ".", `--owner=${USER}`, `--group=${USER}`);
            await add("program", work, ["tmp"], ".", "--mode=1777");
            await writeImageArchive(
                join(out, "image.tar"),
                { ref, layers: [...layers], config: CONFIG },
                { log, signal },
            );
            await rm(work, { recursive: true });
        },
    });
}

/** The entry point, the choice of VM image, and what installing Debian's packages would have made. */
async function writeAdded(folder: string, debian: string, image: BuiltImage, packageFolder: string): Promise<void> {
    for (const name of ["etc/ssl/certs", "usr/bin", join(VM_IMAGES, image.id)])
        await mkdir(join(folder, name), { recursive: true });
    for (const name of ["bin", "lib", "lib64"]) await symlink(`usr/${name}`, join(folder, name));
    const authorities = join(debian, "usr/share/ca-certificates/mozilla");
    const certificates = (await readdir(authorities)).sort().map(name => readFile(join(authorities, name), "utf8"));
    await writeFile(join(folder, "etc/ssl/certs/ca-certificates.crt"), (await Promise.all(certificates)).join("\n"));
    await writeFile(join(folder, "etc/passwd"), `root:x:0:0::/:/bin/sh\ndrydock:x:${USER}:${USER}::/data:/bin/sh\n`);
    await writeFile(join(folder, "etc/group"), `root:x:0:\ndrydock:x:${USER}:\n`);
    await writeFile(join(folder, VM_IMAGES, "current"), `${image.id}\n`);
    await writeFile(join(folder, "usr/bin/drydock"), entryPoint(packageFolder), { mode: 0o755 });
}
