import { cp, link, mkdir, readFile, rename, rm, symlink, writeFile } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { root } from "../../../shared/node/project";
import type { Versions } from "../pins/debian";
import { epochOf, NODE_ADDONS, nodePrograms } from "../pins/lock";
import { fetchNpmProgram } from "../pins/npm-program";
import { joinLayouts, writeLayout } from "../formats/oci-folder";
import { run } from "../stage-runner/program";
import { buildGo } from "../stage-runner/go";
import { defineStage, type Stage, type StageContext } from "../stage-runner/stage";
import { turns } from "../stage-runner/turns";
import { containerImages, debianRelease, refsOf, upstreamVersion, type ContainerImage } from "./container-images";
import type { Inputs } from "./inputs";

export const HUB = join(root, "vm-images/hub");

/** The names that the Dockerfiles use. */
const BASE = "debian:trixie-slim";
const PROGRAMS = "busybox:latest";

/** Two at a time: a build waits sometimes for the disk, sometimes for a processor. */
const turn = turns(2);

/** What the images are built from, besides their folders. */
export interface ContainerNeeds {
    /** The files of the smallest Debian, as root.tar. */
    base: Stage;
    trust: Stage;
}

/** All names of an image, known before it is built. */
export const pinnedRefsOf = (image: ContainerImage, inputs: Pick<Inputs, "lock">): string[] =>
    refsOf(image, versionOf(image, pinnedFor(image.below ?? image.folder, inputs)));

/** Versions of the packages that an image is made of. */
function pinnedFor(folder: string, { lock }: Pick<Inputs, "lock">): Versions {
    if (folder === "busybox") return { ...lock.debian.images[folder], ...lock.debian.busybox };
    return folder === "debian" ? lock.debian.base : (lock.debian.images[folder] ?? {});
}

function versionOf(image: ContainerImage, pinned: Versions): string | undefined {
    const packaged = image.versionOf === undefined ? undefined : pinned[image.versionOf];
    if (packaged === undefined) return image.version;
    return image.folder === "debian" ? debianRelease(packaged) : upstreamVersion(packaged);
}

interface Parts extends ContainerNeeds {
    /** Hashes of vm-images/hub/<folder> and of what all images share. */
    files: string;
    common: string;
    debian: Stage | undefined;
    busybox: Stage | undefined;
    /** The image below, where that is not the base. */
    on: Stage | undefined;
    icu: Stage | undefined;
    jars: Stage | undefined;
    wheels: Stage | undefined;
    kubernetes: Stage;
}

export function containerImageStage(inputs: Inputs, image: ContainerImage, parts: Parts): Stage {
    const { workshop, lock } = inputs;
    const { folder } = image;
    const packages = lock.debian.images[folder];
    // made of nothing: Debian's packages compile it, and none of them is in it
    const compiled = folder === "busybox";
    const pinned = pinnedFor(folder, inputs);
    const version = versionOf(image, pinned);
    const refs = refsOf(image, version);
    const { icu, jars, wheels } = parts;
    const alpineLike = folder === "alpine-like";
    const ofNothing = packages === undefined && !alpineLike && folder !== "labstore" && image.on === undefined;
    const parent = ofNothing ? undefined : (parts.on ?? parts.debian);
    const parents = [
        ...(parent
            ? [{ name: parts.on ? containerImages.find(one => one.folder === image.on)!.ref : BASE, stage: parent }]
            : []),
        ...(alpineLike && parts.busybox ? [{ name: PROGRAMS, stage: parts.busybox }] : []),
    ];

    return defineStage(workshop, {
        name: `hub-${folder}`,
        code: [import.meta.filename],
        inputs: [
            parts.files,
            ...(packages ? [parts.common] : []),
            JSON.stringify([pinned, refs]),
            ...(folder === "node" ? [JSON.stringify([nodePrograms(lock), lock.debian.images[NODE_ADDONS]])] : []),
        ],
        needs: [
            ...(folder === "debian" ? [parts.base, parts.trust] : []),
            ...parents.map(({ stage }) => stage),
            ...(parts.on && parts.debian ? [parts.debian] : []),
            ...(jars ? [jars] : []),
            ...(wheels ? [wheels] : []),
            ...(icu ? [icu] : []),
            ...(folder === "kubernetes" ? [parts.kubernetes] : []),
        ],
        turn,
        async run(context) {
            const { out, progress } = context;
            const work = join(out, "work");
            const source = join(work, "source");
            await cp(join(HUB, folder), source, { recursive: true });
            progress("collecting what goes in");
            if (folder === "hello-world") await compileC(source, "hello", context);
            else if (folder === "kubernetes") await addKubernetes(source, parts, context);
            else if (compiled) await addSource(source, lock.debian.busybox, inputs);
            else if (folder === "dockerfile") await compileFrontEnd(source, context);
            else if (folder === "labstore") await compileLabstore(source, context);
            else if (folder === "debian") await addDebian(source, parts, context);
            if (packages) await addPackages(source, packages, inputs);
            if (jars) await cp(jars.folder, join(source, "jars"), { recursive: true });
            if (wheels) await cp(wheels.folder, join(source, "wheels"), { recursive: true });
            if (icu)
                await addFolder(source, "icu", folder =>
                    link(join(icu.folder, "libicudata.so"), join(folder, "libicudata.so")),
                );
            if (folder === "node") await addNodeTools(source, inputs, context);

            progress("building");
            // a separate store: the host's buildah or podman must not be affected
            const store = ["--storage-driver", "vfs", "--root", join(work, "store"), "--runroot", join(work, "run")];
            const buildah = (command: string, ...argv: string[]) =>
                run("buildah", [...store, command, ...argv], { ...context, cwd: dirname(out) });
            // by a relative path: buildah takes the path after "oci:" for the image's name in its store as well, and a
            // name cannot contain a folder like ".cache" (podman-container-tools/podman#23390, the same code)
            for (const { name, stage } of parents) {
                let layout = stage.folder;
                // a layout has no layers of its base
                if (stage === parts.on)
                    await joinLayouts((layout = join(work, "below")), [parts.debian!.folder, stage.folder]);
                const from = relative(dirname(out), layout);
                await buildah("tag", (await buildah("pull", "--quiet", `oci:${from}:${name}`)).trim(), name);
            }
            const options = [
                "--isolation",
                "chroot",
                "--platform",
                "linux/386",
                "--pull-never",
                "--format",
                "oci",
                "--timestamp",
                epochOf(lock),
            ];
            await buildah(
                "build",
                ...options,
                ...(version === undefined ? [] : ["--build-arg", `VERSION=${version}`]),
                "--tag",
                image.ref,
                source,
            );
            // the "oci" transport would compress
            const pushed = join(work, "pushed");
            await buildah("push", "--disable-compression", image.ref, `dir:${pushed}`);
            progress("compressing");
            await writeLayout(pushed, out, refs, compiled ? undefined : parent?.folder, context);
            await buildah("rmi", "--all", "--force");
            await rm(work, { recursive: true });
        },
    });
}

async function addFolder(source: string, name: string, fill: (folder: string) => Promise<void>): Promise<void> {
    await mkdir(join(source, name));
    await fill(join(source, name));
}

/** The package files themselves: nothing is downloaded during a build. */
async function addPackages(source: string, versions: Versions, { debian }: Inputs): Promise<void> {
    await cp(join(HUB, "common"), join(source, "common"), { recursive: true });
    await addFolder(source, "packages", async folder => (await debian()).download(versions, folder));
}

async function addNodeTools(source: string, { lock, debian }: Inputs, context: StageContext): Promise<void> {
    await addFolder(source, "npm", async folder => {
        for (const program of nodePrograms(lock)) await fetchNpmProgram(program, folder, context);
        await (await debian()).download(lock.debian.images[NODE_ADDONS]!, folder);
    });
}

/** A program without a C library. */
async function compileC(source: string, name: string, context: StageContext): Promise<void> {
    await run(
        "gcc",
        [
            "-m32",
            "-march=i686",
            "-static",
            "-Os",
            "-s",
            "-nostdlib",
            "-fno-pic",
            "-fno-asynchronous-unwind-tables",
            "-Wl,--build-id=none",
            "-o",
            join(source, name),
            join(source, `${name}.c`),
        ],
        context,
    );
}

async function addKubernetes(source: string, { kubernetes }: Parts, context: StageContext): Promise<void> {
    await compileC(source, "pause", context);
    await addFolder(source, "programs", async folder => {
        for (const name of ["kube", "kubectl", "cni"])
            await cp(join(kubernetes.folder, name), join(folder, name), { recursive: true });
    });
}

async function compileFrontEnd(source: string, context: StageContext): Promise<void> {
    const code = join(source, "code");
    await rename(join(source, "front-end"), code);
    await buildGo(code, join(source, "front-end"), context);
    await rm(code, { recursive: true });
}

/** The source goes into the image as well: lessons show it. */
const compileLabstore = (source: string, context: StageContext): Promise<void> =>
    buildGo(join(source, "source"), join(source, "labstore"), context);

/** The files of Debian's source package. */
async function addSource(source: string, versions: Versions, { debian }: Inputs): Promise<void> {
    const [[name, version]] = Object.entries(versions) as [[string, string]];
    await addFolder(source, "source", async folder => (await debian()).downloadSource(name, version, folder));
}

/**
 * The root, and the certificate authority that it trusts: in the place where curl and OpenSSL look, and in the one
 * where update-ca-certificates finds it later.
 */
async function addDebian(source: string, { base, trust }: Parts, context: StageContext): Promise<void> {
    await cp(join(base.folder, "root.tar"), join(source, "rootfs.tar"));
    const authority = join(trust.folder, "ca.crt");
    const place = async (path: string): Promise<string> => {
        const to = join(source, "trust", path);
        await mkdir(join(to, ".."), { recursive: true });
        return to;
    };
    await cp(authority, await place("usr/local/share/ca-certificates/drydock.crt"));
    const hash = (await run("openssl", ["x509", "-noout", "-hash", "-in", authority], context)).trim();
    await symlink("/usr/local/share/ca-certificates/drydock.crt", await place("etc/ssl/certs/drydock.pem"));
    await symlink("drydock.pem", await place(`etc/ssl/certs/${hash}.0`));
    await writeFile(await place("etc/ssl/certs/ca-certificates.crt"), await readFile(authority));
}
